- when: the analysis is off
  type: networking.istio.io/v1/VirtualService
  is: not-understood
- when: the analysis has a warning
  type: networking.istio.io/v1/VirtualService
  is: not-failing
  status: { validationMessages: [{ level: WARNING }] }
- when: the analysis has an error
  type: networking.istio.io/v1/VirtualService
  is: degraded
  status: { validationMessages: [{ level: ERROR, type: { code: IST0101 } }] }
- when: its waypoint is missing
  type: networking.istio.io/v1/ServiceEntry
  is: degraded
  status: { conditions: [{ type: istio.io/WaypointBound, status: 'False' }] }
- when: no waypoint accepts it
  type: security.istio.io/v1/AuthorizationPolicy
  is: degraded
  status: { conditions: [{ type: WaypointAccepted, status: 'False' }] }
- when: a component has failed
  type: install.istio.io/v1alpha1/IstioOperator
  is: down
  status: { status: ERROR }
- when: it is ready
  type: sailoperator.io/v1/Istio
  is: healthy
  status:
    conditions:
      - { type: Reconciled, status: 'True' }
      - { type: Ready, status: 'True' }
      - { type: DependenciesHealthy, status: 'True' }
- when: istiod starts
  type: sailoperator.io/v1/Istio
  age: 3
  is: progressing
  status:
    conditions: [{ type: Reconciled, status: 'True' }, { type: Ready, status: 'False', reason: IstiodNotReady }]
- when: istiod does not start
  type: sailoperator.io/v1/Istio
  is: down
  status:
    conditions: [{ type: Reconciled, status: 'True' }, { type: Ready, status: 'False', reason: IstiodNotReady }]
