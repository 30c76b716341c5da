import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Deployment shop/cart';

export default defineContract(check, {
  pass: ['pass-rolling-update', 'pass-no-service', 'pass-alone'],
  fail: {
    'fail-recreate': [
      {
        on,
        message: 'outage',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"strategy":{"type":"RollingUpdate"}}}'`,
        text: 'uses strategy Recreate: each update terminates all 2 Pods, so Service cart is down',
      },
    ],
    'fail-single-wanted': [{ on, message: 'outage' }],
  },
  notApplicable: [
    'na-one-pod',
    'na-disk',
    'na-host-port',
    'na-being-deleted',
    'na-host-network',
    'na-only-leader-is-ready',
  ],
  options: { 'fail-single-wanted': { minReplicas: 1 } },
  healthyWithout: {
    'Deployment spec.(strategy.type)': 'the default strategy is RollingUpdate',
    'Deployment spec.replicas': 'the default is one Pod',
    'Deployment spec.(template.metadata.labels.app)': 'without the label, no Service selects the Pods',
    'Service spec.(selector.app)': 'a Service without this selector does not need the Pods',
  },
});
