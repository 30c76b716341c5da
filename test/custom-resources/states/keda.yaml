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
