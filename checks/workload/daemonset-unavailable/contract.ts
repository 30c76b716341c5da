import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'DaemonSet shop/agent';

export default defineContract(check, {
  pass: [
    'pass-all-ready',
    'pass-node-not-ready',
    'pass-node-not-suitable',
    'pass-virtual-node',
    'pass-one-may-be-missing',
    'pass-controller-wants-no-more',
    'pass-pod-waits-for-spare-room',
    'pass-node-is-removed-by-autoscaler',
  ],
  fail: {
    'fail-pod-not-ready': [
      {
        on,
        message: 'short',
        look: 'kubectl describe pod/agent-2 -n shop',
        text: 'has no Ready Pod on 1 of 2 Nodes, such as worker-2',
      },
    ],
    'fail-other-pod-misplaced': [{ on, message: 'short' }],
    'fail-crash-loop': [{ on, message: 'short' }],
    'fail-no-pod-ready': [
      {
        on,
        message: 'most',
        text: 'has no Ready Pod on most of its Nodes: 2 of 2, such as worker-1',
        evidence: [
          'on Node worker-1: Pod shop/agent-1 is Running, Ready False',
          'on Node worker-2: Pod shop/agent-2 is Running, Ready False',
        ],
      },
    ],
    'fail-pod-missing-for-six-minutes': [
      { on: 'DaemonSet shop/agent', message: 'most', look: 'kubectl describe daemonset/agent -n shop' },
    ],
    'fail-pod-is-unschedulable': [{ on: 'DaemonSet shop/agent', message: 'most' }],
  },
  notApplicable: ['na-suits-no-node', 'na-being-deleted'],
  inconclusive: [
    'inconclusive-node-ready-just-now',
    'inconclusive-not-observed',
    'inconclusive-being-updated',
    'inconclusive-pod-missing',
    'inconclusive-not-counted',
    'inconclusive-pod-terminating',
    'inconclusive-pod-missing-for-four-minutes',
    'inconclusive-taint-of-autoscaler-has-no-time',
  ],
  options: { 'pass-one-may-be-missing': { maxUnavailable: 1 } },
  healthyWithout: {
    'Node status.conditions.**': 'other checks report a NotReady Node',
    'Pod status.containerStatuses': 'the Pod is Ready, and no container status reports a crash',
    'Pod status.containerStatuses[]': 'the Pod is Ready, and no container status reports a crash',
    'Pod status.containerStatuses[].lastState.**': 'a container that has never terminated is not in a crash loop',
    'Node status': 'other checks report a NotReady Node',
  },
});
