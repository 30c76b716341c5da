import { NodeSettings } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import {
  command,
  defineCheck,
  editFile,
  inOrder,
  isFalse,
  isUnready,
  kubeletSetting,
  onNode,
  type Repair,
  restartUnit,
  settingsOfMachine,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'No Node has swap enabled while its kubelet has failSwapOn',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/cluster-administration/swap-memory-management/',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [NodeSettings],
  messages: {
    refused: 'has swap enabled ({devices}), so its kubelet will fail at the next restart (failSwapOn)',
    stopped: { text: 'is NotReady with swap enabled ({devices}): its kubelet cannot start', severity: 'high' },
  },
  repair: 'Turn swap off on Node {object.name} and in its /etc/fstab, or set failSwapOn: false for the kubelet.',

  examine(node, { cannotTell, derive, read, report, skip }) {
    const settings = settingsOfMachine(node, { cannotTell, derive, read, skip });
    if (!settings) return;
    const { swap } = settings;
    if (swap === undefined) return cannotTell('/proc/swaps could not be read');
    // The first line has the headings.
    const devices = swap
      .split('\n')
      .slice(1)
      .flatMap(line => line.split(/\s+/)[0] ?? []);
    if (devices.length === 0) return;
    const failSwapOn = kubeletSetting(settings, 'failSwapOn');
    if (failSwapOn === undefined) return skip('has no kubelet whose flags or configuration file were found');
    if (!isFalse(failSwapOn))
      report(
        isUnready(node) ? 'stopped' : 'refused',
        { devices: devices.join(', ') },
        { repair: () => turnSwapOff(node) },
      );
  },
});

function turnSwapOff({ metadata: { name } }: Node): Repair {
  const inTable = editFile(name, '/etc/fstab', String.raw`/^[^#].*\sswap\s/s/^/#/`);
  return {
    fix: inOrder(onNode(name, command`swapoff -a`), inTable, restartUnit(name, 'kubelet')),
    warning:
      'Needs enough free memory for the content of the swap. Swap of a systemd unit or of zram returns at the next boot.',
  };
}
