import { KubeletStatsSummary } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import { command, defineCheck, formatBytes, isUnready, isVirtualNode, lookOnMachine, shortageOf } from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'No filesystem of a Node is nearly full',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/#eviction-signals',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [KubeletStatsSummary],
  options: {
    minFreeRatio: { description: 'Minimum free space ratio', type: 'number', minimum: 0, maximum: 1, default: 0.15 },
    minInodesRatio: { description: 'Minimum free inode ratio', type: 'number', minimum: 0, maximum: 1, default: 0.1 },
  },
  messages: {
    bytes: 'is low on disk space: the filesystem {filesystem} has {free} of {capacity} free',
    inodes: 'is low on inodes: the filesystem {filesystem} has {free} of {capacity} free',
  },
  repair: 'Remove unused images, old logs and large emptyDir volumes from Node {object.name}, or enlarge its disk.',

  examine(node, { cannotTell, options, read, report, skip }) {
    if (isVirtualNode(node)) return skip('is a virtual Node');
    if (isUnready(node)) return skip('is NotReady');
    const { fs, runtime = {} } = read(KubeletStatsSummary, { node: node.metadata.name }).node ?? {};
    if (!fs?.capacityBytes || fs.availableBytes === undefined)
      cannotTell('its kubelet does not report the size of its filesystem');
    const filesystems = { 'of the kubelet': fs, 'of images': runtime.imageFs, 'of containers': runtime.containerFs };
    const known = new Set<string>();
    for (const [filesystem, found] of Object.entries(filesystems)) {
      // Several names often stand for the same filesystem.
      const identity = `${found?.capacityBytes} ${found?.inodes}`;
      const shortage = found && !known.has(identity) && shortageOf(found, options);
      known.add(identity);
      if (!shortage) continue;
      const format = shortage.of === 'bytes' ? formatBytes : String;
      const data = { filesystem, free: format(shortage.free), capacity: format(shortage.capacity) };
      const unit = shortage.of === 'inodes' && command`--inodes`;
      const look = lookOnMachine(node, command`du -xh ${unit} -d 3 /var/lib /var/log | sort -h | tail -n 20`);
      report(shortage.of, data, { key: filesystem, repair: () => ({ look }) });
    }
  },
});
