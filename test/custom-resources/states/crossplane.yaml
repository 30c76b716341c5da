- when: it is ready
  type: rds.aws.upbound.io/v1beta1/Instance
  is: not-failing
  links: [Secret data/db]
  spec: { writeConnectionSecretToRef: { name: db, namespace: data } }
  status: { conditions: [{ type: Ready, status: 'True' }, { type: Synced, status: 'True' }] }
- when: the cloud creates it
  type: rds.aws.upbound.io/v1beta1/Instance
  age: 20
  is: progressing
  status: { conditions: [{ type: Ready, status: 'False', reason: Creating }, { type: Synced, status: 'True' }] }
- when: the cloud changes it
  type: rds.aws.upbound.io/v1beta1/Instance
  age: 5
  is: progressing
  status: { conditions: [{ type: Ready, status: 'False', reason: Unavailable }, { type: Synced, status: 'True' }] }
- when: the provider cannot log in
  type: rds.aws.upbound.io/v1beta1/Instance
  is: degraded
  says: Synced is False
  status: { conditions: [{ type: Ready, status: 'True' }, { type: Synced, status: 'False', reason: ReconcileError }] }
- when: it is paused
  type: rds.aws.upbound.io/v1beta1/Instance
  is: normal
  status: { conditions: [{ type: Ready, status: 'True' }, { type: Synced, status: 'False', reason: ReconcilePaused }] }
- when: it never has conditions
  type: aws.upbound.io/v1beta1/ProviderConfig
  is: not-understood
  status: { users: 4 }
- when: its package cannot be pulled
  type: pkg.crossplane.io/v1/Provider
  is: degraded
  status:
    conditions: [{ type: Installed, status: 'False', reason: UnpackingPackage }, { type: Healthy, status: Unknown }]
- when: a newer revision has replaced it
  type: pkg.crossplane.io/v1/ProviderRevision
  is: normal
  spec: { desiredState: Inactive }
  status: { conditions: [{ type: RuntimeHealthy, status: 'False' }] }
