import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-all-connected'],
  fail: {
    'fail-maybe-policy': [{ on, message: 'maybePolicy' }],
    'fail-every-pair-with-policies': [
      { on, message: 'everyNode', look: `iptables-save -c | sed -nE '/DROP|REJECT/p'` },
    ],
    'fail-one-node-with-policies': [{ on, message: 'unreachable' }],
    'fail-one-node': [
      {
        on,
        message: 'unreachable',
        text: 'has Pods that cannot exchange traffic with Pods on Node worker-2, Node worker-3 (no answer)',
      },
    ],
    'fail-two-nodes': [
      { on, message: 'unreachable' },
      { on: 'Node worker-2', message: 'unreachable' },
    ],
    'fail-every-pair': [
      {
        on,
        message: 'everyNode',
        text: 'has Pods that cannot exchange traffic with Pods on any other tested Node (no answer)',
      },
    ],
    'fail-large-packets': [
      {
        on,
        message: 'stalled',
        look: 'ip link',
        text: 'has Pods that connect to Pods on Node worker-2, but large packets are dropped',
      },
    ],
  },
  notApplicable: ['na-one-place', 'na-outside-of-sample'],
  inconclusive: ['inconclusive-no-pod', 'inconclusive-not-recorded'],
  healthyWithout: {
    'Document json.(places[])': 'a Node without a probe Pod is not in the sample',
  },
});
