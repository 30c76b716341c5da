import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-resized'],
  fail: {
    'fail-infeasible': [
      {
        on: 'Pod shop/cart',
        message: 'infeasible',
        fix: `kubectl patch pod/cart -n shop --subresource=resize -p '{"spec":{"containers":[{"name":"cart","resources":{"requests":{"cpu":"10m"}}}]}}'`,
      },
    ],
    'fail-deferred': [{ on: 'Pod shop/cart', message: 'deferred' }],
    'fail-error': [
      {
        on: 'Pod shop/cart',
        message: 'stuck',
        text: 'has a resize that does not finish: cannot decrease memory limits',
      },
    ],
    'fail-before-v1-33': [{ on: 'Pod shop/cart', message: 'infeasible', fix: null }],
  },
  notApplicable: ['na-finished'],
  inconclusive: ['inconclusive-deferred-just-now'],
  healthyWithout: { 'Pod status.**': 'the kubelet removes the conditions when a resize is done' },
});
