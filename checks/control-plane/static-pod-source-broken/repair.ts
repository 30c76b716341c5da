import type { NodeSettings } from 'kubefault/documents';
import type { Node } from 'kubefault/resources';
import { command, misspelt, onNode, type Repair, setKubeletField, showKubeletJournal } from 'kubefault/sdk';

/** Another folder can be meant, and can have the manifests that run. So only a missing or misspelt path is replaced. */
export function readFolder(node: Node, settings: NodeSettings, found: string, folder: string): Repair {
  const hasFlag = `${settings.kubeletFlags} ${settings.kubeletArguments}`.includes('--pod-manifest-path');
  if (hasFlag || (found !== '' && !misspelt(found, [folder]))) return {};
  return {
    fix: setKubeletField(node.metadata.name, 'staticPodPath', folder),
    warning: `Starts all static Pods in ${folder}.`,
  };
}

/** `line` is the error of the kubelet. */
export function showManifest(node: Node, line: string): Repair {
  const [file] = /\/etc\/kubernetes\/manifests\/[\w.-]+/.exec(line) ?? [];
  return { look: file ? onNode(node.metadata.name, command`cat -n ${file}`) : showKubeletJournal(node) };
}

export const moveAside = ({ metadata }: Node, file: string): Repair => ({
  fix: onNode(metadata.name, command`mv --backup=numbered ${file} /root/`),
  warning: 'If the kubelet runs the copy, the Pod restarts with the settings of the original.',
});
