import { Pod, Service } from '../resources/index.ts';
import { matches } from '../resources/matches.ts';
import { isLive, isReady } from './pods.ts';
import type { Reader } from './reader.ts';
import { defaultSettings, type Settings } from './settings.ts';

/** The Pods of cluster DNS. */
export interface ClusterDns {
  readonly includes: (pod: Pod) => boolean;
  /** The Pods that are neither finished nor being deleted. */
  readonly live: () => readonly Pod[];
  /** Those of the `live` Pods that are Ready. */
  readonly ready: () => readonly Pod[];
}

/**
 * Finds the Pods of cluster DNS by the namespace and the labels in the settings. `findClusterDns` also finds DNS that
 * has other names.
 */
export function clusterDns({ dns }: Settings, { list }: Pick<Reader<typeof Pod>, 'list'>): ClusterDns {
  const labels = { matchLabels: dns.labels };
  const live = (): readonly Pod[] => list(Pod, { namespace: dns.namespace, labels }).filter(isLive);
  return {
    includes: ({ metadata }) => metadata.namespace === dns.namespace && matches(labels, metadata.labels),
    live,
    ready: () => live().filter(isReady),
  };
}

type DnsLocation = Settings['dns'];

/**
 * Finds the Pods of cluster DNS. If the configuration names another location than kubeadm does, this location counts.
 * Otherwise, Pods with the labels of kubeadm count. If there are none, the Pods behind the usual address of DNS count.
 */
export const findClusterDns = (
  settings: Settings,
  { derive, list }: Pick<Reader<typeof Pod | typeof Service>, 'derive' | 'list'>,
): ClusterDns => {
  const dns = isConfigured(settings) ? settings.dns : (derive(findDnsLocation) ?? settings.dns);
  return clusterDns({ ...settings, dns }, { list });
};

/** Is this the Service of cluster DNS? Other Services are read only if no Service has the name that kubeadm uses. */
export function isDnsService(
  { metadata: { namespace, name }, spec }: Service,
  settings: Settings,
  { derive }: Pick<Reader<typeof Service>, 'derive'>,
): boolean {
  const hasConfiguredName = namespace === settings.dns.namespace && name === settings.dns.service;
  if (hasConfiguredName) return true;
  if (isConfigured(settings) || !hasDnsPort({ spec })) return false;
  const found = derive(findDnsService);
  return found?.metadata.namespace === namespace && found?.metadata.name === name;
}

const kubeadmLocation = defaultSettings.dns;

/** Does the configuration name another location than that of kubeadm? The configuration then decides. */
const isConfigured = ({ dns }: Settings): boolean =>
  dns.namespace !== kubeadmLocation.namespace ||
  dns.service !== kubeadmLocation.service ||
  !matches({ matchLabels: kubeadmLocation.labels }, dns.labels);

/** A fact for `derive`: the namespace and the labels of the DNS Pods. Undefined: no such Pods were found. */
function findDnsLocation({ list }: Pick<Reader<typeof Pod | typeof Service>, 'list'>): DnsLocation | undefined {
  const { namespace, labels } = kubeadmLocation;
  if (list(Pod, { namespace, labels: { matchLabels: labels } }).length > 0) return kubeadmLocation;
  const { metadata, spec } = serviceAtDnsAddress({ list }) ?? {};
  if (!metadata || !spec?.selector) return undefined;
  return { namespace: metadata.namespace ?? '', service: metadata.name, labels: spec.selector };
}

/** A fact for `derive`: the Service with kubeadm's name, or else the Service at the usual address of DNS. */
const findDnsService = ({ list }: Pick<Reader<typeof Service>, 'list'>): Service | undefined =>
  list(Service, { namespace: kubeadmLocation.namespace }).find(
    ({ metadata }) => metadata.name === kubeadmLocation.service,
  ) ?? serviceAtDnsAddress({ list });

/**
 * The Service at the usual address of cluster DNS. Installers use the tenth address of the Service range for DNS. The
 * Service `kubernetes` has the first address.
 * https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/#addons
 */
function serviceAtDnsAddress({ list }: Pick<Reader<typeof Service>, 'list'>): Service | undefined {
  const kubernetes = list(Service, { namespace: 'default' }).find(({ metadata }) => metadata.name === 'kubernetes');
  // `10.96.0.1` gives `10.96.0.10`, and `fd00::1` gives `fd00::a`.
  const range = /^(.*[.:])1$/.exec(kubernetes?.spec?.clusterIP ?? '')?.[1];
  const tenth = range && `${range}${range.includes(':') ? 'a' : '10'}`;
  return list(Service).find(service => service.spec?.clusterIP === tenth && hasDnsPort(service));
}

const hasDnsPort = ({ spec }: Pick<Service, 'spec'>): boolean =>
  (spec?.ports ?? []).some(({ port, protocol }) => port === 53 && protocol === 'UDP');
