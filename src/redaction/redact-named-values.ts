import { type Naming, namingOf } from './credential-name.ts';
import { isNoCredential, isObjectName, looksLikePassword, looksRandom, redacted } from './credential-value.ts';

/** Every name of a credential contains one of these terms: `DB_PASSWORD` contains `pass`. */
const terms =
  'pass|pwd|secret|token|cred|(?:api|access|private|signing|encryption|account|master|shared|session|ssh|hmac|license|' +
  'subscription|client)[-_. ]?key|auth|cookie|signature|\\bsig(?==)|pw\\b';

const everyTerm = new RegExp(terms, 'gi');
const anyTerm = new RegExp(terms, 'i');

// The patterns below with the flag `y` match only at one position. See `matchAt`.

/** The part of a name that follows a term: `_FILE` in `TOKEN_FILE`. */
const restOfName = /[\w.-]{0,64}/y;
/**
 * Characters between a name and its sign: `"` in `"key": ...`, `\"` in JSON within a string, `]` in `user[key]=...`,
 * `[]` in `key[]=...`.
 */
const endOfName = /(\\{0,7}["'`])?(\[?\])?/y;
/** The sign that assigns a value to a name: `=`, `:`, `=>`, `:=`, or `%3D` in a URL. */
const assignmentSign = /[ \t]{0,8}(=>|:=|={1,3}|%3[Dd]|:(?!:|\/\/))([ \t]{0,8})/y;
/** The text between a name and its value in `"name": "KEY", "value": ...`, in JSON, in YAML and as attributes. */
const nameAndValue = /\\{0,7}["']?,?\s{0,40}\\{0,7}["']?value\\{0,7}["']?[ \t]{0,8}[:=][ \t]{0,8}/y;
/** The text between a flag and its value: `--key value`, `"--key", "value"`, or two lines `- --key` and `- value`. */
const betweenArguments =
  /(?:\\{0,7}["'],?[ \t]*\n?[ \t]*(?=\\{0,7}["'])|["']?[ \t]+(?:\\\n[ \t]*)?|["']?[ \t]*\n[ \t]*-[ \t]+)(?![\s-])/y;
/**
 * The rest of an XML element after its name: `>x<` in `<password>x</password>`. The group is the text of the element.
 */
const element = /[^<>\n]{0,80}>(?:<!\[CDATA\[)?([^<\n]{1,4096})</y;
/**
 * The opening quote of a value. Does not match the closing quote of a text that ends with the name:
 * `"msg":"enter password:","level":"info"`.
 */
const openingQuote = /[bBrRuU$]?(\\{0,7})(["'`])(?![\]})]{0,8}\s{0,8}(?:,\s{0,40}\\{0,7}["'`{[]|[\]}]|$))/y;
/** The sign `|` or `>`, with which YAML begins a text of several lines. */
const blockSign = /[|>][+-]?\d?[+-]?[ \t]*(?:#[^\n]*)?\r?\n/y;
const list = /\[([^[\]{\n]{1,1024})(?:\]|$)/y;
/** A value that is only a reference: `${VAR}`, `$(VAR)`, `{{ .Values.x }}`. */
const reference = /(?:\$\{\w[\w.]{0,100}\}|\$\(\w{1,100}\)|\{\{[^{}\n]{0,200}\}\})(?=[\s"'`,;&)\]}\\]|$)/y;
/** The word before the credential in a header: `Bearer x`. */
const scheme = /(?:bearer|basic|token|negotiate|ntlm|apikey|splunk|bot)(?:[ \t]|%20|\+){1,4}(?=\S)/iy;
/** The word before the parameters in a header: `Digest username="...", response="..."`. */
const schemeWithParameters = /(?:digest|oauth|aws4-hmac-sha256)(?=[ \t]+[\w-]{1,40}=)/iy;
/** One parameter in a header: `, response="..."`. */
const parameter = /[, \t]{1,4}[\w-]{1,40}=(?:\\{0,7}"[^"\n]{0,1024}"|[^\s,"']{1,1024})/y;
/** The text between a name and its value if there is no sign: ` is ` in `password is x`. */
const betweenWords = /[ \t]+(?:(?:is|was)[ \t]+)?(?![\s=:|&;#])/y;

/** A line with its indentation and its first character. */
const line = /([ \t]*)(\S?)[^\n]*\n?/y;
const restOfLine = /[^\r\n"\\]{0,4096}/y;
const upToDoubleQuote = /[^"\n]*/y;
const upToSingleQuote = /[^'\n]*/y;
const upToBacktick = /[^`\n]*/y;
/** A value without quotes, up to a character that can end the value. */
const unquoted = /[^\s"'`\\,;&|)\]}<]{0,256}/y;

/** Can the text have the name of a credential with a value? Tells most texts apart quickly. */
export const hasNamedValue = (text: string): boolean =>
  signOrSpace.test(text) && letters.test(text) && anyTerm.test(text);

const signOrSpace = /[=:\s<"%]/;
const letters = /[A-Za-z]{2}/;

/** A part of the text. `from` is the offset of its first character, and `to` the offset after its last character. */
interface Span {
  readonly from: number;
  readonly to: number;
}

/** The position of a value, without its quotes. */
interface Value extends Span {
  /** True for `x` in `password: x`. False for `expired` in `the token expired`, which is a word of a sentence. */
  readonly isAssigned: boolean;
  /** Matches the parts of the value that are redacted one by one. Undefined: the value is redacted as a whole. */
  readonly each?: RegExp;
  /** Quotes to put around the replacement. In JSON, `"password": 12345` becomes `"password": "<redacted>"`. */
  readonly quote?: string;
}

/**
 * The search for the end of an unquoted value stops after this many characters. They show whether it is a credential.
 */
const longestStart = 256;

/**
 * Replaces values beside the name of a credential, in the notations of shells, YAML, JSON, logs, queries and markup.
 * The search goes from name to name once. All patterns around a name have a limit, so the time stays linear.
 */
export function redactNamedValues(text: string): string {
  let safeText = '';
  // `safeText` replaces the text up to this offset.
  let done = 0;
  everyTerm.lastIndex = 0;
  for (let term = everyTerm.exec(text); term; term = everyTerm.exec(text)) {
    const name = nameAround(text, { from: term.index, to: everyTerm.lastIndex }, done);
    everyTerm.lastIndex = name.to;
    const naming = namingOf(text.slice(name.from, name.to));
    const value = naming && valueOf(text, name, naming);
    if (!value) continue;
    const found = text.slice(value.from, value.to);
    const replacement = replacementOf(found, value, naming);
    if (replacement === found) continue;
    safeText += text.slice(done, value.from) + replacement;
    // Only the start of a long value was searched. The rest of the value is left out too.
    const hasMore = found.length === longestStart;
    done = hasMore ? endOfUnquoted(text, value.to, Infinity) : value.to;
    everyTerm.lastIndex = done;
  }
  return done === 0 ? text : safeText + text.slice(done);
}

/** The value without its credentials. */
function replacementOf(found: string, { isAssigned, each, quote = '' }: Value, naming: Naming): string {
  if (each) return found.replace(each, part => (isCredential(naming, part, isAssigned) ? redacted : part));
  return isCredential(naming, found, isAssigned) ? quote + redacted + quote : found;
}

/**
 * Is the value beside a name a credential? A word of a sentence (`isAssigned` is false) has to look like a credential.
 */
function isCredential(naming: Naming, value: string, isAssigned: boolean): boolean {
  // The last word of a sentence has a punctuation mark: `the token expired.`
  const word = isAssigned ? value : value.replace(/[.:!?]{1,3}$/, '');
  if (isNoCredential(word) || isNoCredential(word.replace(/[.:!?]$/, ''))) return false;
  switch (naming) {
    case 'password':
      return isAssigned || looksLikePassword(word);
    case 'token': {
      const isLongWord = word.length >= 10 && !/[/.]/.test(word);
      return isAssigned || looksRandom(word) || (isLongWord && looksLikePassword(word));
    }
    case 'reference': {
      // The value can be the name of a Secret (`db-password`), or a word such as `Opaque`.
      const hasOnlyLetters = /^[A-Za-z-]+$/.test(word);
      return !isObjectName(word) && (isAssigned ? !hasOnlyLetters : looksRandom(word));
    }
    case 'vague':
      return looksRandom(word);
  }
}

/**
 * The whole name around a term: `DB_PASSWORD_2` around `PASS`. The name does not begin before the offset `earliest`.
 */
function nameAround(text: string, term: Span, earliest: number): Span {
  let from = term.from;
  while (from > earliest && term.to - from < 80 && /[\w.-]/.test(text[from - 1] ?? '')) from--;
  // In JSON, the `n` of an escaped line break does not belong to the name.
  if (from < term.from && text[from - 1] === '\\' && /[nrt]/.test(text[from] ?? '')) from++;
  matchAt(restOfName, text, term.to);
  let to = restOfName.lastIndex;
  // A dot or a dash at the end belongs to the sentence: `wrong password.`
  while (to > term.to && /[.-]/.test(text[to - 1] ?? '')) to--;
  return { from, to };
}

/** Finds the value that belongs to a name. Tries one notation after the other. Undefined: the name has no value. */
function valueOf(text: string, name: Span, naming: Naming): Value | undefined {
  // `<password>x</password>`
  if (text[name.from - 1] === '<') {
    const [, content] = matchAt(element, text, name.to) ?? [];
    if (content !== undefined) return { ...spanOf(content, element.lastIndex - 1 - content.length), isAssigned: true };
  }
  // The digest of a credential is not a credential: `checksum/secret`.
  if (/(?:checksum|digest|hash)\/$/.test(textBefore(text, name.from, 10))) return undefined;
  // `password=x`, `password: x`
  const [, nameQuote, bracket] = matchAt(endOfName, text, name.to) ?? [];
  const end = endOfName.lastIndex;
  const [assignment, sign, space] = matchAt(assignmentSign, text, end) ?? [];
  if (assignment !== undefined) {
    const at = assignmentSign.lastIndex;
    // Only in `user[password]=x`, the bracket belongs to the name.
    if (bracket && !nameQuote && sign !== '=') return undefined;
    return sign === ':'
      ? valueAfterColon(text, at, { name, naming, nameQuote, isSpaced: space !== '' })
      : assignedValue(text, at, { name, naming });
  }
  // `"name": "PASSWORD", "value": "x"`
  if (matchAt(nameAndValue, text, name.to)) return assignedValue(text, nameAndValue.lastIndex, { name, naming });
  // `--password x`
  const isFlag = text[name.from] === '-';
  if (isFlag && matchAt(betweenArguments, text, name.to))
    return assignedValue(text, betweenArguments.lastIndex, { name, naming });
  return naming === 'vague' ? undefined : valueBeside(text, end, name);
}

/** The name before a value, and how the text connects the two. */
interface Assignment {
  readonly name: Span;
  readonly naming: Naming;
  /** The name and its colon are part of a sentence: `the token: it expired`. */
  readonly inSentence?: boolean;
  /** `name:value` without a space, as in Go, in addresses and in names of images. */
  readonly isCompact?: boolean;
  /** The name begins a line of YAML. Its value can have spaces. */
  readonly isYamlLine?: boolean;
  /** The quote around a name before a colon. */
  readonly nameQuote?: string | undefined;
}

/** The value that begins at `at`, after a name and a colon. `isSpaced`: a space follows the colon. */
function valueAfterColon(
  text: string,
  at: number,
  { name, naming, nameQuote, isSpaced }: Assignment & { readonly isSpaced: boolean },
): Value | undefined {
  return assignedValue(text, at, {
    name,
    naming,
    inSentence: !isSetting(text, name, { isSpaced, isQuoted: nameQuote !== undefined }),
    isCompact: !isSpaced && !nameQuote,
    isYamlLine: isSpaced && isLineStart(text, name.from),
    nameQuote,
  });
}

/** The value that begins at `at`, after its name. Undefined: the text there cannot be a credential. */
function assignedValue(text: string, at: number, assignment: Assignment): Value | undefined {
  const { name, naming, inSentence = false, isCompact = false } = assignment;
  // The name is a part of an address or of an image: `registry/token:latest`.
  if (isCompact && /[/:@]/.test(text[name.from - 1] ?? '')) return undefined;
  // `password: |`, with the value on the next lines
  if (!inSentence && /^(?:password|token)$/.test(naming) && matchAt(blockSign, text, at))
    return linesBelow(text, blockSign.lastIndex, name);
  // `tokens: [x, y]`
  const items = matchAt(list, text, at);
  if (items) return { ...spanOf(items[1], at + 1), isAssigned: true, each: /[^\s,"'`\\]+/g };
  // `Authorization: Digest username="x", response="y"`
  if (matchAt(schemeWithParameters, text, at)) return parametersAt(text, schemeWithParameters.lastIndex);
  const quotes = matchAt(openingQuote, text, at);
  if (quotes) return quotedValue(text, openingQuote.lastIndex, quotes, assignment);
  if (text[at] === '{' || matchAt(reference, text, at)) return undefined;
  return unquotedValue(text, at, assignment);
}

/** The value that begins at `at`, after its opening quote. `quotes` is the match of this quote. */
function quotedValue(
  text: string,
  at: number,
  quotes: RegExpExecArray,
  { naming, inSentence = false, nameQuote }: Assignment,
): Value {
  const from = skipScheme(text, at);
  const to = endOfQuoted(text, from, quotes);
  // A password can have spaces.
  if (naming === 'password') return { from, to, isAssigned: true };
  // Any other value with several spaces explains a problem: `"token": "it has expired"`.
  const isExplanation = /\s\S+\s/.test(text.slice(from, Math.min(to, from + 200)));
  return { from, to, isAssigned: !isExplanation && (!inSentence || nameQuote !== undefined) };
}

/** The value without quotes that begins at `at`, after its name. Undefined: the text there is not a value. */
function unquotedValue(text: string, at: number, assignment: Assignment): Value | undefined {
  const { name, naming, inSentence = false, isCompact = false, isYamlLine = false, nameQuote } = assignment;
  const from = skipScheme(text, at);
  // Cookies have spaces between them: `Cookie: a=x; b=y`.
  if (/cookie$/i.test(text.slice(name.from, name.to)))
    return { from, to: endOfLine(text, from), isAssigned: !inSentence };
  const to = endOfUnquoted(text, from);
  if (to === from) return undefined;
  const value = text.slice(from, Math.min(to, from + 200));
  // The tag of an image: `token:v1.2.3`.
  if (isCompact && /^v?\d+(?:\.\d+)+[\w.-]*$|^latest$/.test(value)) return undefined;
  // Another name: `invalid token: reason: expired`.
  if (inSentence && value.endsWith(':')) return undefined;
  // A number in JSON: `"key": 12345`.
  if (nameQuote !== undefined && /^[\d.]+$/.test(value)) return { from, to, isAssigned: true, quote: nameQuote };

  const isWord = /^[A-Za-z'-]+[.:,!]?$/.test(value);
  const isFollowedByText = /^[ \t]+[A-Za-z("'\\]/.test(text.slice(to, to + 8));
  // The text explains a problem with the credential: `token: Expired`, `token: not found`.
  const isExplanation =
    isWord && naming !== 'password' && text[at - 1] === ' ' && (isFollowedByText || /^[A-Z][a-z]+$/.test(value));
  const isAssigned = !inSentence && !isExplanation;
  // A password in YAML can have spaces: `password: correct horse battery`.
  if (naming === 'password' && isYamlLine && isFollowedByText && !isNoCredential(value)) {
    const end = endOfLine(text, from);
    const hasOtherSetting = /[\w"'][:=]/.test(text.slice(to, end));
    if (!hasOtherSetting) return { from, to: end, isAssigned };
  }
  return { from, to, isAssigned };
}

/**
 * The value after a name without a sign. The text assigns the value in `requirepass x` on its own line, and in `login a
 * password x`. In a sentence such as `the password x is wrong`, the value has to look like a credential.
 *
 * @param end - The offset after the name and its closing quote.
 */
function valueBeside(text: string, end: number, name: Span): Value | undefined {
  if (!matchAt(betweenWords, text, end)) return undefined;
  const quotes = matchAt(openingQuote, text, betweenWords.lastIndex);
  const from = quotes ? openingQuote.lastIndex : betweenWords.lastIndex;
  const to = quotes ? endOfQuoted(text, from, quotes) : endOfUnquoted(text, from);
  if (to === from) return undefined;
  const hasPlainName = text[name.from] !== '-' && name.to === end;
  const isAssigned = !quotes && hasPlainName && (isOfLogin(text, name) || isOwnLine(text, name, { from, to }));
  return { from, to, isAssigned };
}

/** Does `login USER` stand before the name, as in the file `.netrc`? */
const isOfLogin = (text: string, name: Span): boolean =>
  /\blogin[ \t]+\S{1,64}[ \t]+$/.test(text.slice(Math.max(0, name.from - 80), name.from));

/** Does a line contain only a name and a value, as in `requirepass x9y`? The value is neither a word nor a number. */
function isOwnLine(text: string, name: Span, { from, to }: Span): boolean {
  const endsLine = to === text.length || text[to] === '\n' || text[to] === '\r';
  return endsLine && isLineStart(text, name.from) && !/^(?:[A-Z]?[a-z]+|\d+)$/.test(text.slice(from, to));
}

/** The lines below `password: |`, from the offset `at` on. They are indented more than the name. */
function linesBelow(text: string, at: number, name: Span): Value | undefined {
  const indentation = name.from - (text.lastIndexOf('\n', name.from - 1) + 1);
  let to = at;
  for (let found = matchAt(line, text, to); found?.[0]; found = matchAt(line, text, to)) {
    const [, spaces = '', firstCharacter] = found;
    const isBelow = spaces.length > Math.min(indentation, 40);
    // An empty line belongs to the value, whatever its indentation is.
    if (firstCharacter && !isBelow) break;
    to = line.lastIndex;
  }
  return to === at ? undefined : { from: at, to, isAssigned: true, each: /[^ \t\r\n][^\r\n]*/g };
}

/** The parameters of a header: `username="x", response="y"`. The value of each parameter is redacted. */
function parametersAt(text: string, at: number): Value {
  let to = at;
  while (matchAt(parameter, text, to)) to = parameter.lastIndex;
  return { from: at, to, isAssigned: true, each: /(?<==)[^\s,]+/g };
}

/** The offset after a word such as `Bearer`. If there is no such word, the same offset. */
const skipScheme = (text: string, at: number): number => (matchAt(scheme, text, at) ? scheme.lastIndex : at);

/**
 * The end of a quoted text that begins at `from`. In JSON within a string, each quote has backslashes before it:
 * `{\"password\": \"x\"}`. The closing quote has as many backslashes as the opening quote. If the closing quote is
 * missing, the text ends before the closing quote of an outer text, or at the end of the line.
 *
 * @param opening - The match of the opening quote, with the backslashes before it.
 */
function endOfQuoted(text: string, from: number, opening: RegExpExecArray): number {
  const [, backslashesOfOpening = '', quote = ''] = opening;
  const expected = backslashesOfOpening.length;
  const upToQuote = quote === '"' ? upToDoubleQuote : quote === "'" ? upToSingleQuote : upToBacktick;
  for (let at = from; ; at++) {
    matchAt(upToQuote, text, at);
    at = upToQuote.lastIndex;
    if (text[at] !== quote) break;
    let found = 0;
    while (at - found > from && found < 64 && text[at - found - 1] === '\\') found++;
    const closesOuterText = found < expected;
    // More backslashes can stand for backslashes of the text itself: the text `a\` is `"a\\"` in JSON.
    const closesThisText = found % (2 * (expected + 1)) === expected;
    if (closesOuterText || closesThisText) return at - Math.min(found, expected);
  }
  if (quote !== '"') matchAt(upToDoubleQuote, text, from);
  return Math.min(upToQuote.lastIndex, upToDoubleQuote.lastIndex);
}

/**
 * The end of a value without quotes. A password can contain separators, so a separator ends the value only if something
 * new follows. If the value is longer than `limit`, the search stops there.
 */
function endOfUnquoted(text: string, from: number, limit = longestStart): number {
  for (let at = from; ; at++) {
    matchAt(unquoted, text, at);
    at = unquoted.lastIndex;
    if (at - from >= limit) return from + limit;
    const here = text[at];
    if (here === undefined || /\s/.test(here)) return at;
    const next = text.slice(at + 1, at + 50);
    // `'token=x'`
    if (/["'`]/.test(here) && (at === from || /^(?:$|[\s,;:)}\]\\/>.|&"'`])/.test(next))) return at;
    // `token=x\n`, `token=x\"` and `token=x\u0026`, as JSON escapes a line break, a quote and `&`
    if (here === '\\' && /^(?:$|[nrt"'`\s]|\\{1,6}["'`nrt]|u00(?:26|3[CEce]|22))/.test(next)) return at;
    // `token=x&page=2`, `token=x, user=y`
    if (/[,;&|]/.test(here) && /^(?:$|[\s"'`|&)}\]]|[\w.-]{1,40}[=:])/.test(next)) return at;
    // `(token=x)`
    if (/[)\]}]/.test(here) && /^(?:$|[\s,;.)}\]"'`])/.test(next)) return at;
    // `<a>token=x</a>`
    if (here === '<' && next.startsWith('/')) return at;
  }
}

/** The end of a value that takes the rest of its line. */
const endOfLine = (text: string, from: number): number =>
  from + (matchAt(restOfLine, text, from)?.[0] ?? '').trimEnd().length;

/**
 * Matches the text between the start of a line and a setting: indentation, a dash, a comment sign, `export` or the time
 * of a log.
 */
const beforeSetting =
  /(?:^|[\n\r]|\\n)(?:\d{4}-\d\d-\d\dT[\d:.]{8,18}(?:Z|[+-]\d\d:\d\d))?(?:[ \t]|\\t){0,60}(?:[-#][ \t]{1,8}|export[ \t]{1,8})?["'`]?$/;

/** Does a setting at this offset begin its line, as in `- password: x`? */
const isLineStart = (text: string, at: number): boolean => beforeSetting.test(textBefore(text, at, 100));

/** Matches the text before a name with quotes if the name is a key: `{"` before `password": x`. */
const beforeQuotedKey = /[{[(,;|?&<=:][ \t]{0,8}\\{0,7}["'`]$/;
/** Matches the text before a name without quotes if the name is a key: `{` or `, ` before `password: x`. */
const beforeKey = /["'`]$|[{[(,;|?&<][ \t]{0,8}$/;

/**
 * Does the colon after a name assign a value, as in `password: x`? If not, the colon belongs to a sentence, as in `the
 * password: it was wrong`. `isSpaced`: a space follows the colon. `isQuoted`: the name has quotes around it.
 */
function isSetting(
  text: string,
  name: Span,
  { isSpaced, isQuoted }: { readonly isSpaced: boolean; readonly isQuoted: boolean },
): boolean {
  if (!isSpaced || isLineStart(text, name.from)) return true;
  const isKey = (isQuoted ? beforeQuotedKey : beforeKey).test(textBefore(text, name.from, 24));
  // People write such names in settings, not in sentences: `db_password`, `dbPassword`, `PASSWORD`.
  return isKey || /_|[a-z][A-Z]|^[A-Z\d]+$/.test(text.slice(name.from, name.to));
}

/** The text before an offset. If the text is cut, `…` stands before it, so that `^` does not match there. */
const textBefore = (text: string, at: number, length: number): string =>
  at > length ? `…${text.slice(at - length, at)}` : text.slice(0, at);

/**
 * Matches a pattern with the flag `y` at an offset. If it matches, `lastIndex` of the pattern is the end of the match.
 */
function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(text);
}

/** The position of a text that begins at `from`. */
const spanOf = (found: string | undefined, from: number): Span => ({ from, to: from + (found ?? '').length });
