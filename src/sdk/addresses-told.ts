import type { Container } from './pods.ts';
import { addressesInEnvironment } from './references.ts';
import { perPart } from './text.ts';

/** URL schemes that are followed by a host. Other schemes are not: `s3://bucket`, `docker://image`. */
const schemes =
  'https?|wss?|tcp|udp|grpcs?|postgres(?:ql)?|mysql|mariadb|mongodb|rediss?|amqps?|nats|kafka|ldaps?|smtps?|mqtts?|memcached';

const label = '[a-z0-9](?:[-a-z0-9]*[a-z0-9])?';
const host = `${label}(?:\\.${label})*\\.?`;
const port = '(?::\\d{1,5})?';
const url = new RegExp(`\\b(?:${schemes})://(?:[^\\s/@'"]*@)?(${host}${port})(?=[:/?#\\s'"\`,;)]|$)`, 'gi');
/** Hosts such as `redis.data.svc`. Only Services and their Pods have such names, so no scheme or flag is required. */
const full = new RegExp(
  `(?:^|[=\\s/@'"\`,(])(${label}(?:\\.${label})+\\.svc(?:\\.${host})?${port})(?=[:/?#\\s'"\`,;)]|$)`,
  'gi',
);
/** Flags such as `--redis-addr=redis:6379`. A value without a port may be a listen address or another kind of name. */
const flag = new RegExp(
  `^--?[\\w.-]*(?:host|addr|address|url|uri|endpoint|server|broker|upstream)s?=(${host}:\\d{2,5})$`,
  'i',
);

/** Every match of the three patterns contains this text. Few arguments do, so most arguments are skipped early. */
const sign = /:\/\/|\.svc|:\d{2,5}$/i;

/**
 * The addresses that a container is told to reach by its command, its arguments and its variables: `db:5432`, or `db`
 * without a port. Names with variables do not count.
 */
export function configuredAddresses(container: Container): readonly string[] {
  const { command = [], args = [] } = container;
  const inVariables = addressesInEnvironment(container);
  const inArguments = addressesIn(args.length === 0 ? command : command.length === 0 ? args : [...command, ...args]);
  return inVariables.length === 0 ? inArguments : [...new Set([...inArguments, ...inVariables])];
}

const addressesIn = perPart((words: readonly string[]): readonly string[] => {
  if (!words.some(word => sign.test(word))) return [];
  const joined = words.map((word, i) => (/^--?[\w.-]+$/.test(word) ? `${word}=${words[i + 1] ?? ''}` : word));
  const found = words.flatMap(word => [...word.matchAll(url), ...word.matchAll(full)].map(match => match[1] ?? ''));
  const flags = joined.flatMap(word => flag.exec(word)?.[1] ?? []);
  return [...new Set([...found, ...flags])];
});

/** @deprecated Use `configuredAddresses`. */
export const addressesTold = configuredAddresses;
