import { looksRandom, redacted } from './credential-value.ts';
import { gitleaksShapes } from './gitleaks-shapes.ts';

/**
 * The patterns of a token: its prefix, and its rest. `at-word-start`: the token counts only at the start of a word,
 * because ordinary words can end in the prefix.
 */
type Shape = readonly [prefix: string, rest: string, position?: 'at-word-start'];

/**
 * Tokens with a known prefix, which their issuer chose so that scanners find the tokens. `gitleaksShapes` has most
 * issuers, and this list adds others. Some patterns match shorter forms too, because a log can cut a token off.
 *
 * A log can have megabytes, so each pattern has to be fast. A prefix has at least three characters. Repetitions are not
 * nested, and each repetition has a limit.
 */
const prefixed: readonly Shape[] = [
  ...gitleaksShapes.map(([prefix, rest]) => [prefix, rest, 'at-word-start'] as const),
  // Clouds
  ['AKIA|ASIA|ABIA|ACCA', '[A-Z\\d]{16}', 'at-word-start'],
  ['ABSK', '[A-Za-z\\d+/]{60,4096}={0,2}', 'at-word-start'],
  ['AIza', '[\\w-]{30,4096}'],
  ['ya29\\.', '[\\w-]{20,4096}'],
  ['GOCSPX-', '[\\w-]{20,4096}'],
  ['tskey-', '[a-z]{2,20}-[\\w-]{10,4096}'],
  ['dt0[a-z]\\d\\d\\.', '[A-Z\\d]{24}\\.[A-Z\\d]{40,4096}'],
  ['NRAK-', '[A-Z\\d]{20,4096}'],
  ['AKID', '[A-Za-z\\d]{32}(?![A-Za-z\\d])', 'at-word-start'],
  ['AKLT|AQVN', '[\\w-]{35,4096}', 'at-word-start'],
  ['1//0', '[\\w-]{60,4096}', 'at-word-start'],
  ['AVNS_', '[\\w-]{16,4096}'],
  // Pipelines
  ['CCI(?:PAT|PRJ)_', '[A-Za-z\\d]{20,24}_[a-f\\d]{40}'],
  ['bk(?:ua|aa|aj|ar|ct|pt|pat|ps)_', '[\\w.-]{32,4096}', 'at-word-start'],
  ['sgp_', '(?:(?:[a-f\\d]{16}|local)_)?[a-f\\d]{40}', 'at-word-start'],
  ['signkey-', '[a-z]{2,10}-[a-f\\d]{64}'],
  ['ptr_', '[A-Za-z\\d+/]{43}=', 'at-word-start'],
  // Monitoring
  ['hc[a-z]i[kc]_', '[a-z\\d]{58}', 'at-word-start'],
  ['pdus\\+_', '[\\w-]{20,4096}'],
  ['wandb_v1_', '\\w{40,4096}'],
  // Databases, logins, documents
  ['sb_secret_', '[\\w-]{20,4096}'],
  ['SCRAM-SHA-256\\$', '\\d{1,8}:[\\w+/=$:]{40,4096}'],
  ['md5', '[a-f\\d]{32}(?![\\w-])', 'at-word-start'],
  ['napi_', '[a-z\\d]{64}', 'at-word-start'],
  ['pcsk_', '\\w{40,4096}', 'at-word-start'],
  ['ory_(?:pat|at|rt|st|wak)_', '[\\w.-]{30,4096}', 'at-word-start'],
  ['SSWS 00', '[\\w-]{40}'],
  ['pat-(?:na|eu)\\d-', '[a-f\\d]{8}-[a-f\\d-]{27}', 'at-word-start'],
  ['xsmtpsib-', '[a-f\\d]{64}-[A-Za-z\\d]{16}'],
  ['FLWSECK-', '[a-f\\d]{32}[\\w-]{0,20}'],
  // Git hosting
  ['github_pat_', '\\w{20,4096}'],
  ['gl(?:pat|ptt|dt|rt|cbt|oas|soat|ft|imt|agent|ffct)-', '[\\w.=-]{16,4096}', 'at-word-start'],
  ['GR1348941', '[\\w-]{16,4096}'],
  ['ATBB|ATATT3|ATCTT3', '[\\w=-]{20,4096}'],
  // Chat, mail, telephone
  ['xox[a-z]', '(?:\\.xox[a-z])?-[\\w-]{10,4096}'],
  ['xapp-', '\\d-[\\w-]{10,4096}'],
  ['SG\\.', '[\\w-]{16,64}\\.[\\w-]{16,64}', 'at-word-start'],
  ['key-', '[a-f\\d]{32}', 'at-word-start'],
  ['SK[a-f\\d]', '[a-f\\d]{31}', 'at-word-start'],
  // Payment
  ['[prs]k_(?:live|test|prod)_', '[A-Za-z\\d]{10,4096}', 'at-word-start'],
  ['whsec_', '[A-Za-z\\d+/]{20,4096}={0,2}'],
  ['rzp_(?:live|test)_', '[A-Za-z\\d]{14,4096}'],
  ['sq0[a-z]{3}-', '[\\w-]{20,4096}'],
  ['access_token\\$', '(?:production|sandbox)\\$[a-z\\d]{16}\\$[a-f\\d]{32}'],
  // Package registries
  ['pypi-AgE', '[\\w-]{20,4096}'],
  ['oy2', '[a-z\\d]{43}', 'at-word-start'],
  ['dckr_', '[a-z]{3}_[\\w-]{20,4096}'],
  ['AKCp', '[A-Za-z\\d]{60,4096}', 'at-word-start'],
  ['cmVmdGtu', '[A-Za-z\\d+/]{40,4096}'],
  // Secret stores and infrastructure
  ['hv[brs]\\.', '[\\w-]{20,4096}', 'at-word-start'],
  ['dp\\.[a-z]{2,5}\\.', '[A-Za-z\\d]{40,4096}', 'at-word-start'],
  ['ops_eyJ', '[\\w-]{40,4096}'],
  ['AGE-SECRET-KEY-1', '[A-Z\\d]{50,4096}'],
  ['(?:token|kubeconfig)-', '[a-z\\d-]{5,40}:[a-z\\d]{50,4096}'],
  // AI providers
  ['gsk_', '[A-Za-z\\d]{40,4096}', 'at-word-start'],
  ['hf_', '[A-Za-z\\d]{30,4096}', 'at-word-start'],
  ['r8_', '[A-Za-z\\d]{30,4096}', 'at-word-start'],
  ['xai-', '[A-Za-z\\d]{40,4096}', 'at-word-start'],
  ['nvapi-', '[\\w-]{40,4096}'],
  ['lsv2_', '[a-z]{2}_[a-f\\d_]{32,4096}'],
  // Clusters, hosting, development
  ['K10[a-f\\d]', '[a-f\\d]{63}::[\\w:.-]{8,4096}', 'at-word-start'],
  ['SWMTKN-', '1-[a-z\\d]{40,60}-[a-z\\d]{20,30}'],
  ['LTAI', '[A-Za-z\\d]{12,30}', 'at-word-start'],
  ['HRKU-', '[\\w-]{36,4096}'],
  ['sbp_', '[a-f\\d]{40}'],
  ['nfp_', '[A-Za-z\\d]{36,4096}'],
  ['sntry[su]_', '[\\w+/=]{40,4096}'],
  ['ntn_', '[A-Za-z\\d]{40,4096}', 'at-word-start'],
  ['sq[aup]_', '[a-f\\d]{40}', 'at-word-start'],
];

/** Names of Pods can begin with these prefixes too: `sk-frontend-7d4b9c6f5d-abcde`. A token has to look random. */
const doubtful: readonly Shape[] = [
  ['sk-', '[\\w-]{20,4096}', 'at-word-start'],
  ['sl\\.', '(?:u\\.)?[\\w-]{130,4096}', 'at-word-start'],
  ['rnd_', '[A-Za-z\\d]{28}(?!\\w)', 'at-word-start'],
];

/**
 * Tokens without a prefix, but with a mark inside. `hasShape` searches for the mark first, because the mark is quick to
 * find.
 */
const marked: readonly (readonly [mark: string, token: string])[] = [
  // Azure, Telegram, Mailchimp, Terraform
  ['Q~', '[\\w~.]{3}\\dQ~[\\w~.-]{31,34}'],
  [':AA', '(?<!\\d)\\d{8,10}:AA[\\w-]{30,4096}'],
  ['-us\\d', '(?<![a-f\\d])[a-f\\d]{32}-us\\d{1,2}\\b'],
  ['atlasv1', '[A-Za-z\\d]{14}\\.atlasv1\\.[\\w-]{40,4096}'],
  // New Relic, Airtable
  ['NRAL', '[a-z\\d]{32}[A-Za-z\\d]{4}NRAL'],
  ['pat[A-Za-z\\d]{14}\\.', 'pat[A-Za-z\\d]{14}\\.[a-f\\d]{64}'],
  // The hash of a password: `$2b$10$...`, `{SHA}...`
  ['SHA\\}', '\\{S?SHA\\}[A-Za-z\\d+/]{27,128}={0,2}'],
  ['\\$(?:2|a|[56y]\\$)', '\\$(?:2[abxy]|apr1|5|6|y|argon2(?:id?|d))\\$[\\w$./=,+-]{20,4096}'],
];
/** Tokens of Discord and Vault. Other texts can have their marks too, so a token has to look random. */
const doubtfullyMarked: readonly (readonly [mark: string, token: string])[] = [
  ['[MNO][\\w-]{23,27}\\.[\\w-]{6}\\.', '[MNO][\\w-]{23,27}\\.[\\w-]{6}\\.[\\w-]{27,40}'],
  ['s\\.[A-Za-z\\d]{24}', 's\\.(?<![A-Za-z\\d]s\\.)[A-Za-z\\d]{24}(?![\\w.-])'],
];

/** The pattern of a whole token. */
function patternOf([prefix, rest, position]: Shape): string {
  // Matches after the prefix, and looks back at the character before the prefix. This is faster than a test at each
  // character of the text. In JSON, the `n` of an escaped line break (`\n`) can be before a word.
  const atWordStart = `(?:(?<![A-Za-z\\d](?:${prefix}))|(?<=\\\\[nrt](?:${prefix})))`;
  return `(?:${prefix})${position === 'at-word-start' ? atWordStart : ''}${rest}`;
}

/** Matches texts that are certainly a token. */
const certainTokens = new RegExp([...prefixed.map(patternOf), ...marked.map(([, token]) => token)].join('|'), 'g');
/** Matches texts that are a token only if they look random. */
const doubtfulTokens = new RegExp(
  [...doubtful.map(patternOf), ...doubtfullyMarked.map(([, token]) => token)].join('|'),
  'g',
);

/**
 * Matches tokens of other issuers, such as `acme_4fT9...`: a prefix of one or two short words, and then at least 30
 * characters. Capitals, small letters and digits have to be among them.
 */
const unlistedTokens =
  /(?<![\w.-])[A-Za-z][A-Za-z\d]{1,11}[_-](?:[a-z\d]{1,8}[_-])?(?=[A-Z\d]{0,60}[a-z])(?=[a-z\d]{0,60}[A-Z])(?=[A-Za-z]{0,60}\d)[A-Za-z\d]{30,4096}(?![\w-])/g;

/**
 * Matches URLs of webhooks. Whoever knows such a URL can post messages. The first group is the public part of the URL.
 */
const webhooks = new RegExp(
  `(${[
    'hooks\\.slack\\.com/[a-z]{2,20}/',
    'discord(?:app)?\\.com/api/(?:v\\d{1,2}/)?webhooks/',
    '\\.webhook\\.office\\.com/webhook[a-z\\d]{0,4}/',
    'hooks\\.zapier\\.com/hooks/catch/',
    'api\\.telegram\\.org/bot',
  ].join('|')})[\\w@:/.-]{8,4096}`,
  'g',
);

/** Matches text that can be a JSON web token: up to five parts in base64url. The first part is a JSON object. */
const webTokens = /eyJ[\w-]{8,4096}(?:\.[\w-]{0,16384}){0,4}/g;
/** Matches if a second part follows, which can be empty or cut off. Without a second part, the text is plain JSON. */
const firstPartAndMore = /^[^.]{1,4099}\.(?:[^.]{4}|\.)/;

/** Matches PEM blocks in base64, as in a kubeconfig or a Secret. The block can be a private key or a certificate. */
const encodedPemBlocks = /LS0tLS1CRUdJTi[A-Za-z\d+/=]{20,4096}/g;
/** Matches old tokens of Grafana: a JSON object in base64 that begins with `{"k":"`. */
const grafanaTokens = /eyJrIjoi[A-Za-z\d+/]{40,4096}={0,2}/g;

/** Matches credentials after the scheme of a header, as in `using Bearer x`. */
const schemeAndCredential = /\b(bearer|basic)((?:[ \t]|%20|\+){1,4}["']?)([\w.~+/=-]{6,4096})/gi;

/** Replaces credentials that are recognizable without a name beside them, such as tokens with a known prefix. */
export function redactShapes(text: string): string {
  return text
    .replace(webhooks, `$1${redacted}`)
    .replace(encodedPemBlocks, block => (decoded(block.slice(0, 64)).includes('PRIVATE KEY') ? redacted : block))
    .replace(webTokens, token => (firstPartAndMore.test(token) ? redacted : token))
    .replace(grafanaTokens, redacted)
    .replace(certainTokens, redacted)
    .replace(doubtfulTokens, token => (isLikelyToken(token) ? redacted : token))
    .replace(unlistedTokens, redacted)
    .replace(schemeAndCredential, (match, scheme: string, space: string, value: string) =>
      (/basic/i.test(scheme) && isUserAndPassword(value)) || looksRandom(value) ? scheme + space + redacted : match,
    );
}

/** Is the value `user:password` in base64? https://www.rfc-editor.org/rfc/rfc7617 */
function isUserAndPassword(value: string): boolean {
  if (!/^[A-Za-z\d+/]+={0,2}$/.test(value)) return false;
  return /^[\x20-\x7e]*:[\x20-\x7e]*$/.test(decoded(value));
}

const decoded = (base64: string): string => Buffer.from(base64, 'base64').toString('latin1');

/** Does a text with a doubtful prefix or mark look random? The names of objects have no capitals. */
const isLikelyToken = (text: string): boolean =>
  (/[A-Z]/.test(text) && /\d/.test(text)) || looksRandom(text.slice('sk-'.length));

/** The length of the shortest credential with a prefix: `Basic ` and five bytes in base64. */
const shortestWithPrefix = 14;
const anyPrefix = new RegExp(
  [
    ...[...prefixed, ...doubtful].map(([prefix]) => prefix),
    'eyJ|LS0tLS1CRUdJTi|hooks|webhook\\.office|Bearer|bearer|BEARER|Basic|basic|BASIC',
  ].join('|'),
);
/** The length of the shortest credential with a mark inside. */
const shortestWithMark = 26;
const anyMark = new RegExp(
  [...[...marked, ...doubtfullyMarked].map(([mark]) => mark), 'telegram', '[_-][A-Za-z\\d]{30}'].join('|'),
);

/** Can `redactShapes` find something in the text? Tells most texts apart quickly. */
export const hasShape = (text: string): boolean =>
  text.length >= shortestWithPrefix &&
  (anyPrefix.test(text) || (text.length >= shortestWithMark && anyMark.test(text)));
