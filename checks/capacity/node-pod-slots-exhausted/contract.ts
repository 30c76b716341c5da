import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: [
    'pass-empty-node',
    'pass-room-elsewhere',
    'pass-finished-pod',
    'pass-pod-lacks-memory',
    'pass-about-to-be-scheduled',
  ],
  fail: {
    'fail-pod-waits': [{ on, message: 'full', text: 'has 2 of at most 2 Pods, and 1 Pod is Pending (Too many pods)' }],
    'fail-pod-is-being-deleted': [{ on, message: 'full' }],
    'fail-all-full': [
      { on, message: 'nearlyFull', text: 'has 2 of at most 2 Pods, and no other Node has more room' },
      { on: 'Node worker-2', message: 'nearlyFull' },
    ],
  },
  notApplicable: ['na-cordoned', 'na-not-ready', 'na-being-deleted'],
  inconclusive: ['inconclusive-no-allocatable'],
  healthyWithout: { 'Pod spec.nodeName': 'a Pod without a Node uses no slot' },
});
