import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const finding = { on: 'ReplicaSet shop/cart', message: 'staysShort' } as const;
const drain = { rehearsal: { action: 'drain', nodes: ['worker-1'] } } as const;

export default defineContract(check, {
  pass: ['pass-secret-exists'],
  fail: {
    'fail-secret-deleted': [
      {
        ...finding,
        text: 'stays short once its Pod leaves worker-1: the new Pod cannot start: Secret cart does not exist',
      },
    ],
    'fail-key-renamed': [finding],
  },
  notApplicable: ['na-no-rehearsal'],
  settings: { 'pass-secret-exists': drain, 'fail-secret-deleted': drain, 'fail-key-renamed': drain },
  healthyWithout: {
    'Pod spec.nodeName': 'a Pod without a Node is not replaced',
    'Pod spec.containers.**': 'a Pod without the reference needs no Secret',
    'Pod status.**': 'a Pod that is not Ready is no loss',
  },
  noScenario: 'A run does not select this check. test/e2e/rehearsal.test.ts drains a kind cluster, and compares.',
});
