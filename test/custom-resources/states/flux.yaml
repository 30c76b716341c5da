- when: it is applied
  type: kustomize.toolkit.fluxcd.io/v1/Kustomization
  is: healthy
  links: [OCIRepository shop/fleet, Deployment shop/web]
  spec: { sourceRef: { kind: OCIRepository, name: fleet } }
  status: { inventory: { entries: [{ id: shop_web_apps_Deployment }] }, conditions: [{ type: Ready, status: 'True' }] }
- when: it waits for a dependency
  type: kustomize.toolkit.fluxcd.io/v1/Kustomization
  age: 5
  is: progressing
  status: { conditions: [{ type: Ready, status: 'False', reason: DependencyNotReady }] }
- when: its manifests cannot be built
  type: kustomize.toolkit.fluxcd.io/v1/Kustomization
  age: 5
  is: down
  status: { conditions: [{ type: Ready, status: 'False', reason: BuildFailed }] }
- when: it is suspended
  type: kustomize.toolkit.fluxcd.io/v1/Kustomization
  is: normal
  spec: { suspend: true }
  status: { conditions: [{ type: Ready, status: 'False', reason: BuildFailed }] }
- when: its retries are used up
  type: helm.toolkit.fluxcd.io/v2beta2/HelmRelease
  is: down
  links: [HelmChart flux-system/shop-cart]
  status:
    helmChart: flux-system/shop-cart
    conditions: [{ type: Stalled, status: 'True', reason: RetriesExceeded }, { type: Ready, status: 'False' }]
- when: the server refuses the credentials
  type: source.toolkit.fluxcd.io/v1/GitRepository
  is: down
  links: [Secret shop/git]
  spec: { secretRef: { name: git } }
  status: { conditions: [{ type: Ready, status: 'False', reason: GitOperationFailed }] }
- when: no controller has seen it
  type: source.toolkit.fluxcd.io/v1/GitRepository
  is: no-status
  status: { observedGeneration: -1 }
- when: it is only an address
  type: source.toolkit.fluxcd.io/v1/HelmRepository
  is: normal
  spec: { type: oci }
- when: its manifests cannot be pulled
  type: fluxcd.controlplane.io/v1/FluxInstance
  is: down
  status: { conditions: [{ type: Ready, status: 'False', reason: ArtifactFailed }] }
- when: its reconciliation is disabled
  type: fluxcd.controlplane.io/v1/FluxInstance
  is: normal
  metadata: { annotations: { fluxcd.controlplane.io/reconcile: disabled } }
- when: it tries again after a failed health check
  type: kustomize.toolkit.fluxcd.io/v1/Kustomization
  age: 3
  is: down
  status: { history: [{ lastReconciledStatus: HealthCheckFailed }], conditions: [{ type: Ready, status: Unknown, reason: Progressing }] }
- when: it reconciles after a failure that is mended
  type: kustomize.toolkit.fluxcd.io/v1/Kustomization
  age: 3
  is: progressing
  status:
    history: [{ lastReconciledStatus: ReconciliationSucceeded }, { lastReconciledStatus: HealthCheckFailed }]
    conditions: [{ type: Ready, status: Unknown, reason: Progressing }]
