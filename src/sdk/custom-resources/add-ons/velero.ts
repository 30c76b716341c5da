import { type AddOn, sheetsFor } from '../sheet.ts';

const common = { group: 'velero.io', operator: ['velero'] };
const failed = 'status.phase=Failed|PartiallyFailed|FailedValidation';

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
      repair: 'Correct the bucket or its credentials. Until then, every backup fails.',
    },
    {
      ...common,
      kind: 'Backup',
      degraded: [failed, 'status.phase=New|InProgress for 6h'],
      healthy: ['status.phase=Completed'],
      needs: ['BackupStorageLocation spec.storageLocation'],
      repair: 'velero backup describe --details and velero backup logs name the errors.',
    },
    {
      ...common,
      kind: 'Restore',
      degraded: [failed],
      healthy: ['status.phase=Completed'],
      repair: 'velero restore describe --details names the errors.',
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
