- when: it is healthy
  type: argoproj.io/v1alpha1/Rollout
  is: healthy
  status: { phase: Healthy, observedGeneration: '1' }
- when: it waits at a step
  type: argoproj.io/v1alpha1/Rollout
  is: normal
  status: { phase: Paused, pauseConditions: [{ reason: CanaryPauseStep }] }
- when: an analysis has no clear result
  type: argoproj.io/v1alpha1/Rollout
  is: degraded
  status: { phase: Paused, pauseConditions: [{ reason: InconclusiveAnalysisRun }] }
- when: it is aborted
  type: argoproj.io/v1alpha1/Rollout
  is: down
  says: RolloutAborted
  status:
    phase: Degraded
    conditions: [{ type: Available, status: 'True' }, { type: Progressing, status: 'False', reason: RolloutAborted }]
- when: it is paused and invalid
  type: argoproj.io/v1alpha1/Rollout
  is: down
  spec: { paused: true }
  status: { phase: Degraded, conditions: [{ type: InvalidSpec, status: 'True' }] }
- when: no Pod is available
  type: argoproj.io/v1alpha1/Rollout
  is: down
  spec: { replicas: 3 }
  status: { phase: Progressing, conditions: [{ type: Available, status: 'False' }] }
- when: the controller has not seen a change
  type: argoproj.io/v1alpha1/Rollout
  is: behind
  metadata: { generation: 2 }
  status: { phase: Healthy, observedGeneration: '1' }
- when: a Rollout keeps it as history
  type: argoproj.io/v1alpha1/AnalysisRun
  is: normal
  metadata: { ownerReferences: [{ kind: Rollout, name: web }] }
  status: { phase: Failed }
- when: it has no owner and fails
  type: argoproj.io/v1alpha1/AnalysisRun
  is: degraded
  status: { phase: Error }
