import { NodeSettings } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { defineCheck, excerpt, isControlPlaneNode, kubeletSetting, settingsOfMachine } from 'kubefault/sdk';
import { moveAside, readFolder, showManifest } from './repair.ts';

const folder = '/etc/kubernetes/manifests';

export default defineCheck({
  version: 2,
  title: 'Every static Pod manifest is read by its kubelet',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [NodeSettings],
  messages: {
    otherFolder: {
      text: 'has staticPodPath {found}, but kubeadm writes static Pod manifests to /etc/kubernetes/manifests',
      repair:
        'Set staticPodPath: /etc/kubernetes/manifests in /var/lib/kubelet/config.yaml on Node {object.name}, then restart the kubelet.',
    },
    unreadable: 'has a static Pod manifest that the kubelet cannot read: {line}',
    copies: {
      text: 'has {file} among its static Pod manifests, and the kubelet may start this copy',
      repair: 'Move {file} out of /etc/kubernetes/manifests on Node {object.name}.',
    },
  },
  repair:
    'Correct the manifest in /etc/kubernetes/manifests on Node {object.name}. The kubelet reads it again within 20 seconds.',

  examine(node, { cannotTell, derive, read, report, skip }) {
    if (!isControlPlaneNode(node)) return skip('is not a control plane Node');
    const settings = settingsOfMachine(node, { cannotTell, derive, read, skip });
    if (!settings) return;
    const { kubeletErrors = '', manifests } = settings;
    if (!manifests) return skip('runs no component as a static Pod');
    const found = kubeletSetting(settings, 'staticPodPath')?.replace(/\/$/, '');
    if (found === undefined) return skip('has no kubelet whose flags or configuration file were found');
    if (found !== folder)
      report(
        'otherFolder',
        { found: found || '(not set)' },
        { repair: () => readFolder(node, settings, found, folder) },
      );
    const line = kubeletErrors.split('\n').findLast(text => /manifest file|Unable to read config path/.test(text));
    if (line) report('unreadable', { line: excerpt(line) }, { repair: () => showManifest(node, line) });
    const files = manifests.split('\n');
    for (const file of files) {
      const original = /^(.*\.(?:yaml|json))\W+\w*$/.exec(file)?.[1];
      if (original && files.includes(original))
        report('copies', { file }, { key: file, repair: () => moveAside(node, `${folder}/${file}`) });
    }
  },
});
