- when: it is ready
  type: kyverno.io/v1/ClusterPolicy
  is: healthy
  status: { conditions: [{ type: Ready, status: 'True', reason: Succeeded }] }
- when: the webhook lacks it
  type: kyverno.io/v1/Policy
  is: degraded
  status: { conditions: [{ type: Ready, status: 'False', reason: Failed }] }
- when: no controller has seen it
  type: kyverno.io/v1/ClusterPolicy
  is: no-status
- when: it is ready
  type: policies.kyverno.io/v1/ValidatingPolicy
  is: healthy
  status: { conditionStatus: { ready: true, conditions: [{ type: WebhookConfigured, status: 'True' }] } }
- when: the reports controller lacks a permission
  type: policies.kyverno.io/v1/NamespacedValidatingPolicy
  is: degraded
  says: RBACPermissionsGranted
  status: { conditionStatus: { ready: false, conditions: [{ type: RBACPermissionsGranted, status: 'False' }] } }
- when: it is new
  type: kyverno.io/v2/UpdateRequest
  age: 1
  is: progressing
  status: { state: Pending }
- when: the object cannot be generated
  type: kyverno.io/v2/UpdateRequest
  is: degraded
  status: { state: Failed }
