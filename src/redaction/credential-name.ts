/**
 * The kinds of names, by what each says about its value:
 * - `password`, such as `DB_PASSWORD`: the value is a credential.
 * - `token`, such as `apiKey`: the value is a credential, except in a sentence such as `token: it has expired`.
 * - `reference`, such as `tlsSecret`: the value is a credential, or the name of the Secret that holds the credential.
 * - `vague`, such as `signature`: the value is a credential if the value looks random.
 */
export type Naming = 'password' | 'token' | 'reference' | 'vague';

/** Only this many characters at the end of a name are examined. */
const longestTail = 128;

// The patterns match text in lower case. If a pattern has `Word` in its name, it matches the last word of a name:
// `password` of `dbPassword`. The other patterns match all words.

const passwordWord = /(?:password|passwd|passphrase|passcode|pwd|requirepass|masterauth)s?$/;
/** Matches `dbpass`, but not `bypass`. */
const shortPasswordWord =
  /^(?:db|bind|user|my|pg|sql|smtp|mail|redis|root|admin|auth|ldap|ftp|ssh|http|proxy|key|trust|store)?(?:pass|pw)$/;
/** Matches keys that are credentials, such as `apikey`, but not `sortkey`. */
const keyName =
  /(?:api|access|private|secret|signing|encryption|account|master|shared|auth|session|ssh|hmac|license|subscription)keys?$|accesskeyid$/;
/**
 * Matches names whose value is the secret itself: `client secret`. The value of `tls secret` is the name of a Secret.
 */
const secretItself =
  /(?:client|^(?:.* )?(?:app|application|consumer|shared|jwt|session|cookie|signing|hmac|api|oauth2?|oidc|csrf|encryption)) ?secret$/;
const headerName = /^(?:(?:proxy|x)?authorization|(?:set)?cookie)$/;
/** Matches names with several meanings: `auth` is a credential in the login of a registry, and a switch elsewhere. */
const vagueName = /^auth$|(?:sig|signature|clientkey|secretid|secrets|tokens)$/;
const credentialsWord = /(?:credential|cred)s?$/;

/** Last words that do not change what a name means: `TOKEN_VALUE`, `password-2`, `apiKeyProd`. */
const neutralWords = new Set(
  (
    'value val data string str text plain plaintext raw base64 b64 encoded old new prev previous current primary ' +
    'secondary prod production dev staging test pem json'
  ).split(' '),
);

/**
 * Last words of names that are about a credential, but do not name it: `secretName`, `token-file`, `passwordPolicy`.
 */
const wordsAboutCredentials = new Set(
  (
    'file files filename path paths dir directory name names namespace namespaces ref refs reference references ' +
    'url uri endpoint host port type types kind id ids uid ttl expiry expiration expires expired seconds minutes ' +
    'hours days timeout duration interval length len size count total limit limits min max policy rotation rotate ' +
    'enabled enable disabled required optional review reviews reviewer audience audiences version format provider ' +
    'store manager controller mount volume stdin prompt request requests cleaner error errors status usage field ' +
    'label labels annotation issuer at time timestamp mode method algorithm alg scheme scope scopes role owner user ' +
    'username email key keys template prefix suffix header headers source class group server service account sync ' +
    'signer generator driver plugin process exec cache webhook approver attempts retries index list'
  ).split(' '),
);

/** Matches a word that makes a name the name of a digest, which is not a credential: `checksum/secret`. */
const digestWord = /^(?:checksum|digest|fingerprint|thumbprint|sha\d*|md5|hash)$/;

/** Matches any other name with a word for credentials in it: `tokenSalt`. */
const anyCredential = /password|passwd|passphrase|pwd|secret|token|credential|apikey|accesskey|privatekey/;

/** Results for names that were seen before. A cluster has few different names. */
const earlierResults = new Map<string, Naming | undefined>();
const maxEarlierResults = 10_000;

/**
 * Finds out what a name says about its value. The name can belong to a variable, flag, header, option or field, in any
 * spelling: `API_KEY`, `--api-key`, `apiKey`. Undefined: the value is not a credential.
 */
export function namingOf(name: string): Naming | undefined {
  const earlier = earlierResults.get(name);
  // An earlier result can be undefined too.
  if (earlier !== undefined || earlierResults.has(name)) return earlier;
  if (earlierResults.size >= maxEarlierResults) earlierResults.clear();
  const naming = classifyName(name);
  // The name is a slice of a text, and would keep the whole text in memory. A copy does not.
  if (name.length <= longestTail) earlierResults.set(Buffer.from(name).toString(), naming);
  return naming;
}

/** Works out the result of `namingOf`. The last word of a name says the most: `passwordFile` is the name of a file. */
function classifyName(name: string): Naming | undefined {
  const tail = name.slice(-longestTail);
  const words = wordsOf(tail);
  // A number at the end is left out: `password2`.
  const joined = words.join('').replace(/\d{1,4}$/, '');
  const last = (words.at(-1) ?? '').replace(/\d{1,4}$/, '');
  if (passwordWord.test(last)) return 'password';
  if (words.some(word => digestWord.test(word))) return undefined;
  // `pass` alone can also be a result: `pass: 3, fail: 0`.
  if (shortPasswordWord.test(last)) return words.length > 1 || last !== 'pass' ? 'password' : 'vague';
  if (last.endsWith('token') || keyName.test(joined) || headerName.test(joined)) return 'token';
  if (last.endsWith('secret')) {
    // The value of an environment variable is the secret itself, and rarely the name of a Secret.
    const isVariable = /^[A-Z][A-Z\d_]*$/.test(tail);
    return isVariable || secretItself.test(words.join(' ')) ? 'token' : 'reference';
  }
  if (credentialsWord.test(last)) return 'reference';
  if (vagueName.test(joined)) return 'vague';
  return !wordsAboutCredentials.has(last) && anyCredential.test(joined) ? 'vague' : undefined;
}

/** The words of a name in lower case, without neutral words at the end: `db`, `password` for `dbPassword_2`. */
function wordsOf(name: string): readonly string[] {
  const words = name
    .replace(/([a-z\d])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .split(/[^a-z\d]+/)
    .filter(Boolean);
  while (words.length > 1 && isNeutral(words.at(-1) ?? '')) words.pop();
  return words;
}

const isNeutral = (word: string): boolean => neutralWords.has(word) || /^\d+$/.test(word);
