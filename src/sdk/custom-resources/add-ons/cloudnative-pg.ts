import { type AddOn, sheetsFor } from '../sheet.ts';

const common = { group: 'postgresql.cnpg.io', operator: ['cloudnative-pg', 'cnpg-controller-manager'] };
const needs = ['Cluster spec.cluster'];
const fenced = 'metadata.annotations["cnpg.io/fencedInstances"]';
/** The phase has no time, so the condition Ready gives its age. */
const unhealthy = 'status.phase!=Cluster in healthy state and Ready=False';

export const cloudNativePg: AddOn = {
  name: 'CloudNativePG',
  reference: 'https://cloudnative-pg.io/docs/devel/cloudnative-pg.v1/',
  sheets: [
    {
      ...common,
      kind: 'Cluster',
      normal: [
        'metadata.annotations["cnpg.io/hibernation"]=on',
        'metadata.annotations["cnpg.io/reconciliationLoop"]=disabled',
        // The list ["*"] stops all instances. The name of a single instance has a hyphen.
        `${fenced}=["*"] and ${fenced}!=*-*`,
      ],
      down: [
        'status.phase=*unrecoverable*|Unable to create*|Cluster cannot*|*invalid*|*incomplete*',
        `${unhealthy} and !status.readyInstances for 15m`,
        'status.phase and !status.readyInstances for 15m',
      ],
      degraded: [
        'ContinuousArchiving=False',
        'LastBackupSucceeded=False and LastBackupSucceeded.reason=LastBackupFailed',
        'status.phase=Failing over',
        `${unhealthy} for 30m`,
        'status.readyInstances<spec.instances for 30m',
      ],
      healthy: ['status.phase=Cluster in healthy state'],
      partsLabel: 'cnpg.io/cluster',
      repair:
        'kubectl cnpg status NAME shows each instance. If archiving fails, correct the object store before WAL files fill the volume. Delete no volume of the primary.',
    },
    {
      ...common,
      kind: 'Backup',
      // A Backup that does not end keeps its ScheduledBackup from creating the next Backup.
      degraded: ['status.phase=failed|walArchivingFailing|invalid*', 'status.phase!=completed for 12h'],
      healthy: ['status.phase=completed'],
      needs,
      repair:
        'Correct what status.error reports, such as the credentials of the object store. Then create a new Backup.',
    },
    {
      ...common,
      kind: 'ScheduledBackup',
      normal: ['spec.suspend=true'],
      degraded: ['status.error', 'status.nextScheduleTime<now for 1h'],
      needs,
      repair: 'Look for an earlier Backup that has not ended. If there is none, read the log of the operator.',
    },
    // Earlier versions give a Pooler no phase.
    {
      ...common,
      kind: 'Pooler',
      degraded: ['status.phase=failed', 'status.error', 'status.phase=inactive for 15m'],
      needs,
      repair: 'Correct what status.phaseReason reports, such as a missing Cluster or Secret.',
    },
    ...sheetsFor(['Database', 'Publication', 'Subscription'], {
      // The primary instance applies these objects, not the operator.
      group: common.group,
      degraded: ['status.applied=false'],
      needs,
      repair: 'Correct the error of PostgreSQL that status.message quotes.',
    }),
  ],
};
