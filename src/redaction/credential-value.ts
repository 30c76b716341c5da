/** The text that replaces a credential. */
export const redacted = '<redacted>';

/**
 * Words that follow the name of a credential in a sentence, such as `token expired`. No credential consists of them.
 */
const proseWords = new Set(
  (
    'true false yes no on off null nil none undefined unset set empty missing required optional invalid valid ' +
    'expired expiring revoked unknown unauthorized unauthenticated forbidden denied rejected refused incorrect wrong ' +
    'mismatch mismatched malformed unexpected unsupported disabled enabled present absent provided given default ' +
    'rotated renewed refreshed created updated deleted removed found not must cannot could should failed failure ' +
    'error ok changed unchanged is are was were has have had will would can may to of in on at by for from with ' +
    'without the a an and or but if when because via as until after before than that this it its be been does did do ' +
    'needs need bearer basic flag flags option argument parameter which so then only also too either neither instead ' +
    'using used unable signature authentication authorization'
  ).split(' '),
);

/** Matches paths of files. A path says where a credential is, and is not a credential. */
const path =
  /^(?:file:\/\/)?\/(?:etc|var|run|tmp|usr|opt|home|root|mnt|srv|proc|dev|sys|secrets?|vault|config|certs?|app|data)(?:\/|$)/;
/**
 * Matches references that a program resolves: `$(VAR)`, `${VAR}`, `$VAR`, `%s`, `{{ .Values.x }}`,
 * `vault:secret/data/x#y`, an ARN.
 */
const reference =
  /^(?:\$\(\w|`\w|\$\{\w[\w.]*\}$|\$[A-Z_][A-Z\d_]*$|\$[a-z_]+$|\$[\d*@]$|%\(\w+\)s$|%[svqdx]$|\{\{|(?:ref\+)?vault:|arn:|env:\w+$|secretKeyRef|valueFrom)/;
/** Matches masked values and placeholders: `<nil>`, `***`, `xxxx`, `...`, `[REDACTED]`. */
const placeholder = /^(?:<[A-Za-z_ .:/-]*>|[*.•-]+|[xX]{3,}|\[?(?:redacted|masked|hidden|filtered|omitted)\]?)$/i;
/** Matches short numbers and durations: `30`, `0.5`, `1h30m`. */
const quantity = /^-?\d{1,4}$|^\d{1,9}\.\d{1,9}$|^(?:\d{1,9}(?:\.\d{1,9})?(?:ns|us|µs|ms|[smhd])){1,5}$/;
const time = /^\d{4}-\d\d-\d\d(?:[T ][\d:.]{5,18}(?:Z|[+-]\d\d:?\d\d)?)?$/;

/**
 * Is the value certainly no credential, even beside the name of a credential? True for references, switches, numbers,
 * times, paths and words of sentences.
 */
export function isNoCredential(value: string): boolean {
  if (value === '' || value === redacted) return true;
  if (reference.test(value) || path.test(value)) return true;
  if (value.length > 80) return false;
  return (
    placeholder.test(value) ||
    quantity.test(value) ||
    time.test(value) ||
    proseWords.has(value.toLowerCase()) ||
    value === '|' ||
    value === '\\'
  );
}

/** Can the value be the name of a Kubernetes object, such as `db-password` or `shop/tls`? False for random text. */
export const isObjectName = (value: string): boolean =>
  value.length <= 253 && /^[a-z\d][a-z\d.-]*(?:\/[a-z\d][a-z\d.-]*)?$/.test(value) && !looksRandom(value);

/**
 * Does the text look like the output of a random generator, such as `x8Kq2LmP9`? The test is strict. Words, names,
 * versions and addresses do not pass, because some callers have no name beside the value.
 */
export function looksRandom(text: string): boolean {
  const value = text.slice(0, 256);
  if (value.length < 8 || !/[A-Z\d]/.test(value)) return false;
  const isPathOrSentence = value.startsWith('/') || value.includes('://') || /\s/.test(value);
  if (isPathOrSentence || time.test(value)) return false;
  return uuid.test(value) || value.split(/[-._/:,;=@]+/).some(isRandomPart);
}

const uuid = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;

/** Does a part without separators look random? Decides by how letters, digits and signs are mixed. */
function isRandomPart(part: string): boolean {
  if (part.length < 8) return false;
  const digits = part.replace(/\D/g, '').length;
  const letters = part.replace(/[^A-Za-z]/g, '').length;
  if (part.length >= 16 && digits >= 2 && letters >= 2) return true;
  if (digits > 0 && /[!#$%^&*+?~]/.test(part)) return true;
  // Counts the groups of small letters, capitals and digits. `abcD3fGh` has six groups, and `frontend2` has two.
  const groups = part
    .replace(/[a-z]+/g, 'a')
    .replace(/[A-Z]+/g, 'A')
    .replace(/\d+/g, '0').length;
  return groups >= 6 && /[A-Z]/.test(part) && (digits > 0 || groups * 2 > part.length);
}

/**
 * Can a value beside the name of a credential be the credential? The test is less strict than `looksRandom`. A single
 * word of letters counts as a word of a sentence.
 */
export function looksLikePassword(value: string): boolean {
  if (looksRandom(value) || value.length >= 24 || /^\d{6,}$/.test(value)) return true;
  // `hunter2`, but not the version `v1.2.3`
  const hasLettersAndSigns = /[A-Za-z]/.test(value) && /[\d!#$%^&*+?~@]/.test(value);
  if (value.length >= 5 && hasLettersAndSigns && !/^v?\d+(?:\.\d+)*[a-z]*$/.test(value)) return true;
  // `correctHorse`, but not the name of a type: `ConfigMap`
  return value.length >= 6 && /[a-z][A-Z]/.test(value) && !/^[A-Z]/.test(value);
}
