- when: the Node starts
  type: karpenter.sh/v1/NodeClaim
  age: 2
  is: progressing
  status: { conditions: [{ type: Launched, status: 'True' }, { type: Registered, status: Unknown, reason: NodeNotFound }] }
- when: the Node has not registered
  type: karpenter.sh/v1/NodeClaim
  age: 12
  is: degraded
  links: [EC2NodeClass default]
  spec: { nodeClassRef: { group: karpenter.k8s.aws, kind: EC2NodeClass, name: default } }
  status: { conditions: [{ type: Launched, status: 'True' }, { type: Registered, status: Unknown, reason: NodeNotFound }] }
- when: its Node will be replaced
  type: karpenter.sh/v1/NodeClaim
  is: healthy
  links: [Node worker-1]
  status: { nodeName: worker-1, conditions: [{ type: Ready, status: 'True' }, { type: Drifted, status: 'True' }] }
- when: the cloud refuses the machine
  type: karpenter.sh/v1/NodeClaim
  age: 3
  is: degraded
  status: { conditions: [{ type: Launched, status: Unknown, reason: LaunchFailed }] }
- when: it has not created a Node yet
  type: karpenter.sh/v1/NodePool
  is: healthy
  status: { conditions: [{ type: Ready, status: 'True' }, { type: NodeRegistrationHealthy, status: Unknown }] }
- when: its Nodes do not register
  type: karpenter.sh/v1/NodePool
  is: degraded
  status:
    conditions:
      - { type: Ready, status: 'True' }
      - { type: NodeRegistrationHealthy, status: 'False', reason: RegistrationFailed }
- when: its class is not ready
  type: karpenter.sh/v1/NodePool
  is: degraded
  links: [NodeClass default]
  spec: { template: { spec: { nodeClassRef: { group: eks.amazonaws.com, kind: NodeClass, name: default } } } }
  status: { conditions: [{ type: Ready, status: 'False' }, { type: NodeClassReady, status: 'False' }] }
- when: an early release writes no status
  type: karpenter.sh/v1beta1/NodePool
  is: normal
- when: no subnet matches
  type: karpenter.k8s.aws/v1/EC2NodeClass
  is: degraded
  status:
    conditions: [{ type: SubnetsReady, status: 'False', reason: SubnetsNotFound }, { type: Ready, status: 'False' }]
