import type { AddOn } from '../sheet.ts';

const common = { group: 'postgresql.cnpg.io', operator: ['cloudnative-pg', 'cnpg-controller-manager'] };
const needs = ['Cluster spec.cluster'];

export const cloudNativePg: AddOn = {
  name: 'CloudNativePG',
  reference: 'https://cloudnative-pg.io/documentation/current/cloudnative-pg.v1/',
  sheets: [
    {
      ...common,
      kind: 'Cluster',
      normal: [
        'metadata.annotations["cnpg.io/hibernation"]=on',
        'metadata.annotations["cnpg.io/reconciliationLoop"]=disabled',
        'metadata.annotations["cnpg.io/fencedInstances"]=*"*"*',
      ],
      down: [
        'status.phase=*unrecoverable*|Unable to create*|Cluster cannot*|*invalid*|*incomplete*',
        'status.phase!=Cluster in healthy state and !status.readyInstances for 15m',
      ],
      degraded: [
        'ContinuousArchiving=False',
        'LastBackupSucceeded=False and LastBackupSucceeded.reason=LastBackupFailed',
        'status.phase!=Cluster in healthy state for 30m',
        'status.readyInstances<spec.instances for 30m',
      ],
      healthy: ['status.phase=Cluster in healthy state'],
      partsLabel: 'cnpg.io/cluster',
      repair:
        'kubectl cnpg status shows each instance. If archiving fails, correct the object store before WAL files fill the volume. Delete no volume of the primary.',
    },
    {
      ...common,
      kind: 'Backup',
      degraded: ['status.phase=failed|walArchivingFailing'],
      needs,
      repair: 'Correct the object store or its credentials, and create a new Backup.',
    },
    {
      ...common,
      kind: 'ScheduledBackup',
      normal: ['spec.suspend=true'],
      degraded: ['status.nextScheduleTime<now for 1h'],
      needs,
      repair: 'Read the log of the operator, which has not created the Backup.',
    },
  ],
};
