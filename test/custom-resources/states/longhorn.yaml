- when: it is healthy
  type: longhorn.io/v1beta2/Volume
  is: healthy
  links: [PersistentVolumeClaim data/db]
  status: { state: attached, robustness: healthy, kubernetesStatus: { namespace: data, pvcName: db } }
- when: no Pod uses it
  type: longhorn.io/v1beta2/Volume
  is: healthy
  status:
    state: detached
    robustness: unknown
    conditions: [{ type: Scheduled, status: 'True' }, { type: Restore, status: 'False' }]
- when: a replica is rebuilt
  type: longhorn.io/v1beta2/Volume
  age: 1
  is: progressing
  status: { state: attached, robustness: degraded, lastDegradedAt: '2026-01-01T11:50:00Z' }
- when: it stays degraded while it grows
  type: longhorn.io/v1beta2/Volume
  age: 1
  is: degraded
  status: { state: attached, robustness: degraded, lastDegradedAt: '2025-12-30T12:00:00Z' }
- when: all replicas have failed
  type: longhorn.io/v1beta2/Volume
  is: down
  status: { state: detached, robustness: faulted }
- when: no disk has room for a replica
  type: longhorn.io/v1beta2/Volume
  is: degraded
  status: { state: detached, conditions: [{ type: Scheduled, status: 'False', reason: ReplicaSchedulingFailure }] }
- when: it is cordoned and runs multipathd
  type: longhorn.io/v1beta2/Node
  is: healthy
  links: [Node cart]
  status:
    conditions:
      - { type: Ready, status: 'True' }
      - { type: Schedulable, status: 'False' }
      - { type: Multipathd, status: 'False' }
- when: no backups are set up
  type: longhorn.io/v1beta2/BackupTarget
  is: normal
  spec: { backupTargetURL: '' }
  status: { available: false, conditions: [{ type: Unavailable, status: 'True' }] }
- when: the bucket cannot be reached
  type: longhorn.io/v1beta2/BackupTarget
  is: degraded
  links: [Secret shop/s3]
  spec: { backupTargetURL: 's3://backups@eu-west-1/', credentialSecret: s3 }
  status: { available: false, conditions: [{ type: Unavailable, status: 'True' }] }
- when: one of its disks has failed
  type: longhorn.io/v1beta2/Node
  is: degraded
  says: status.diskStatus.second Ready is False
  status:
    conditions: [{ type: Ready, status: 'True' }]
    diskStatus: { first: { conditions: [{ type: Ready, status: 'True' }] }, second: { conditions: [{ type: Ready, status: 'False' }] } }
