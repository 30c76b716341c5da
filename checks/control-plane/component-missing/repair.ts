import type { Node, Pod } from 'kubefault/resources';
import { command, inOrder, kubeadmPhase, onNode, type Reader, type Repair, showKubeletJournal } from 'kubefault/sdk';

/** A new manifest of etcd would found a second cluster if the data of the member is gone. */
const phases: Readonly<Record<string, string>> = {
  'kube-scheduler': 'control-plane scheduler',
  'kube-controller-manager': 'control-plane controller-manager',
};

/** Lets kubeadm write the manifest of a component again. */
export function writeManifest(node: Node, component: string, reader: Pick<Reader<typeof Pod>, 'list'>): Repair {
  const { name } = node.metadata;
  const phase = phases[component];
  const write = phase && kubeadmPhase(reader, phase, { node: name });
  if (!write) return { look: showKubeletJournal(node) };
  return {
    fix: inOrder(onNode(name, command`cp -r --backup=numbered /etc/kubernetes/manifests /root/`), write),
    warning:
      'The new manifest has only the settings of ConfigMap kubeadm-config. If you still have the old manifest, restore that file instead.',
  };
}
