- when: it is healthy
  type: postgresql.cnpg.io/v1/Cluster
  is: healthy
  spec: { instances: 3 }
  status: { phase: Cluster in healthy state, readyInstances: 3, conditions: [{ type: Ready, status: 'True' }] }
- when: it hibernates
  type: postgresql.cnpg.io/v1/Cluster
  is: normal
  metadata: { annotations: { cnpg.io/hibernation: 'on' } }
  status: { phase: Cluster in healthy state }
- when: all instances are fenced
  type: postgresql.cnpg.io/v1/Cluster
  is: normal
  metadata: { annotations: { cnpg.io/fencedInstances: '["*"]' } }
  status: { phase: Cluster in healthy state }
- when: one instance is fenced and archiving fails
  type: postgresql.cnpg.io/v1/Cluster
  is: degraded
  says: ContinuousArchiving
  metadata: { annotations: { cnpg.io/fencedInstances: '["cart-2"]' } }
  status:
    phase: Cluster in healthy state
    readyInstances: 2
    conditions: [{ type: ContinuousArchiving, status: 'False' }]
- when: it is new
  type: postgresql.cnpg.io/v1/Cluster
  age: 5
  is: progressing
  status: { phase: Setting up primary, conditions: [{ type: Ready, status: 'False' }] }
- when: no instance is ready while the status is rewritten
  type: postgresql.cnpg.io/v1/Cluster
  age: 1
  is: down
  status:
    phase: Waiting for the instances to become active
    conditions: [{ type: Ready, status: 'False', lastTransitionTime: '2025-12-30T12:00:00Z' }]
- when: its volumes are lost
  type: postgresql.cnpg.io/v1/Cluster
  age: 5
  is: down
  status: { phase: Cluster is unrecoverable and needs manual intervention }
- when: it has failed
  type: postgresql.cnpg.io/v1/Backup
  is: degraded
  says: access denied
  links: [Cluster shop/db]
  spec: { cluster: { name: db } }
  status: { phase: failed, error: access denied }
- when: its Secret is missing
  type: postgresql.cnpg.io/v1/Pooler
  is: degraded
  status: { phase: inactive }
- when: PostgreSQL refuses it
  type: postgresql.cnpg.io/v1/Database
  is: degraded
  status: { applied: false, message: the role does not exist }
