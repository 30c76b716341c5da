import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/web-1';

export default defineContract(check, {
  pass: ['pass-two-failures', 'pass-failures-long-ago', 'pass-started-since', 'pass-earlier-pod'],
  fail: {
    'fail-several-workloads': [
      { on, message: 'noSandbox' },
      { on: 'Pod bank/db-1', message: 'noSandbox' },
      { on: 'StatefulSet shop/queue', message: 'noSandbox' },
      { on: 'Node worker-1', message: 'nodeFails' },
    ],
    'fail-plugin-missing': [
      {
        on,
        message: 'noSandbox',
        text: 'cannot start, because its Pod sandbox cannot be created: a CNI plugin is missing on the Node (8 failures)',
        evidence: [
          'on Node worker-1',
          '2026-01-01T11:59:00Z Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "4c1f": plugin type="ptp" failed (add): failed to find plugin "ptp" in path [/opt/cni/bin]',
        ],
      },
    ],
    'fail-each-attempt-alone': [
      {
        on,
        message: 'noSandbox',
        text: 'cannot start, because its Pod sandbox cannot be created: no IP address is available for the Pod (3 failures)',
      },
    ],
    'fail-sandbox-not-removed': [
      {
        on,
        message: 'noSandbox',
        text: 'cannot start, because its Pod sandbox cannot be created: a CNI plugin is missing on the Node (9 failures)',
      },
    ],
    'fail-unknown-message': [
      {
        on,
        message: 'noSandbox',
        text: 'cannot start, because its Pod sandbox cannot be created: Failed to create pod sandbox: the runtime says no (5 failures)',
      },
    ],
    'fail-network-not-ready': [
      {
        on,
        message: 'noSandbox',
        text: 'cannot start, because its Pod sandbox cannot be created: the network of the Node is not ready (20 failures)',
      },
    ],
    'fail-after-reboot': [
      { on, message: 'noSandbox', look: 'kubectl get pods -A -o wide --field-selector spec.nodeName=worker-1' },
    ],
    'fail-fewer-allowed': [{ on, message: 'noSandbox' }],
    'fail-event-without-time': [{ on, message: 'noSandbox' }],
  },
  notApplicable: ['na-pod-alone', 'na-being-deleted', 'na-finished'],
  inconclusive: ['inconclusive-events-not-recorded'],
  healthyWithout: {
    'Pod spec.nodeName': 'a Pod without a Node has no sandbox yet',
    'Document json.items[]': 'without the Event the kubelet has reported no failure',
    'Document json.items[].reason': 'an Event of another reason is about something else',
    'Document json.items[].count': 'an Event without a count happened once',
  },
  options: { 'fail-fewer-allowed': { minCount: 2 } },
});
