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
      normal: ['metadata.annotations["argocd.argoproj.io/skip-reconcile"]=true and !status.health'],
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
        'UnknownError',
        // Argo CD rewrites the status every few minutes, so the start of the sync gives its age.
        'status.operationState.phase=Running|Terminating and status.operationState.startedAt<now for 1h',
        'status.health.status=Progressing|Missing for 1h',
      ],
      healthy: ['status.health.status=Healthy|Suspended'],
      parts: ['Deployment status.resources[]'],
      partsIf: ['!ComparisonError and !InvalidSpecError'],
      operator: ['argocd-application-controller'],
      repair:
        'Correct in Git what the message reports, and sync again. argocd app get NAME shows the health of each object.',
    },
    {
      group,
      kind: 'ApplicationSet',
      down: ['ErrorOccurred=True', 'ResourcesUpToDate=False and ResourcesUpToDate.reason=*Error*'],
      degraded: ['InvalidRolloutConfig=True'],
      healthy: ['ResourcesUpToDate=True'],
      operator: ['argocd-applicationset-controller'],
      repair: 'Correct the generator or the template. Until then, its Applications may be missing or outdated.',
    },
  ],
};
