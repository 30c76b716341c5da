import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: [
    'pass-running',
    'pass-failed-by-itself',
    'pass-evicted-long-ago',
    'pass-drained',
    'pass-one-may-be-evicted',
    'pass-not-failed-yet',
  ],
  fail: {
    'fail-of-deployment': [
      {
        on: 'Deployment shop/cart',
        message: 'evicted',
        look: 'kubectl describe pod/cart-5d9-1 -n shop',
        text: 'was Evicted from Node worker-1: The node was low on resource: memory.',
      },
    ],
    'fail-three-of-deployment': [
      {
        on: 'Deployment shop/cart',
        message: 'evictedOften',
        text: 'was Evicted from Node worker-1, like 2 other Pods: The node was low on resource: memory.',
      },
    ],
    'fail-without-controller': [
      {
        on: 'Pod shop/cart-5d9-1',
        message: 'lost',
        text: 'was Evicted from Node worker-1, and no controller replaces it: The node was low on resource: memory.',
      },
    ],
    'fail-without-condition': [{ on: 'Deployment shop/cart', message: 'evicted' }],
    'fail-two-without-time': [{ on: 'Deployment shop/cart', message: 'evicted' }],
    'fail-old-pod-with-lost-container': [{ on: 'Pod shop/web-1', message: 'lost' }],
    'fail-old-pod-rejected': [{ on: 'Pod shop/web-1', message: 'lost' }],
  },
  notApplicable: ['na-being-deleted'],
  options: { 'pass-one-may-be-evicted': { maxEvictions: 1 } },
  healthyWithout: {
    'Pod status': 'a Pod that no kubelet has acknowledged was not evicted',
    'Pod status.phase': 'only a Failed Pod was evicted',
    'Pod status.reason': 'an evicted Pod has the reason Evicted',
  },
  inconclusive: ['inconclusive-only-start-time'],
});
