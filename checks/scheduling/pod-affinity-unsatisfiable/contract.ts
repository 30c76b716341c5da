import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-3';

export default defineContract(check, {
  pass: ['pass-other-reason'],
  fail: {
    'fail-anti-affinity': [
      {
        on,
        message: 'unsatisfied',
        fix: null,
        text: 'is unschedulable: its pod anti-affinity excludes 2 Nodes',
        evidence: [
          "0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't match pod anti-affinity rules. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.",
        ],
      },
    ],
    'fail-anti-affinity-of-others': [{ on, message: 'unsatisfied' }],
    'fail-affinity': [{ on, message: 'unsatisfied' }],
    'fail-topology-spread': [
      { on, message: 'unsatisfied', text: 'is unschedulable: its topology spread constraints exclude 1 Node' },
    ],
    'fail-old-pod-in-the-way': [
      {
        on: 'Deployment shop/cart',
        message: 'unsatisfied',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'`,
      },
    ],
    'fail-old-pod-on-cordoned-node': [{ on: 'Deployment shop/cart', message: 'unsatisfied', fix: null }],
  },
  notApplicable: ['na-no-scheduler', 'na-has-node', 'na-being-deleted', 'na-waits-for-spare-room'],
  inconclusive: ['inconclusive-within-grace', 'inconclusive-no-message'],
  healthyWithout: {
    'Pod status': 'other checks report a Pod that no scheduler has processed',
    'Pod status.conditions.**': 'other checks report a Pod that no scheduler has processed',
  },
});
