import type { EtcdKey } from '../documents/etcd-status.ts';
import { ConfigMap, Pod } from '../resources/index.ts';
import { componentOf, flagsOf } from './control-plane.ts';
import { isIpAddress, member, parseYaml } from './parsing.ts';
import { isLive, isReady } from './pods.ts';
import type { Reader } from './reader.ts';

/**
 * The key of the documents of etcd. Each static Pod of etcd can answer for all members. `unknown`: no Pod of etcd is
 * Ready, or its flags name no certificate. Undefined: there is no Pod of etcd, as on a managed control plane.
 */
export function etcdKey({ list }: Pick<Reader<typeof Pod>, 'list'>): EtcdKey | 'unknown' | undefined {
  const members = list(Pod, { namespace: 'kube-system' }).filter(pod => isLive(pod) && componentOf(pod) === 'etcd');
  for (const pod of members) {
    if (!isReady(pod)) continue;
    const flags = flagsOf(pod);
    const [endpoint] = flags?.get('listen-client-urls')?.split(',') ?? [];
    const [ca, certificate, key] = ['trusted-ca-file', 'cert-file', 'key-file'].map(name => flags?.get(name));
    if (endpoint && ca && certificate && key) return { pod: pod.metadata.name, endpoint, ca, certificate, key };
  }
  return members.length > 0 ? 'unknown' : undefined;
}

/**
 * The client URLs of an etcd that runs outside of the cluster, as kubeadm keeps them. Empty: the static Pods of the
 * cluster run etcd, or kubeadm did not make the cluster.
 * https://kubernetes.io/docs/reference/config-api/kubeadm-config.v1beta4/#kubeadm-k8s-io-v1beta4-ExternalEtcd
 */
export function externalEtcd({ get }: Pick<Reader<typeof ConfigMap>, 'get'>): readonly string[] {
  const configMap = get(ConfigMap, { namespace: 'kube-system', name: 'kubeadm-config' });
  const parsed = parseYaml(configMap?.data?.['ClusterConfiguration'] ?? '');
  const endpoints = 'value' in parsed ? member(parsed.value, 'etcd', 'external', 'endpoints') : [];
  return Array.isArray(endpoints) ? endpoints.map(String) : [];
}

/** The URLs in a flag of etcd. A URL with a shell variable is left out, because its value is unknown. */
export const urlsIn = (value = ''): readonly string[] =>
  value.split(',').filter(url => url !== '' && !url.includes('$'));

/** The host and the port of a URL of etcd. Undefined: the text has another form. */
export function parseEtcdUrl(url: string): { readonly host: string; readonly port: string } | undefined {
  const [, bracketed, plain, port] = /^https?:\/\/(?:\[([^\]]+)\]|([^:/]+)):(\d+)$/.exec(url) ?? [];
  return port === undefined ? undefined : { host: bracketed ?? plain ?? '', port };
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
