- when: no trigger has work
  type: keda.sh/v1alpha1/ScaledObject
  is: healthy
  status: { conditions: [{ type: Ready, status: 'True' }, { type: Active, status: 'False' }, { type: Fallback, status: 'False' }] }
- when: the fallback replaces a trigger that fails
  type: keda.sh/v1alpha1/ScaledObject
  is: degraded
  says: Fallback is True
  links: [HorizontalPodAutoscaler shop/keda-hpa-cart]
  status: { hpaName: keda-hpa-cart, conditions: [{ type: Ready, status: 'True' }, { type: Fallback, status: 'True' }] }
- when: it is paused
  type: keda.sh/v1alpha1/ScaledObject
  is: normal
  status: { conditions: [{ type: Ready, status: Unknown }, { type: Paused, status: 'True' }] }
- when: only one direction is paused, and the trigger fails
  type: keda.sh/v1alpha1/ScaledObject
  is: degraded
  metadata: { annotations: { autoscaling.keda.sh/paused-scale-in: 'true' } }
  status: { conditions: [{ type: Ready, status: 'False', reason: TriggerError }, { type: Paused, status: 'True' }] }
- when: one of its triggers fails
  type: keda.sh/v1alpha1/ScaledObject
  age: 5
  is: degraded
  status: { conditions: [{ type: Ready, status: Unknown, reason: PartialTriggerError }] }
- when: its autoscaler gets no metrics
  type: keda.sh/v1alpha1/ScaledObject
  is: degraded
  status:
    conditions: [{ type: Ready, status: 'True' }, { type: HPAActive, status: 'False', reason: HPAMetricsUnavailable }]
- when: it is new
  type: keda.sh/v1alpha1/ScaledJob
  age: 1
  is: progressing
  status: { conditions: [{ type: Ready, status: Unknown }, { type: Active, status: Unknown }] }
