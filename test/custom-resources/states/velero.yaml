- when: it is complete
  type: velero.io/v1/Backup
  is: healthy
  status: { phase: Completed, startTimestamp: '2025-12-30T12:00:00Z' }
- when: it runs
  type: velero.io/v1/Backup
  age: 1
  is: progressing
  status: { phase: InProgress, startTimestamp: '2026-01-01T11:30:00Z' }
- when: it has waited for its uploads for days
  type: velero.io/v1/Backup
  age: 1
  is: degraded
  status: { phase: WaitingForPluginOperations, startTimestamp: '2025-12-30T12:00:00Z' }
- when: some objects are missing in it
  type: velero.io/v1/Backup
  is: degraded
  links: [BackupStorageLocation shop/default]
  spec: { storageLocation: default }
  status: { phase: PartiallyFailed }
- when: it has expired
  type: velero.io/v1/Backup
  is: normal
  status: { phase: Deleting }
- when: the bucket cannot be reached
  type: velero.io/v1/BackupStorageLocation
  is: degraded
  links: [Secret shop/s3]
  spec: { credential: { name: s3, key: cloud } }
  status: { phase: Unavailable }
- when: it cannot be opened
  type: velero.io/v1/BackupRepository
  is: degraded
  status: { phase: NotReady }
- when: its schedule is invalid
  type: velero.io/v1/Schedule
  is: degraded
  says: invalid schedule
  status: { phase: FailedValidation, validationErrors: [invalid schedule] }
- when: it is paused
  type: velero.io/v1/Schedule
  is: normal
  spec: { paused: true }
