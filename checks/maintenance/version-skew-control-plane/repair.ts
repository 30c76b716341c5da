import type { ConfigMap, Pod } from 'kubefault/resources';
import {
  command,
  formatVersion,
  inOrder,
  kubeadmConfig,
  kubeadmPhase,
  member,
  onNode,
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
  if (member(kubeadmConfig({ get }), 'kubernetesVersion') !== formatVersion(server)) return undefined;
  const copy = command`cp --backup=numbered /etc/kubernetes/manifests/${component}.yaml /root/`;
  const warning = `Restarts ${component} with the flags of ConfigMap kubeadm-config. Manual changes of its manifest stay only in the copy.`;
  return { fix: inOrder(onNode(node, copy), write), warning };
}
