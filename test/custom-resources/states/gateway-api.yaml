- when: it is programmed
  type: gateway.networking.k8s.io/v1/Gateway
  is: healthy
  links: [GatewayClass envoy, Secret shop/tls]
  spec: { gatewayClassName: envoy, listeners: [{ tls: { certificateRefs: [{ name: tls }] } }] }
  status:
    conditions: [{ type: Accepted, status: 'True' }, { type: Programmed, status: 'True' }]
    listeners: [{ name: https, conditions: [{ type: Conflicted, status: 'False' }] }]
- when: the cloud creates its load balancer
  type: gateway.networking.k8s.io/v1/Gateway
  age: 5
  is: progressing
  status:
    conditions:
      - { type: Accepted, status: 'True' }
      - { type: Programmed, status: 'False', reason: AddressNotAssigned }
- when: no controller serves it
  type: gateway.networking.k8s.io/v1/Gateway
  is: down
  status:
    conditions:
      - { type: Accepted, status: Unknown, reason: Pending }
      - { type: Programmed, status: Unknown, reason: Pending }
- when: a listener lacks its certificate
  type: gateway.networking.k8s.io/v1/Gateway
  is: degraded
  says: https
  status:
    conditions: [{ type: Programmed, status: 'True' }]
    listeners: [{ name: https, conditions: [{ type: ResolvedRefs, status: 'False', reason: InvalidCertificateRef }] }]
- when: one of its own references is broken
  type: gateway.networking.k8s.io/v1/Gateway
  is: degraded
  status:
    conditions:
      - { type: Programmed, status: 'True' }
      - { type: ResolvedRefs, status: 'False', reason: RefNotPermitted }
- when: its parameters are invalid
  type: gateway.networking.k8s.io/v1/GatewayClass
  is: degraded
  status: { conditions: [{ type: Accepted, status: 'False', reason: InvalidParameters }] }
- when: its backend is missing
  type: gateway.networking.k8s.io/v1alpha2/TCPRoute
  is: degraded
  links: [Gateway infra/edge]
  spec: { parentRefs: [{ name: edge, namespace: infra }] }
  status:
    parents: [{ conditions: [{ type: Accepted, status: 'True' }, { type: ResolvedRefs, status: 'False', reason: BackendNotFound }] }]
- when: its Gateway does not allow it
  type: gateway.networking.k8s.io/v1/ListenerSet
  is: degraded
  links: [Gateway shop/edge]
  spec: { parentRef: { name: edge } }
  status: { conditions: [{ type: Accepted, status: 'False', reason: NotAllowed }] }
- when: its CA is missing
  type: gateway.networking.k8s.io/v1/BackendTLSPolicy
  is: degraded
  status: { ancestors: [{ conditions: [{ type: Accepted, status: 'False', reason: NoValidCACertificate }] }] }
