import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'HorizontalPodAutoscaler shop/cart';

export default defineContract(check, {
  pass: ['pass-active', 'pass-scaling-disabled', 'pass-limited'],
  fail: {
    'fail-no-metrics': [
      {
        on,
        message: 'inactive',
        look: 'kubectl describe horizontalpodautoscaler/cart -n shop',
        text: 'cannot compute the replica count of Deployment cart: FailedGetResourceMetric: the HPA was unable to compute the replica count: unable to get metrics for resource cpu',
        evidence: ['containers without requests: proxy'],
      },
    ],
    'fail-no-target': [
      {
        on,
        message: 'cannotScale',
        text: 'cannot scale Deployment cart: FailedGetScale: the HPA controller was unable to get the target scale: deployments.apps "cart" not found',
      },
    ],
    'fail-both': [{ on, message: 'cannotScale' }],
    'fail-ambiguous-selector': [
      { on, message: 'inactive' },
      { on: 'HorizontalPodAutoscaler shop/cart-2', message: 'inactive' },
    ],
    'fail-no-conditions': [
      {
        on,
        message: 'ignored',
        fix: null,
        text: 'has no conditions: no controller has reconciled it, so Deployment cart is not scaled',
      },
    ],
    'fail-conditions-null': [{ on, message: 'ignored' }],
    'fail-external-metric-of-stateful-set': [{ on, message: 'inactive' }],
    'fail-custom-metric-of-replica-set': [{ on, message: 'inactive' }],
    'fail-autoscaler-without-metrics': [
      { on: 'HorizontalPodAutoscaler autoscaler-without-metrics/cart', message: 'inactive' },
    ],
    'fail-autoscaler-target-typo': [
      { on: 'HorizontalPodAutoscaler autoscaler-target-typo/cart', message: 'cannotScale' },
    ],
    'fail-request-missing': [
      {
        on: 'HorizontalPodAutoscaler shop/cart',
        message: 'inactive',
        fix: 'kubectl set resources deployment/cart -n shop -c proxy --requests=cpu=<REQUEST>',
      },
    ],
    'fail-target-misspelt': [
      {
        on: 'HorizontalPodAutoscaler shop/cart',
        message: 'cannotScale',
        fix: `kubectl patch horizontalpodautoscaler/cart -n shop -p '{"spec":{"scaleTargetRef":{"apiVersion":"apps/v1","kind":"Deployment","name":"cart"}}}'`,
      },
    ],
    'fail-target-is-custom-resource': [
      {
        on: 'HorizontalPodAutoscaler shop/cart',
        message: 'cannotScale',
        fix: null,
        look: 'kubectl describe horizontalpodautoscaler/cart -n shop',
      },
    ],
  },
  notApplicable: ['na-deleted'],
  inconclusive: [
    'inconclusive-metrics-not-there-yet',
    'inconclusive-made-just-now',
    'inconclusive-half-of-the-conditions',
  ],
});
