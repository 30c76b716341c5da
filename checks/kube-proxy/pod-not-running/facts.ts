import { ConfigMap, DaemonSet, type Node, Pod, type Service } from 'kubefault/resources';
import {
  allowsNode,
  defineResource,
  distributionOf,
  findClusterDns,
  flagValue,
  isLive,
  isVirtualNode,
  type KubeObject,
  type Reader,
  type Settings,
} from 'kubefault/sdk';

/**
 * Does a Ready Pod of cluster DNS prove that Services work? CoreDNS is Ready only after it has read the cluster's
 * Services. CoreDNS reads them from the API server, through a ClusterIP.
 */
export const dnsUsesServices = (
  settings: Settings,
  reader: Pick<Reader<typeof Pod | typeof Service>, 'derive' | 'list'>,
): boolean =>
  findClusterDns(settings, reader)
    .ready()
    .some(({ spec }) => !spec?.hostNetwork && spec?.containers?.some(({ readinessProbe }) => readinessProbe));

export type FelixConfiguration = KubeObject<
  'FelixConfiguration',
  { readonly spec?: { readonly bpfEnabled?: boolean } }
>;

/** The configuration of Calico's agent. https://docs.tigera.io/calico/latest/reference/resources/felixconfig */
export const FelixConfiguration = defineResource<FelixConfiguration>()({
  id: 'crd.projectcalico.org/v1/FelixConfiguration',
  plural: 'felixconfigurations',
  namespaced: false,
  custom: true,
});

/** Does the nodeSelector or the affinity of a DaemonSet exclude this Node? Waiting does not change this. */
export const isLeftOut = (node: Node, { metadata, spec }: DaemonSet): boolean => {
  const pod: Pod = {
    kind: 'Pod',
    apiVersion: 'v1',
    metadata,
    ...(spec?.template?.spec && { spec: spec.template.spec }),
  };
  return !allowsNode(pod, node);
};

/** Why a Node needs no kube-proxy Pod. Undefined: the Node needs such a Pod. */
export function needsNoPod(node: Node): string | undefined {
  const { labels = {} } = node.metadata;
  const { operatingSystem } = node.status?.nodeInfo ?? {};
  if ((operatingSystem ?? labels['kubernetes.io/os'] ?? 'linux') !== 'linux') return 'is not a Linux Node';
  if (isVirtualNode(node)) return 'is a virtual Node';
  return distributionOf(node).embedsKubeProxy ? 'runs kube-proxy within its agent' : undefined;
}

/** The live Pods of kube-proxy, from a DaemonSet or static. If `node` is set, only the Pods on that Node. */
export const proxies = ({ list }: Pick<Reader<typeof Pod>, 'list'>, node?: string): readonly Pod[] =>
  list(Pod, { namespace: 'kube-system', node }).filter(pod => isLive(pod) && isProxy(pod));

/** kubeadm sets the label `k8s-app`. Installers with static Pods set the label `component`, or no label. */
function isProxy({ metadata: { name, labels = {}, annotations } }: Pod): boolean {
  if (labels['k8s-app'] === 'kube-proxy' || labels['component'] === 'kube-proxy') return true;
  return name.startsWith('kube-proxy-') && annotations?.['kubernetes.io/config.mirror'] !== undefined;
}

/** If one of these DaemonSets exists in any namespace, the DaemonSet replaces kube-proxy. */
const replacements: Readonly<Record<string, string>> = {
  'ovnkube-node': 'OVN-Kubernetes',
  sdn: 'OpenShift SDN',
  anetd: 'GKE Dataplane V2',
};

/**
 * Finds the kube-proxy replacement. Undefined: no known replacement runs.
 * https://docs.cilium.io/en/stable/network/kubernetes/kubeproxy-free/
 */
export function replacementIn({
  get,
  list,
}: Pick<Reader<typeof ConfigMap | typeof DaemonSet | typeof FelixConfiguration>, 'get' | 'list'>): string | undefined {
  const daemons = list(DaemonSet);
  const found = daemons.flatMap(({ metadata }) =>
    Object.hasOwn(replacements, metadata.name) ? replacements[metadata.name] : [],
  );
  if (found[0]) return found[0];
  const routers = daemons.filter(({ metadata }) => metadata.name === 'kube-router');
  const containers = routers.flatMap(({ spec }) => spec?.template?.spec?.containers ?? []);
  // kube-router replaces kube-proxy by default.
  if (containers.length > 0 && containers.every(container => flagValue(container, 'run-service-proxy') !== 'false'))
    return 'kube-router';
  const cilium = get(ConfigMap, { namespace: 'kube-system', name: 'cilium-config' })?.data ?? {};
  if (Object.hasOwn(cilium, 'kube-proxy-replacement'))
    if (['true', 'strict'].includes(String(cilium['kube-proxy-replacement']))) return 'Cilium';
  // The configuration of Calico is read only if Calico runs.
  if (!daemons.some(({ metadata }) => metadata.name === 'calico-node')) return undefined;
  return list(FelixConfiguration).some(({ spec }) => spec?.bpfEnabled === true) ? 'Calico with eBPF' : undefined;
}
