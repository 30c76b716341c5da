- when: it is healthy
  type: argoproj.io/v1alpha1/Application
  is: healthy
  links: [Deployment shop/web]
  status:
    health: { status: Healthy }
    resources: [{ group: apps, kind: Deployment, namespace: shop, name: web, status: Synced }]
- when: it only has a warning
  type: argoproj.io/v1alpha1/Application
  is: healthy
  status: { health: { status: Healthy }, conditions: [{ type: OrphanedResourceWarning }] }
- when: a new version starts
  type: argoproj.io/v1alpha1/Application
  age: 5
  is: progressing
  status: { health: { status: Progressing } }
- when: Git cannot be read
  type: argoproj.io/v1alpha1/Application
  is: down
  says: ComparisonError
  status: { health: { status: Healthy }, conditions: [{ type: ComparisonError }] }
- when: the sync has failed
  type: argoproj.io/v1alpha1/Application
  is: down
  status:
    health: { status: Healthy }
    operationState: { phase: Failed }
    resources: [{ name: web, status: OutOfSync }]
- when: Git went back to what is live after a failed sync
  type: argoproj.io/v1alpha1/Application
  is: degraded
  status: { health: { status: Healthy }, operationState: { phase: Failed }, resources: [{ name: web, status: Synced }] }
- when: a sync hangs while the status is rewritten
  type: argoproj.io/v1alpha1/Application
  age: 1
  is: degraded
  status: { health: { status: Healthy }, operationState: { phase: Running, startedAt: '2025-12-30T12:00:00Z' } }
- when: its objects were never created
  type: argoproj.io/v1alpha1/Application
  is: degraded
  status: { health: { status: Missing } }
- when: its generator fails
  type: argoproj.io/v1alpha1/ApplicationSet
  is: down
  status: { conditions: [{ type: ErrorOccurred, status: 'True', reason: ApplicationGenerationFromParamsError }] }
- when: its Applications are up to date
  type: argoproj.io/v1alpha1/ApplicationSet
  is: healthy
  status: { conditions: [{ type: ErrorOccurred, status: 'False' }, { type: ResourcesUpToDate, status: 'True' }] }
