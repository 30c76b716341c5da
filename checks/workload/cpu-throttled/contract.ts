import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: ['pass-free', 'pass-idle'],
  fail: {
    'fail-throttled': [
      {
        on,
        message: 'throttled',
        fix: `kubectl get pod/cart-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"containers":[{"name":"cart","resources":{"limits":{"cpu":"'<LIMIT>'"}}}]}}' -o json | kubectl replace --force -f -`,
        text: 'container cart is throttled by its CPU limit of 100m in 26 % of its CFS periods',
      },
    ],
    'fail-on-fargate': [{ on, message: 'throttled' }],
    'fail-native-sidecar': [{ on: 'Pod shop/cart-1', message: 'throttled' }],
  },
  notApplicable: [
    'na-no-limit',
    'na-not-started',
    'na-finished',
    'na-no-node-name',
    'na-virtual-kubelet',
    'na-fargate-without-counters',
  ],
  inconclusive: ['inconclusive-no-counters'],
  healthyWithout: {
    'Pod spec.initContainers.**': 'a Pod need not have a native sidecar with a limit',
    'Pod spec.**': 'a container without a limit is not throttled',
    'Pod status.**': 'a Pod that is not running yet has no counters',
  },
});
