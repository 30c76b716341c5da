import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-ready'],
  fail: {
    'fail-not-ready': [
      {
        on: 'Queue shop/cart',
        message: 'fails',
        text: 'reports a failure: Ready is False: NoDisk: disk is full',
        look: 'kubectl describe queue.shop.example.com/cart -n shop',
      },
    ],
    'fail-phase': [
      { on: 'Queue shop/cart', message: 'fails', text: 'reports a failure: status.phase is Failed: quota exceeded' },
    ],
    'fail-same-name-in-two-groups': [
      { on: 'Cluster shop/cart', message: 'fails', look: 'kubectl describe cluster.db.example.com/cart -n shop' },
      { on: 'Cluster shop/cart', message: 'fails', look: 'kubectl describe cluster.cache.example.com/cart -n shop' },
    ],
  },
  notApplicable: ['na-paused', 'na-not-understood', 'na-with-sheet', 'na-step-of-run', 'na-old-single-run'],
  inconclusive: ['inconclusive-young'],
  healthyWithout: { '* status.**': 'an object that reports no failure is skipped' },
});
