import { EventsOf } from 'kubefault/documents';
import { Node, Pod } from 'kubefault/resources';
import { command, defineCheck, lookOnMachine, nodePressure } from 'kubefault/sdk';

export default defineCheck({
  version: 3,
  title: 'No Node has DiskPressure',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/',
  subject: Node,
  enriches: [Pod, EventsOf],
  messages: {
    pressed: 'reports DiskPressure: {message}',
    everywhere: {
      text: 'reports DiskPressure, like every schedulable Node: {message}',
      severity: 'high',
    },
  },
  repair: 'Remove what fills the disk, or enlarge the disk. The usual causes are images, logs and emptyDir volumes.',
  causedBy: { 'node/filesystem-nearly-full': 'same-node' },
  ...nodePressure(
    'DiskPressure',
    'node.kubernetes.io/disk-pressure',
    ['EvictionThresholdMet', 'FreeDiskSpaceFailed', 'ImageGCFailed', 'ContainerGCFailed'],
    node => ({ look: lookOnMachine(node, command`du -xh -d 3 /var/lib /var/log | sort -h | tail -n 20`) }),
  ),
});
