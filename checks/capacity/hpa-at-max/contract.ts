import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'HorizontalPodAutoscaler shop/cart';

export default defineContract(check, {
  pass: ['pass-within-range', 'pass-at-minimum', 'pass-scaling-up'],
  fail: {
    'fail-at-maximum': [
      {
        on,
        message: 'atMaximum',
        fix: `kubectl patch horizontalpodautoscaler/cart -n shop -p '{"spec":{"maxReplicas":9}}'`,
        text: 'is ScalingLimited (TooManyReplicas): Deployment cart needs more than maxReplicas 5',
        evidence: ['cpu: 140 % of the requests, target 80 %'],
      },
    ],
    'fail-never-scaled': [
      {
        on,
        message: 'atMaximum',
        fix: `kubectl patch horizontalpodautoscaler/cart -n shop -p '{"spec":{"maxReplicas":'<NUMBER>'}}'`,
      },
    ],
    'fail-maximum-lowered': [
      {
        on: 'HorizontalPodAutoscaler shop/cart',
        message: 'atMaximum',
        fix: `kubectl patch horizontalpodautoscaler/cart -n shop -p '{"spec":{"maxReplicas":20}}'`,
      },
    ],
    'fail-target-lowered': [
      {
        on: 'HorizontalPodAutoscaler shop/cart',
        message: 'atMaximum',
        fix: `kubectl patch horizontalpodautoscaler/cart -n shop -p '{"spec":{"maxReplicas":'<NUMBER>'}}'`,
      },
    ],
  },
  notApplicable: ['na-fixed-size', 'na-no-metrics', 'na-being-deleted'],
  inconclusive: ['inconclusive-at-maximum-just-now', 'inconclusive-no-conditions', 'inconclusive-not-limited-yet'],
});
