import { ConfigMap, type Pod } from 'kubefault/resources';
import {
  command,
  formatVersion,
  inOrder,
  kubeadmPhase,
  member,
  onNode,
  parseYaml,
  type Reader,
  type Repair,
  type Version,
} from 'kubefault/sdk';

/** Lets kubeadm write the manifest again, if the stored configuration has the version of the API server on this Node. */
export function repairOf(
  component: string,
  node: string,
  server: Version,
  { get, list }: Pick<Reader<typeof ConfigMap | typeof Pod>, 'get' | 'list'>,
): Repair | undefined {
  const write = kubeadmPhase({ list }, `control-plane ${component.replace('kube-', '')}`, { node });
  if (!write || !['kube-scheduler', 'kube-controller-manager'].includes(component)) return undefined;
  const parsed = parseYaml(
    get(ConfigMap, { namespace: 'kube-system', name: 'kubeadm-config' })?.data?.['ClusterConfiguration'] ?? '',
  );
  if (!('value' in parsed) || member(parsed.value, 'kubernetesVersion') !== formatVersion(server)) return undefined;
  const copy = command`cp --backup=numbered /etc/kubernetes/manifests/${component}.yaml /root/`;
  const warning = `Restarts ${component} with the flags of ConfigMap kubeadm-config. Manual changes of its manifest stay only in the copy.`;
  return { fix: inOrder(onNode(node, copy), write), warning };
}
