import { Namespace, Node, Service } from 'kubefault/resources';
import {
  complaintsIn,
  ifSeen,
  type PodSpec,
  type Reader,
  type Ref,
  type SearchedLog,
  unresolvedHost,
} from 'kubefault/sdk';

interface ServiceMeant {
  readonly name: string;
  /** Namespaces that may contain the Service, the most likely namespace first. */
  readonly namespaces: readonly string[];
}

/** The Pod or workload that resolves a hostname. */
interface Resolver {
  /** If a hostname equals this name, the Pod means itself. */
  readonly name: string;
  readonly namespace: string;
  readonly spec: PodSpec;
  readonly clusterDomain: string;
}

/** https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-s-dns-policy */
export const usesClusterDns = ({ dnsPolicy = 'ClusterFirst', hostNetwork }: PodSpec): boolean =>
  dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && !hostNetwork);

/**
 * Finds the Service that a hostname refers to. Undefined if the name may mean something else. Examples: IP addresses,
 * hosts of other domains, aliases, Nodes, and Pods behind a headless Service.
 * https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#namespaces-of-services
 */
function serviceMeant(
  written: string,
  { name: self, namespace, spec, clusterDomain }: Resolver,
  { get }: Pick<Reader<typeof Service | typeof Namespace | typeof Node>, 'get'>,
): ServiceMeant | undefined {
  const host = written.toLowerCase().replace(/\.$/, '');
  if (resolvesLocally(host, self, spec)) return undefined;
  const short = host.endsWith(`.svc.${clusterDomain}`) ? host.slice(0, -clusterDomain.length - 1) : host;
  const labels = short.split('.');
  if (labels.length > 1 && labels.at(-1) === 'svc') {
    const [name, parent] = labels.slice(-3, -1);
    return name && parent && labels.length <= 4 ? { name, namespaces: [parent] } : undefined;
  }
  const searches = (spec.dnsConfig?.searches ?? []).map(domain => domain.replace(/\.$/, ''));
  const namespaces = [...new Set([namespace, ...searches.flatMap(domain => namespaceOf(domain, clusterDomain) ?? [])])];
  // A search domain outside the cluster may resolve any short name.
  if (searches.some(domain => !`.${domain}`.endsWith(`.${clusterDomain}`))) return undefined;
  const [name = '', parent, ...more] = labels;
  // A team that may not list Nodes still learns of a missing Service, unless the name is that of the Node of the Pod.
  const findNode = (): Node | undefined => get(Node, { name });
  const isNode = (): boolean => (name === spec.nodeName ? findNode() : ifSeen(findNode)) !== undefined;
  if (parent === undefined) return isNode() ? undefined : { name, namespaces };
  const isNamespace = more.length === 0 && get(Namespace, { name: parent }) !== undefined;
  return isNamespace && !get(Service, { namespace, name: parent }) ? { name, namespaces: [parent] } : undefined;
}

/** Reads the namespace from a search domain: `data` from `data.svc.cluster.local`. */
function namespaceOf(domain: string, clusterDomain: string): string | undefined {
  const [namespace, svc, ...rest] = domain.split('.');
  return svc === 'svc' && rest.join('.') === clusterDomain ? namespace : undefined;
}

/** Can only a nameserver outside the cluster resolve this host? An ExternalName Service counts too. */
export function isExternal(
  written: string,
  resolver: Resolver,
  { get }: Pick<Reader<typeof Service | typeof Namespace | typeof Node>, 'get'>,
): boolean {
  const { name: self, namespace, spec, clusterDomain } = resolver;
  const meant = serviceMeant(written, resolver, { get });
  if (meant?.namespaces.some(at => get(Service, { namespace: at, name: meant.name })?.spec?.type === 'ExternalName'))
    return true;
  const host = written.toLowerCase().replace(/\.$/, '');
  const labels = host.split('.');
  const [, parent = '', ...more] = labels;
  const isOfCluster = host.endsWith(`.${clusterDomain}`) || labels.at(-1) === 'svc';
  if (parent === '' || isOfCluster || resolvesLocally(host, self, spec) || get(Node, { name: host })) return false;
  // `db-0.db` is a Pod behind a headless Service, and `db.data` a Service of another namespace.
  return more.length > 0 || !(get(Namespace, { name: parent }) || get(Service, { namespace, name: parent }));
}

/** Can a Pod resolve the host without a nameserver? */
function resolvesLocally(host: string, self: string, spec: PodSpec): boolean {
  const aliases = (spec.hostAliases ?? []).flatMap(({ hostnames = [] }) => hostnames);
  return ['localhost', self, spec.hostname].includes(host) || aliases.includes(host) || /^[\d.]+$/.test(host);
}

/** A Service that a hostname refers to, and that does not exist. */
interface MissingService {
  readonly service: Ref;
  /** `; that name exists in namespace data`, or empty. Often the Service exists, but in another namespace. */
  readonly elsewhere: string;
}

/** The missing Service that a hostname refers to. Undefined if the Service exists, or if the name is unclear. */
export function missingService(
  host: string,
  resolver: Resolver,
  { get, list }: Pick<Reader<typeof Service | typeof Namespace | typeof Node>, 'get' | 'list'>,
): MissingService | undefined {
  const meant = serviceMeant(host, resolver, { get });
  if (!meant || meant.namespaces.some(namespace => get(Service, { namespace, name: meant.name }))) return undefined;
  const others = (ifSeen(() => list(Service)) ?? []).flatMap(({ metadata }) =>
    metadata.name === meant.name ? (metadata.namespace ?? []) : [],
  );
  return {
    service: { kind: 'Service', namespace: meant.namespaces[0], name: meant.name },
    elsewhere: others.length > 0 ? `; that name exists in namespace ${others.slice(0, 5).join(', ')}` : '',
  };
}

/** The hosts that a program could not resolve, latest first, each with the line that names the host. */
export const unresolvedIn = (
  log: SearchedLog,
  older: (timestamp: string, than: number) => boolean,
): readonly { readonly host: string; readonly line: string }[] =>
  complaintsIn(log, text => unresolvedHost(text) !== undefined, { fewest: 2, older })
    .toReversed()
    .map(({ text }) => ({ host: unresolvedHost(text) ?? '', line: text }));
