import { isNoCredential, redacted } from './credential-value.ts';

// Each pattern has two groups: the text before the password, and the password.

/** Matches `curl -u user:password`. */
const userAndPassword =
  /(\s(?:(?:-u|-U|--user|--proxy-user)(?:[ \t]{1,8}|=)|-u(?<=\bcurl\b[^|;&\n]{0,200}))["']?[^\s:"']{1,64}:)((?:[^\s"'\\]|\\(?!["'\\nrt])){1,256})/g;

/** Matches `curl -u token:`. Some APIs take a token as the user, without a password. */
const tokenAsUser = /(\s(?:-u|--user)[ \t]{1,8}["']?)([\w-]{20,256})(?=:["']?(?:\s|$))/g;

/** Spaces between two words of a command, and a word that is not an option. */
const [gap, word] = ['[ \\t]{1,8}', '[^\\s|;&<>-][^\\s|;&]{0,200}'];

/** The programs that take a password after an option, by that option. */
const programsByOption: Readonly<Record<string, string>> = {
  '-p': 'login|mongo(?:sh|dump|restore|import|export)?|cqlsh|cypher-shell|user(?:add|mod)',
  '-P': 'sqlcmd|bcp|ipmitool|mosquitto_[ps]ub|(?:un)?zip',
  '-a': 'redis-cli|valkey-cli',
  '-w': 'ldap[a-z]{3,12}',
  '-[AXc]': 'snmp(?:walk|get|set|trap|bulk[a-z]{3,4}|getnext|table|status|inform)',
  '-[kK]': 'openssl[ \\t]{1,8}(?:enc|aes[\\w-]{0,12})',
};

/** The texts before a password in other commands. */
const beginnings: readonly string[] = [
  ...Object.entries(programsByOption).map(
    ([option, programs]) => `\\b(?:${programs})\\b[^|;&\\n]{0,200}?[ \\t]${option}${gap}`,
  ),
  `\\bsshpass${gap}-p[ \\t]{0,8}`,
  '\\b(?:mysql(?:admin|dump|sh)?|mariadb|7z[ar]?)\\b[^|;&\\n]{0,200}?[ \\t]-p(?=\\S)',
  // `htpasswd -b file user x`. With -n, there is no file.
  `\\bhtpasswd(?=[^|;&\\n]{0,40}[ \\t]-[a-zA-Z]{0,4}b)(?:${gap}-[a-zA-Z]{1,6}(?:${gap}\\d{1,2}\\b)?){1,6}(?:${gap}${word}){1,2}${gap}(?!>|<(?!redacted)|\\d>)`,
  `\\brabbitmqctl${gap}(?:add_user|change_password|authenticate_user)${gap}${word}${gap}`,
  `\\bmc${gap}(?:alias${gap}set|config${gap}host${gap}add)(?:${gap}${word}){3}${gap}`,
  // `smbclient -U user%x`, `lftp -u user,x`, `openssl -passin pass:x`, `kubeadm join --certificate-key x`
  '[ \\t]-U[ \\t]{0,8}[^\\s%"\']{1,64}%',
  `\\blftp\\b[^|;&\\n]{0,200}?[ \\t]-u${gap}[^\\s,]{1,64},`,
  `[ \\t]-pass(?:in|out)?${gap}pass:`,
  `[ \\t]--certificate-key(?:${gap}|=)`,
  `\\bvault${gap}(?:operator${gap})?unseal${gap}(?![-a-z]{1,24}\\b)`,
  `\\bconsul\\b[^|;&\\n]{0,200}?[ \\t]-encrypt(?:${gap}|=)`,
  `\\bredis-cli\\b[^|;&\\n]{0,200}?[ \\t](?:AUTH|auth)${gap}`,
  `\\bSETUSER\\b[^|;&\\n]{0,200}?[ \\t]>`,
  // `user:x` of etcdctl and HAProxy
  `\\b(?:etcdctl\\b[^|;&\\n]{0,200}?user${gap}add|stats${gap}auth)${gap}[^\\s:]{1,64}:`,
  // The shell of MongoDB, snmpd.conf, Erlang
  `\\.auth\\(["'][^"'\\n]{1,64}["'], ?(?=["'])`,
  `\\br[ow]community6?${gap}`,
  'ERLANG_COOKIE(?:=|: )',
  // SQL, Laravel, Neo4j
  `\\b(?:identified|IDENTIFIED)${gap}(?:(?:with|WITH)${gap}\\S{1,64}${gap})?(?:by|BY)${gap}`,
  '\\bAPP_KEY(?:=|: )base64:',
  '\\bNEO4J_AUTH(?:=|: )\\w{1,64}/',
];

const passwordInCommand = new RegExp(
  `(${beginnings.join('|')})("[^"\\n]{1,256}"|'[^'\\n]{1,256}'|[^\\s"'|;&\\\\]{1,256})`,
  'g',
);

/** Matches `user/x@db` of Oracle, after `sqlplus` or in a JDBC address. */
const oracleLogin =
  /((?:\bsqlplus(?:[ \t]{1,8}-\w{1,8}){0,4}[ \t]{1,8}|\bjdbc:oracle:\w{3,4}:)\w{1,64}\/)([^\s@"']{1,256})/g;

/** Matches `echo user:x | chpasswd`. */
const changedPassword =
  /(\becho[ \t]{1,8}["']?[\w.-]{1,64}:)([^\s"'|]{1,256})(?=["']?[ \t]{0,8}\|[^\n]{0,20}chpasswd)/g;

/**
 * Matches a line of `.pgpass`: `host:port:database:user:x`. Other texts have such colons too, so the port has to be `*`
 * or a usual port of PostgreSQL, the user has to be a name, and the password must not be the end of an IPv6 address.
 */
const pgpassLine =
  /(:(?:\*|[56]43\d):(?:\*|[A-Za-z_][\w-]{0,62}):(?:\*|[A-Za-z_][\w.@-]{0,62}):)(?![\da-f]{1,4}(?![\w@!#$%^&*+]))([^\s"'\\:]{1,256})(?![^\s"'\\])/g;

/** Matches `echo x | docker login --password-stdin`. */
const pipedPassword =
  /(\b(?:echo|printf)[ \t]{1,8}(?:-n[ \t]{1,8})?)("[^"\n]{1,256}"|'[^'\n]{1,256}'|[^\s"'|;&\\]{1,256})(?=[ \t]{0,8}\|[^\n]{0,200}?--password-stdin)/g;

/** Can `redactCommandLines` find something in the text? Tells most texts apart quickly. */
export const hasShortOption = (text: string): boolean =>
  /\s-(?:[a-zA-Z]{0,4}b|[upPaAXUwckK]|encrypt|-user|-proxy-user|-password-stdin|-certificate-key)|\bmc[ \t]|identified|IDENTIFIED|APP_KEY|NEO4J_AUTH|unseal|redis-cli|SETUSER|etcdctl|stats[ \t]|\.auth\(|r[ow]community|ERLANG_COOKIE|rabbitmqctl|sqlplus|jdbc:oracle|chpasswd|:(?:\*|[56]43\d):/.test(
    text,
  );

/** Replaces passwords that well-known programs take as short options. */
export const redactCommandLines = (text: string): string =>
  text
    .replace(userAndPassword, (match, before: string, password: string) =>
      isNoCredential(password) ? match : before + redacted,
    )
    .replace(tokenAsUser, redactPassword)
    .replace(passwordInCommand, redactPassword)
    .replace(oracleLogin, redactPassword)
    .replace(changedPassword, redactPassword)
    .replace(pgpassLine, redactPassword)
    .replace(pipedPassword, redactPassword);

/** Replaces the password in a match. Keeps the text before the password, and its quotes. */
function redactPassword(match: string, before: string, value: string): string {
  const [, quote = '', password = value] = /^(["'])(.*)\1$/.exec(value) ?? [];
  return isNoCredential(password) ? match : before + quote + redacted + quote;
}
