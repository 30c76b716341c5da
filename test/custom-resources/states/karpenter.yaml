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
