- when: it is available
  type: cluster.x-k8s.io/v1beta2/Cluster
  is: healthy
  status:
    phase: Provisioned
    conditions:
      - { type: Available, status: 'True' }
      - { type: RollingOut, status: 'False' }
      - { type: Paused, status: 'False' }
- when: it is new
  type: cluster.x-k8s.io/v1beta2/Cluster
  age: 10
  is: progressing
  status:
    conditions:
      - { type: Available, status: 'False' }
      - { type: ControlPlaneInitialized, status: 'False' }
      - { type: ControlPlaneAvailable, status: 'False' }
- when: its control plane has stopped
  type: cluster.x-k8s.io/v1beta2/Cluster
  age: 10
  is: down
  status:
    conditions:
      - { type: Available, status: 'False' }
      - { type: ControlPlaneInitialized, status: 'True' }
      - { type: ControlPlaneAvailable, status: 'False' }
- when: the replacement of its control plane takes long
  type: cluster.x-k8s.io/v1beta1/Cluster
  age: 45
  is: degraded
  status:
    conditions:
      - { type: Ready, status: 'False', reason: RollingUpdateInProgress, severity: Warning }
      - { type: ControlPlaneInitialized, status: 'True' }
- when: the cloud refuses it
  type: cluster.x-k8s.io/v1beta1/Cluster
  age: 5
  is: down
  status: { conditions: [{ type: Ready, status: 'False', reason: VpcReconciliationFailed, severity: Error }] }
- when: its Cluster is paused
  type: cluster.x-k8s.io/v1beta1/MachineDeployment
  is: normal
  status:
    conditions: [{ type: Ready, status: 'False' }]
    v1beta2: { conditions: [{ type: Paused, status: 'True' }] }
- when: its Node is not healthy
  type: cluster.x-k8s.io/v1beta2/Machine
  is: degraded
  links: [Node worker-1]
  status: { nodeRef: { name: worker-1 }, conditions: [{ type: Ready, status: 'False' }] }
- when: it has only deprecated conditions
  type: cluster.x-k8s.io/v1beta2/MachinePool
  is: healthy
  status: { phase: Running, deprecated: { v1beta1: { conditions: [{ type: Ready, status: 'True' }] } } }
- when: too many Machines are unhealthy
  type: cluster.x-k8s.io/v1beta2/MachineHealthCheck
  is: degraded
  status: { conditions: [{ type: RemediationAllowed, status: 'False', reason: TooManyUnhealthy }] }
- when: its annotation for a pause is empty
  type: cluster.x-k8s.io/v1beta1/Machine
  is: normal
  metadata: { annotations: { cluster.x-k8s.io/paused: '' } }
  status: { phase: Failed }
