import { BlockList, isIP } from 'node:net';

/**
 * Finds the proxy for a server in the environment variables HTTPS_PROXY and HTTP_PROXY. Undefined: no proxy is used,
 * for example because NO_PROXY names the server. These are the rules of kubectl:
 * https://pkg.go.dev/golang.org/x/net/http/httpproxy#Config
 */
export function proxyOfEnvironment(
  server: string,
  environment: Readonly<Record<string, string | undefined>> = process.env,
): string | undefined {
  /** Like kubectl, accepts HTTPS_PROXY and https_proxy. */
  const variable = (name: string): string => environment[name] || environment[name.toLowerCase()] || '';
  const { protocol, hostname, port } = new URL(server);
  const isSecure = protocol === 'https:';
  const proxy = variable(isSecure ? 'HTTPS_PROXY' : 'HTTP_PROXY');
  const target = { host: hostname.replace(/^\[|\]$/g, ''), port: port || (isSecure ? '443' : '80') };
  const excluded = ['127.0.0.0/8', '::1', ...variable('NO_PROXY').split(',')];
  if (!proxy || target.host === 'localhost') return undefined;
  if (excluded.some(entry => excludes(entry.trim().toLowerCase(), target))) return undefined;
  const address = /^[a-z][a-z\d+.-]*:\/\/./i.test(proxy) ? proxy : `http://${proxy}`;
  // Like kubectl, ignores an invalid URL. The proxy resolves the name of the server for socks5 and for socks5h.
  return URL.canParse(address) ? address.replace(/^socks5h:/i, 'socks5:') : undefined;
}

/** The server that a client wants to reach. */
interface Target {
  readonly host: string;
  readonly port: string;
}

/**
 * Does an entry of NO_PROXY match the server? Entries are addresses, networks and domains, with or without a port. The
 * domain `corp.example` includes its subdomains. `.corp.example` means only the subdomains. `*` matches every server.
 */
function excludes(entry: string, { host, port }: Target): boolean {
  if (entry === '*') return true;
  // An IPv6 address has colons, but no port.
  const withPort = isIP(entry) ? null : /^\[?([^\]]*?)\]?:(\d*)$/.exec(entry);
  const [, name = entry, portOfEntry = ''] = withPort ?? [];
  if (name === '' || (portOfEntry !== '' && portOfEntry !== port)) return false;
  const isAddressOrNetwork = isIP(name.replace(/\/.*/, '')) !== 0;
  if (isIP(host) || isAddressOrNetwork) return isWithin(host, name);
  const domain = name.replace(/^\*?\./, '.');
  return domain.startsWith('.') ? host.endsWith(domain) : host === domain || host.endsWith(`.${domain}`);
}

/** Is the host an address in this network, such as `10.0.0.0/8`? A single address is a network too. */
function isWithin(host: string, network: string): boolean {
  const [address = '', prefix] = network.split('/');
  // The family is 4 for IPv4, 6 for IPv6, and 0 for a text that is not an address.
  const family = isIP(address);
  const familyOfHost = isIP(host);
  const longestPrefix = family === 4 ? 32 : 128;
  const prefixLength = Number(prefix ?? longestPrefix);
  const isNetwork = family !== 0 && /^\d+$/.test(prefix ?? '0') && prefixLength <= longestPrefix;
  // An IPv6 address can stand for an IPv4 address (`::ffff:10.0.0.7`), but not the other way round.
  if (!isNetwork || familyOfHost < family) return false;
  const list = new BlockList();
  list.addSubnet(address, prefixLength, family === 4 ? 'ipv4' : 'ipv6');
  return list.check(host, familyOfHost === 4 ? 'ipv4' : 'ipv6');
}
