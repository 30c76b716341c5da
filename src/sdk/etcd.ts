import type { EtcdKey } from '../documents/etcd-status.ts';
import { type ConfigMap, Pod } from '../resources/index.ts';
import { componentOf, flagsOf } from './control-plane.ts';
import { kubeadmConfig } from './kubeadm.ts';
import { canonicalHost, isIpAddress, isLoopback, member } from './parsing.ts';
import { isLive, isReady } from './pods.ts';
import type { Reader } from './reader.ts';

/**
 * The key of the documents of etcd. Each static Pod of etcd can answer for all members. `unknown`: no such Pod is Ready,
 * or its command line is unknown. Undefined: no Pod of etcd has flags that name its certificates. A managed control
 * plane has no Pod, RKE2 uses a configuration file, and kOps starts etcd through another program.
 */
export function etcdKey({ list }: Pick<Reader<typeof Pod>, 'list'>): EtcdKey | 'unknown' | undefined {
  const members = list(Pod, { namespace: 'kube-system' }).filter(pod => isLive(pod) && componentOf(pod) === 'etcd');
  const key = members.filter(isReady).map(keyOf).find(Boolean);
  return key ?? (members.some(pod => keyOf(pod) || !flagsOf(pod)) ? 'unknown' : undefined);
}

function keyOf(pod: Pod): EtcdKey | undefined {
  const flags = flagsOf(pod);
  if (!flags || flags.has('config-file')) return undefined;
  // No certificate is valid for 0.0.0.0.
  const endpoint = clientUrlsOf(pod).find(url => !isAny(parseEtcdUrl(url)?.host ?? ''));
  const [ca, certificate, key] = ['trusted-ca-file', 'cert-file', 'key-file'].map(name => flags.get(name));
  return endpoint && ca && certificate && key ? { pod: pod.metadata.name, endpoint, ca, certificate, key } : undefined;
}

/**
 * The client URLs of an etcd that runs outside of the cluster, as kubeadm keeps them. Empty: the static Pods of the
 * cluster run etcd, or kubeadm did not make the cluster.
 * https://kubernetes.io/docs/reference/config-api/kubeadm-config.v1beta4/#kubeadm-k8s-io-v1beta4-ExternalEtcd
 */
export function externalEtcd(reader: Pick<Reader<typeof ConfigMap>, 'get'>): readonly string[] {
  const endpoints = member(kubeadmConfig(reader), 'etcd', 'external', 'endpoints');
  return Array.isArray(endpoints) ? endpoints.map(String) : [];
}

/** The URLs in a flag of etcd. A URL with a shell variable is left out, because its value is unknown. */
export const urlsIn = (value = ''): readonly string[] =>
  value.split(',').filter(url => url !== '' && !url.includes('$'));

/** The host and the port of a URL of etcd. Undefined: the text has another form. */
export function parseEtcdUrl(url: string): { readonly host: string; readonly port: string } | undefined {
  const [, bracketed, plain, port] = /^https?:\/\/(?:\[([^\]]+)\]|([^:/]+)):(\d+)$/.exec(url) ?? [];
  return port === undefined ? undefined : { host: canonicalHost(bracketed ?? plain ?? ''), port };
}

const isAny = (host: string): boolean => host === '0.0.0.0' || host === '::';

/** Would etcd listen at the same address for both URLs? */
export const overlap = (a: string, b: string): boolean => {
  const [one, other] = [parseEtcdUrl(a), parseEtcdUrl(b)];
  if (!one || !other || one.port !== other.port) return false;
  return one.host === other.host || isAny(one.host) || isAny(other.host);
};

/** Can a client that uses `url` reach one of the listeners? A host name may lead anywhere. */
export const isServed = (url: string, listeners: readonly string[]): boolean => {
  const { host = '', port } = parseEtcdUrl(url) ?? {};
  if (isAny(host)) return false;
  return listeners.some(at => (isIpAddress(host) ? overlap(at, url) : parseEtcdUrl(at)?.port === port));
};

/** The URLs at which the member in a static Pod serves clients. */
export const clientUrlsOf = (member: Pod): readonly string[] =>
  ['listen-client-urls', 'advertise-client-urls'].flatMap(flag => urlsIn(flagsOf(member)?.get(flag)));

/** Does a URL of etcd have a loopback address? */
export const isLoopbackUrl = (url: string): boolean => isLoopback(parseEtcdUrl(url)?.host ?? '');

const schemeOf = (url: string): string => url.replace(/:.*$/s, '');

/** Can an API server on `node` reach one of the members with this URL of its `--etcd-servers`? */
export function leadsToMember(
  url: string,
  node: string,
  members: readonly { readonly node: string | undefined; readonly urls: readonly string[] }[],
): boolean {
  const reachable = members.filter(member => !isLoopbackUrl(url) || member.node === node);
  return isServed(
    url,
    reachable.flatMap(({ urls }) => urls).filter(other => schemeOf(other) === schemeOf(url)),
  );
}
