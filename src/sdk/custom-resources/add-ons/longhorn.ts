import { type AddOn, sheetsFor } from '../sheet.ts';

const common = { group: 'longhorn.io', operator: ['longhorn-manager'] };

export const longhorn: AddOn = {
  name: 'Longhorn',
  reference: 'https://longhorn.io/docs/latest/nodes-and-volumes/volumes/volume-conditions/',
  sheets: [
    {
      ...common,
      kind: 'Volume',
      down: ['status.robustness=faulted'],
      degraded: [
        'Scheduled=False',
        // Longhorn rewrites the status whenever the volume grows, so lastDegradedAt gives the age.
        'status.robustness=degraded and status.lastDegradedAt<now for 1h',
        'status.robustness=degraded for 1h',
        'status.state=attaching|detaching for 10m',
      ],
      healthy: ['status.robustness=healthy', 'status.state=detached'],
      produces: [
        'PersistentVolumeClaim status.kubernetesStatus.pvcName in status.kubernetesStatus.namespace',
        'PersistentVolume status.kubernetesStatus.pvName',
      ],
      repair:
        'If the volume is faulted, start a Node with a replica, or restore a backup. If a replica is not scheduled, add disk space or a Node. Delete no replica.',
    },
    // Schedulable is False on a cordoned Node, and Multipathd or KernelModulesLoaded are False on many Nodes that work.
    {
      ...common,
      kind: 'Node',
      degraded: ['Ready=False', 'MountPropagation=False', 'status.diskStatus.*.conditions.Ready=False'],
      healthy: ['Ready=True'],
      needs: ['Node metadata.name'],
      repair:
        'Correct what the condition reports: start the Node or its Pod of longhorn-manager, mount the disk, or enable mount propagation.',
    },
    {
      ...common,
      kind: 'BackupTarget',
      normal: ['!spec.backupTargetURL'],
      degraded: ['Unavailable=True'],
      healthy: ['status.available=true'],
      needs: ['Secret spec.credentialSecret'],
      repair: 'Correct the address or the credentials of the backup target.',
    },
    // The Volume sums these up. Their conditions and states also change in a volume that works.
    ...sheetsFor(['Engine', 'Replica', 'Setting', 'Snapshot'], { group: common.group, ignore: true }),
  ],
};
