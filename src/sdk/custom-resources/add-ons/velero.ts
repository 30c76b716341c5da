import { type AddOn, sheetsFor } from '../sheet.ts';

const common = { group: 'velero.io', operator: ['velero'] };
const unfinished = 'status.phase!=Completed|Deleting';
/** Velero rewrites the status while it works, so the start gives the age. */
const failing = ['status.phase=*Failed*', `${unfinished} and status.startTimestamp<now for 6h`, `${unfinished} for 6h`];

export const velero: AddOn = {
  name: 'Velero',
  reference: 'https://velero.io/docs/main/api-types/',
  sheets: [
    {
      ...common,
      kind: 'BackupStorageLocation',
      degraded: ['status.phase=Unavailable'],
      healthy: ['status.phase=Available'],
      needs: ['Secret spec.credential'],
      repair: 'Correct the bucket or its credentials. Until then, every backup to this location fails.',
    },
    {
      ...common,
      kind: 'BackupRepository',
      degraded: ['status.phase=NotReady'],
      healthy: ['status.phase=Ready'],
      needs: ['BackupStorageLocation spec.backupStorageLocation'],
      repair: 'Correct what status.message reports. Keep the password of the repository: the existing backups need it.',
    },
    {
      ...common,
      kind: 'Backup',
      normal: ['status.phase=Deleting'],
      degraded: failing,
      healthy: ['status.phase=Completed'],
      needs: ['BackupStorageLocation spec.storageLocation'],
      repair: 'velero backup describe NAME --details and velero backup logs NAME show the errors.',
    },
    {
      ...common,
      kind: 'Restore',
      degraded: failing,
      healthy: ['status.phase=Completed'],
      repair: 'velero restore describe NAME --details shows the errors.',
    },
    {
      ...common,
      kind: 'Schedule',
      normal: ['spec.paused=true'],
      degraded: ['status.phase=FailedValidation and status.validationErrors'],
      healthy: ['status.phase=Enabled'],
      repair: 'Correct spec.schedule. Until then, no Backup is created.',
    },
    // Each Backup has one of these for each volume, and sums them up.
    ...sheetsFor(['PodVolumeBackup', 'PodVolumeRestore', 'DataUpload', 'DataDownload'], {
      group: common.group,
      ignore: true,
    }),
  ],
};
