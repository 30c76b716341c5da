import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const [cart, web, budget] = ['ReplicaSet shop/cart', 'ReplicaSet shop/web', 'PodDisruptionBudget shop/cart'];
const drain = { rehearsal: { action: 'drain', nodes: ['worker-1'] } } as const;

const pass = ['pass-everything-in-place'] as const;
const inconclusive = ['inconclusive-unknown-node', 'inconclusive-other-scheduler'] as const;
const fail = {
  'fail-no-room': [
    {
      on: cart,
      message: 'staysShort',
      text: 'stays short after the drain of worker-1: 1 of 2 Pods does not return. The new Pod is unschedulable (1 Node: drained; 1 Node: insufficient cpu). Uncordoning heals this',
    },
  ],
  'fail-room-for-one-of-two': [
    { on: cart, message: 'mayStayShort' },
    { on: web, message: 'mayStayShort' },
  ],
  'fail-budget-allows-none': [
    {
      on: budget,
      message: 'blocks',
      text: 'blocks the drain of worker-1: it needs 1 Ready Pod, and has only 1',
      fix: `kubectl patch poddisruptionbudget/cart -n shop --type=merge -p '{"spec":{"minAvailable":null,"maxUnavailable":1}}'`,
    },
  ],
  'fail-budget-and-room-for-one': [
    { on: budget, message: 'mayBlock' },
    { on: cart, message: 'mayStayShort' },
    { on: web, message: 'mayStayShort' },
  ],
  'fail-placeholder': [{ on: 'ReplicaSet shop/spare', message: 'yields' }],
  'fail-only-pod': [{ on: cart, message: 'interrupted' }],
  'fail-tolerates-cordon': [{ on: cart, message: 'returns' }],
  'fail-upgrade-of-only-node': [{ on: cart, message: 'shortWhileCordoned' }],
} as const;

export default defineContract(check, {
  pass,
  fail,
  inconclusive,
  notApplicable: ['na-no-rehearsal'],
  settings: {
    ...Object.fromEntries([...pass, ...inconclusive, ...Object.keys(fail)].map(fixture => [fixture, drain])),
    'fail-upgrade-of-only-node': { rehearsal: { action: 'upgrade' } },
  },
  healthyWithout: {
    'Pod spec.nodeName': 'a Pod without a Node is not evicted, and takes up no room',
    'Pod spec.containers.**': 'a Pod without requests fits on every Node',
    'Pod status.**': 'a Pod that is not Ready is no loss',
  },
  noScenario: 'A run does not select this check. test/e2e/rehearsal.test.ts drains a kind cluster, and compares.',
});
