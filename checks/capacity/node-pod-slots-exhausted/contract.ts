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
    'pass-at-ratio',
    'pass-pod-waits-for-spare-room',
  ],
  fail: {
    'fail-pod-waits': [{ on, message: 'full', text: 'has 2 of at most 2 Pods, and 1 Pod is Pending (Too many pods)' }],
    'fail-pod-is-being-deleted': [
      { on, message: 'full', look: 'kubectl get pods -A -o wide --field-selector spec.nodeName=worker-1' },
    ],
    'fail-all-full': [
      { on, message: 'nearlyFull', text: 'has 2 of at most 2 Pods, and no other Node has more room' },
      { on: 'Node worker-2', message: 'nearlyFull' },
    ],
  },
  notApplicable: ['na-cordoned', 'na-not-ready', 'na-being-deleted', 'na-tainted'],
  inconclusive: ['inconclusive-no-allocatable', 'inconclusive-pod-waits-for-a-minute'],
  healthyWithout: {
    'Node spec.(taints[])': 'an empty Node without the taint has room for the Pods',
    'Node spec.unschedulable': 'an empty Node that is not cordoned has room for the Pods',
    'Node metadata.deletionTimestamp': 'an empty Node that is not being deleted has room for the Pods',
    'Node status.conditions.**': 'an empty Node that does not report NotReady has room for the Pods',
    'Pod spec.nodeName': 'a Pod without a Node uses no slot',
  },
  options: { 'pass-at-ratio': { maxRatio: 0.5 } },
});
