import { type BrokenCluster, defineScenario } from 'kubefault/testing';

const [machine, boot] = ['/etc/machine-id', '/proc/sys/kernel/random/boot_id'];
const id = '6c6f6e65640000000000000000000001';

/** Deletes the event in which the kubelet of worker2 takes the other boot id for a restart. */
const withoutRestart = ({ name, kubectl, eventually }: BrokenCluster): Promise<void> => {
  const selector = `reason=Rebooted,involvedObject.name=${name}-worker2`;
  const deletion = ['-n', 'default', 'delete', 'events', '--field-selector', selector, '-o', 'name'];
  return eventually('the event about a restart', async () => (await kubectl(deletion)).includes('event'));
};

export default defineScenario({
  title: 'Two workers are clones of one machine, and have the same machineID',
  fails: {
    'node/duplicate-machine-id': [
      { on: 'Node <worker>', message: 'shared' },
      { on: 'Node <worker2>', message: 'shared', apart: true },
    ],
  },
  async fault(cluster) {
    const { onNode } = cluster;
    for (const node of ['worker', 'worker2'])
      await onNode(node, `cp ${machine} /var/tmp/ && echo ${id} > ${machine} && systemctl restart kubelet`);
    // Nodes of kind share a kernel and its boot id. The check ignores Nodes with the same boot id, because they are
    // containers of one machine. So worker2 gets another boot id.
    await onNode(
      'worker2',
      `cp /proc/sys/kernel/random/uuid /var/tmp/boot_id
       mount --bind /var/tmp/boot_id ${boot} && systemctl restart kubelet`,
    );
    await withoutRestart(cluster);
  },
  async repair(cluster) {
    const { onNode } = cluster;
    await onNode('worker2', `umount ${boot}`);
    for (const node of ['worker', 'worker2'])
      await onNode(node, `cat /var/tmp/machine-id > ${machine} && systemctl restart kubelet`);
    await withoutRestart(cluster);
  },
});
