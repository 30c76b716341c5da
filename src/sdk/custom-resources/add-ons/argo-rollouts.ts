import { type AddOn, sheetsFor } from '../sheet.ts';

const common = { group: 'argoproj.io', operator: ['argo-rollouts'] };
const ofRun = {
  // A Rollout quotes its failed runs, and keeps them after it is healthy again.
  normal: ['metadata.ownerReferences[].kind=Rollout|Experiment'],
  degraded: ['status.phase=Failed|Error'],
  healthy: ['status.phase=Successful|Running|Pending'],
};

export const argoRollouts: AddOn = {
  name: 'Argo Rollouts',
  reference: 'https://argoproj.github.io/argo-rollouts/features/specification/',
  sheets: [
    {
      ...common,
      kind: 'Rollout',
      // An inconclusive analysis also pauses the Rollout, but nobody has planned that pause.
      normal: [
        'status.phase=Paused and !status.pauseConditions',
        'status.phase=Paused and status.pauseConditions[].reason!=Inconclusive*',
      ],
      down: [
        'Progressing=False and Progressing.reason=RolloutAborted|ProgressDeadlineExceeded',
        'InvalidSpec=True',
        'status.phase=Degraded',
        'Available=False and spec.replicas!=0 and !status.availableReplicas for 15m',
      ],
      degraded: ['ReplicaFailure=True', 'status.pauseConditions[].reason=Inconclusive*'],
      healthy: ['status.phase=Healthy|Progressing', 'Available=True'],
      deploys: true,
      repair:
        'Correct the new version, or set the Pod template back. After an abort, kubectl argo rollouts retry rollout NAME tries the same version again.',
    },
    ...sheetsFor(['AnalysisRun', 'Experiment'], {
      ...common,
      ...ofRun,
      repair:
        'The status has each measurement. If the phase is Error, correct the query or the address of the metrics. If it is Failed, correct the new version.',
    }),
  ],
};
