import { NodeSettings } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import {
  defineCheck,
  excerpt,
  isUnready,
  minorVersion,
  parseFlags,
  type Repair,
  removedFlagsOf,
  settingsOfMachine,
  showKubeletJournal,
  systemdUnits,
} from 'kubefault/sdk';
import { afterRefusal, removeFlags } from './repair.ts';

const removed = [...removedFlagsOf('kubelet')];

export default defineCheck({
  version: 3,
  title: 'Every kubelet can start with its configuration',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/kubelet-config-file/',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [NodeSettings],
  messages: {
    refused: 'has a kubelet that cannot start with its configuration: {line}',
    ignored: {
      text: 'has a kubelet that ignores part of its configuration: {line}',
      severity: 'medium',
    },
    removedFlag: {
      text: 'starts its kubelet with the flag --{flag}, which was removed in v1.{since}',
      severity: 'medium',
      repair:
        'Remove --{flag} from the flags of the kubelet on Node {object.name}, at the latest with the upgrade of the kubelet.',
    },
  },
  repair: 'Correct the configuration file that the error names on Node {object.name}, then restart the kubelet.',

  examine(node, { cannotTell, derive, read, report, settings: { targetVersion }, skip }) {
    const settings = settingsOfMachine(node, { cannotTell, derive, read, skip });
    if (!settings) return;
    const { kubeletErrors = '', kubeletFlags = '', kubeletVersion } = settings;
    if (!kubeletVersion && !systemdUnits(settings).has('kubelet'))
      return skip('does not run its kubelet as a program of its own');
    const lines = kubeletErrors.split('\n');
    const fatal = lines.findLast(line =>
      /kubelet config(?:uration)? file|validate kubelet conf|kubelet flag|unknown flag/.test(line),
    );
    const lenient = lines.findLast(line => line.includes('lenient decoding'));
    const installed = kubeletVersion?.replace('Kubernetes ', '') ?? node.status?.nodeInfo?.kubeletVersion;
    const version = minorVersion(targetVersion) ?? minorVersion(installed);
    // The flags are the values of environment variables: `KUBELET_KUBEADM_ARGS="--flag=value"`.
    const flags = parseFlags(kubeletFlags.split(/=(?=["']?--)/)).map(({ name }) => name);
    const goneIn = (minor = 0) => removed.filter(([flag, since]) => minor >= since && flags.includes(flag));
    // The installed kubelet starts only without all of these flags. It may still need flags that a later version removes.
    const gone = goneIn(minorVersion(installed)).map(([flag]) => flag);
    if (fatal && isUnready(node))
      report('refused', { line: excerpt(fatal) }, { repair: () => afterRefusal(node, kubeletFlags, fatal, gone) });
    else if (lenient)
      report('ignored', { line: excerpt(lenient) }, { repair: () => ({ look: showKubeletJournal(node) }) });
    if (version === undefined) return cannotTell('the version of its kubelet could not be read');
    for (const [flag, since] of goneIn(version)) {
      const repair = (): Repair => (gone.includes(flag) ? removeFlags(node, kubeletFlags, gone) : {});
      report('removedFlag', { flag, since }, { key: flag, repair });
    }
  },
});
