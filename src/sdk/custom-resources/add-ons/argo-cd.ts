import type { AddOn } from '../sheet.ts';

const group = 'argoproj.io';
/** The phase stays until the next sync, even if Git goes back to what is live. */
const failedSync = 'status.operationState.phase=Failed|Error';

export const argoCd: AddOn = {
  name: 'Argo CD',
  reference: 'https://argo-cd.readthedocs.io/en/stable/operator-manual/health/',
  sheets: [
    {
      group,
      kind: 'Application',
      addedIn: '0.1.1',
      down: [
        'ComparisonError',
        'InvalidSpecError',
        'status.health.status=Degraded',
        `${failedSync} and status.resources[].status!=Synced`,
        `${failedSync} and !status.resources`,
        'SyncError',
      ],
      degraded: [
        failedSync,
        'status.operationState.phase=Running|Terminating for 1h',
        'status.health.status=Progressing for 1h',
      ],
      healthy: ['status.health.status=Healthy|Suspended'],
      parts: ['Deployment status.resources[]'],
      partsIf: ['!ComparisonError and !InvalidSpecError'],
      operator: ['argocd-application-controller'],
      repair:
        'Correct in Git what the message reports, and sync again. argocd app get lists the objects that are not healthy.',
    },
    {
      group,
      kind: 'ApplicationSet',
      down: ['ErrorOccurred=True', 'ResourcesUpToDate=False and ResourcesUpToDate.reason=*Error*'],
      healthy: ['ResourcesUpToDate=True'],
      operator: ['argocd-applicationset-controller'],
      repair: 'Correct the generator or the template. Until then, no Application is created or updated.',
    },
  ],
};
