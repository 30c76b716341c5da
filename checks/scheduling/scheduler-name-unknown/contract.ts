import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: ['pass-found-no-node', 'pass-scheduler-at-work'],
  fail: {
    'fail-unknown': [
      {
        on,
        message: 'unknown',
        fix: null,
        text: 'is Pending with schedulerName gpu-scheduler, and no such scheduler has processed the Pod',
      },
    ],
    'fail-scheduler-removed': [
      { on, message: 'unknown', evidence: ['gpu-scheduler last scheduled a Pod at 2026-01-01T11:00:00Z'] },
    ],
    'fail-misspelt': [
      {
        on: 'Deployment shop/cart',
        message: 'unknown',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"template":{"spec":{"schedulerName":"default-scheduler"}}}}'`,
      },
    ],
  },
  notApplicable: ['na-default-scheduler', 'na-known-scheduler', 'na-scheduled', 'na-being-deleted'],
  inconclusive: ['inconclusive-created-just-now'],
  settings: { 'na-known-scheduler': { schedulers: ['default-scheduler', 'gpu-scheduler'] } },
  healthyWithout: { 'Pod spec.schedulerName': 'the default scheduler then schedules the Pod' },
});
