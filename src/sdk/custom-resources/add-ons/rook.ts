import { type AddOn, sheetsFor } from '../sheet.ts';

const common = { group: 'ceph.rook.io', operator: ['rook-ceph-operator'] };

export const rook: AddOn = {
  name: 'Rook',
  reference: 'https://rook.io/docs/rook/latest/CRDs/specification/',
  sheets: [
    {
      ...common,
      kind: 'CephCluster',
      down: ['status.ceph.health=HEALTH_ERR', 'status.phase=Failure'],
      degraded: [
        // The check of Ceph sets the phase back to Ready every minute. Only this condition keeps an error of the operator.
        'Progressing=False and Progressing.reason=ClusterProgressing',
        'status.state=Error',
        'status.ceph.health=HEALTH_WARN for 15m',
        // The field lastChanged is missing if the health has never changed.
        'status.ceph.health=HEALTH_WARN and !status.ceph.lastChanged and Ready=True for 15m',
        'status.phase=Progressing|Connecting for 1h',
      ],
      healthy: ['status.ceph.health=HEALTH_OK'],
      repair:
        'status.ceph.details names the failing checks of Ceph. In the toolbox, ceph health detail says more. If Ceph is healthy, read the log of rook-ceph-operator.',
    },
    ...sheetsFor(['CephBlockPool', 'CephFilesystem', 'CephObjectStore'], {
      ...common,
      degraded: ['status.phase=Failure|ReconcileFailed', 'status.phase=Progressing for 1h'],
      healthy: ['status.phase=Ready|Connected'],
      repair: 'Correct the error in the log of rook-ceph-operator. Too few OSDs for the replicas are a common reason.',
    }),
  ],
};
