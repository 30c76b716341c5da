import { BlockList, isIP } from 'node:net';
import { LineCounter, parseAllDocuments } from 'yaml';
import { parseCertificates, timestampOf } from '../resources/pem-certificates.ts';
import { latest } from './time.ts';

/**
 * The result of `parseYaml`. `error` names the kind of mistake and quotes nothing, because the text may contain
 * credentials. `refused` says why this parser does not read the text, which may be valid YAML.
 */
export type ParsedYaml =
  | { readonly value: unknown }
  | { readonly error: string; readonly line: number }
  | { readonly refused: string };

/**
 * Parses the first document of a text as Kubernetes components do. If a key is repeated, its last value counts. Never
 * throws. Aliases are refused, because a few aliases can expand to gigabytes.
 */
export function parseYaml(text: string): ParsedYaml {
  const lines = new LineCounter();
  try {
    const documents = parseAllDocuments(text, {
      schema: 'core',
      uniqueKeys: false,
      prettyErrors: false,
      logLevel: 'silent',
      lineCounter: lines,
    });
    const [document] = 'empty' in documents ? [] : documents;
    const error = document?.errors[0];
    if (error?.code === 'RESOURCE_EXHAUSTION') return { refused: 'is nested too deeply' };
    if (error) return { error: error.code.toLowerCase().replaceAll('_', ' '), line: lines.linePos(error.pos[0]).line };
    return { value: document?.toJS({ maxAliasCount: 0 }) ?? null };
  } catch (error) {
    // A RangeError means that the parser ran out of stack. Every other error is about an alias.
    return { refused: error instanceof RangeError ? 'is nested too deeply' : 'has aliases, which are not followed' };
  }
}

/**
 * Reads a nested field of parsed YAML or JSON: `member(config, 'clientConnection', 'kubeconfig')`. Undefined: the
 * field does not exist.
 */
export function member(value: unknown, ...path: readonly string[]): unknown {
  let found = value;
  for (const name of path) {
    if (typeof found !== 'object' || found === null || !Object.hasOwn(found, name)) return undefined;
    found = (found as Readonly<Record<string, unknown>>)[name];
  }
  return found;
}

/**
 * Converts a value of parsed YAML or JSON to text. A string stays as it is, an unset value becomes `''`, and any other
 * value becomes JSON.
 */
export function asText(value: unknown): string {
  if (typeof value === 'string') return value;
  return value === undefined || value === null ? '' : JSON.stringify(value);
}

/**
 * Does Kubernetes accept this text as an IP address? Kubernetes allows leading zeros (`010.0.0.1`), unlike Go's own
 * parser. Both refuse IPv6 zones.
 * https://pkg.go.dev/k8s.io/utils/net#ParseIPSloppy
 */
export const isIpAddress = (text: string): boolean => !text.includes('%') && isIP(withoutLeadingZeros(text)) !== 0;

/** Removes leading zeros from the numbers of an IPv4 address: `10.0.0.1` for `010.0.0.01`. */
const withoutLeadingZeros = (text: string): string => (/^[\d.]+$/.test(text) ? text.replace(/\b0+(?=\d)/g, '') : text);

/**
 * Converts a host to its standard spelling, so that hosts can be compared: `2001:db8::2` for `[2001:DB8:0::2]`. A host
 * name becomes lower case.
 */
export function canonicalHost(host: string): string {
  const bare = host.replace(/^\[(.*)\]$/, '$1');
  const isIpv6 = bare.includes(':') && isIpAddress(bare);
  return isIpv6 ? new URL(`http://[${bare}]`).hostname.slice(1, -1) : withoutLeadingZeros(bare).toLowerCase();
}

/** Joins a host in its standard spelling with a port: `10.0.0.1:6443`, `[2001:db8::2]:6443`. */
export const hostWithPort = (host: string, port: string | number): string =>
  host.includes(':') ? `[${canonicalHost(host)}]:${port}` : `${canonicalHost(host)}:${port}`;

/** Does the host stand for the machine itself? */
export const isLoopback = (host: string): boolean => /^(127\.[\d.]+|::1|localhost)$/.test(canonicalHost(host));

/** Is the text a range of addresses, such as `10.244.0.0/16` or `fd00::/48`? Host bits may be set. */
export function isCidr(text: string): boolean {
  const [, address = '', bits = ''] = /^([^/]+)\/(\d{1,3})$/.exec(text) ?? [];
  return isIpAddress(address) && Number(bits) <= (address.includes(':') ? 128 : 32);
}

/**
 * Is the address in the range? Undefined: the address and the range belong to different families, or one of them is
 * invalid.
 */
export function isInCidr(address: string, cidr: string): boolean | undefined {
  const range = rangeOf(cidr);
  if (!range || !isIpAddress(address) || address.includes(':') !== cidr.includes(':')) return undefined;
  return range(address);
}

type Range = (address: string) => boolean;

/** The last range that `isInCidr` used. Checks ask for many addresses whether they are in one range. */
let lastRange: { readonly cidr: string; readonly range: Range | undefined } = { cidr: '', range: undefined };

/** Undefined: the text is not a range of addresses. */
function rangeOf(cidr: string): Range | undefined {
  if (lastRange.cidr !== cidr) lastRange = { cidr, range: isCidr(cidr) ? createRange(cidr) : undefined };
  return lastRange.range;
}

function createRange(cidr: string): Range {
  const [network = '', bits = ''] = cidr.split('/');
  if (network.includes(':')) {
    const list = new BlockList();
    list.addSubnet(network, Number(bits), 'ipv6');
    return address => list.check(address, 'ipv6');
  }
  // Ten times faster than a BlockList.
  const size = 2 ** (32 - Number(bits));
  const start = Math.floor(numberOf(network) / size);
  return address => Math.floor(numberOf(address) / size) === start;
}

/** An IPv4 address as a number. */
function numberOf(address: string): number {
  let number = 0;
  for (const part of address.split('.')) number = number * 256 + Number(part);
  return number;
}

/** Is the text an IP address with a port, such as `0.0.0.0:10256` or `[::]:10256`? A host name is not accepted. */
export function isAddressWithPort(text: string): boolean {
  // An IPv6 address is in brackets, because it contains colons itself.
  const [, v6, v4, port = ''] = /^(?:\[([^\]]+)\]|([^:]+)):(\d{1,5})$/.exec(text) ?? [];
  const isPort = Number(port) >= 1 && Number(port) <= 65_535;
  return isPort && isIpAddress(v6 ?? v4 ?? '') && (v6 === undefined || v6.includes(':'));
}

/** The parts of a certificate that a client checks before it trusts the certificate. Times are RFC 3339. */
export interface Certificate {
  readonly subject: string;
  readonly notAfter: string;
}

/**
 * Reads the PEM certificates in a base64 field of the API, such as `caBundle`. Like Go, this function skips other
 * blocks and invalid certificates. Never throws.
 * https://pkg.go.dev/crypto/x509#CertPool.AppendCertsFromPEM
 */
export function certificatesIn(base64: string): readonly Certificate[] {
  const { certificates } = parseCertificates(Buffer.from(base64, 'base64').toString('latin1'));
  return certificates
    .filter(({ validTo }) => !Number.isNaN(Date.parse(validTo)))
    .map(({ subject = '', validTo }) => ({ subject: subject.replaceAll('\n', ', '), notAfter: timestampOf(validTo) }));
}

/** The cluster and the user of the current context of a parsed kubeconfig. */
export function currentContext(kubeconfig: unknown): { readonly cluster: unknown; readonly user: unknown } {
  /** In a kubeconfig, `clusters` is a list of entries such as `{ name: lab, cluster: { server: ... } }`. */
  const contentOf = (kind: 'context' | 'cluster' | 'user', name: unknown): unknown => {
    const entries = member(kubeconfig, `${kind}s`);
    if (!Array.isArray(entries) || typeof name !== 'string') return undefined;
    return member(
      entries.find(entry => member(entry, 'name') === name),
      kind,
    );
  };
  const context = contentOf('context', member(kubeconfig, 'current-context'));
  return {
    cluster: contentOf('cluster', member(context, 'cluster')),
    user: contentOf('user', member(context, 'user')),
  };
}

/**
 * Why a client cannot verify any server with this caBundle. Undefined: the caBundle has a valid certificate. An expired
 * certificate of an authority verifies no server, even if the certificate of the server is valid.
 * https://pkg.go.dev/crypto/x509#Certificate.Verify
 */
export function problemOfCaBundle(
  caBundle: string,
  isPast: (time: string) => boolean,
): { readonly problem: string; readonly since: string | undefined } | undefined {
  const certificates = certificatesIn(caBundle);
  if (certificates.length === 0) return { problem: 'its caBundle contains no certificate', since: undefined };
  if (!certificates.every(({ notAfter }) => isPast(notAfter))) return undefined;
  const since = latest(certificates.map(({ notAfter }) => notAfter)) ?? '';
  return { problem: `the certificates in its caBundle expired at ${since}`, since };
}
