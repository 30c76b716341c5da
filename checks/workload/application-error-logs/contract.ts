import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const pod = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: ['pass-few', 'pass-recovered', 'pass-outside-of-sample', 'pass-words-that-contain-errors'],
  fail: {
    'fail-connection-refused': [
      {
        on: pod,
        message: 'errors',
        look: 'kubectl logs pod/cart-1 -n shop -c cart --since=15m',
        text: 'container cart is ready, but logged 5 errors in 15 minutes: dial tcp 10.96.0.7:3306: connect: connection refused',
      },
    ],
    'fail-fatal': [{ on: pod, message: 'errors' }],
    'fail-certificate-expired': [{ on: pod, message: 'errors' }],
    'fail-disk-full': [{ on: pod, message: 'errors' }],
    'fail-server-unavailable': [{ on: pod, message: 'errors' }],
    'fail-each-error': [
      { on: pod, message: 'errors' },
      { on: pod, message: 'errors' },
      { on: pod, message: 'errors' },
      { on: pod, message: 'errors' },
      { on: pod, message: 'errors' },
      { on: pod, message: 'errors' },
      { on: pod, message: 'errors' },
    ],
  },
  notApplicable: ['na-not-ready', 'na-finished'],
  healthyWithout: {
    'Pod status.**': 'only a Pod that has started writes a log',
    'Pod spec.containers.**': 'a Pod without containers writes no log',
  },
});
