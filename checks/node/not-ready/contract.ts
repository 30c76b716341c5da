import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-ready', 'pass-cordoned', 'pass-as-many-as-tolerated'],
  fail: {
    'fail-one-of-two': [
      {
        on: 'Node worker-1',
        message: 'notReady',
        text: 'is NotReady: the container runtime is down',
        evidence: ['KubeletNotReady: container runtime is down', 'kubelet (unknown), runtime (unknown)'],
        fix: null,
        look: 'journalctl -u kubelet -n 100 --no-pager',
      },
    ],
    'fail-several-causes': [
      {
        on: 'Node worker-1',
        message: 'notReady',
        text: 'is NotReady: the container runtime is down, PLEG is not healthy (the runtime lists containers too slowly), the CNI plugin is not ready',
      },
    ],
    'fail-unknown-cause': [
      { on: 'Node worker-1', message: 'notReady', text: 'is NotReady: failed to do something new' },
    ],
    'fail-no-worker-ready': [
      {
        on: 'Node worker-1',
        message: 'noWorkerReady',
        text: 'is NotReady, and no other worker Node is Ready: the container runtime is down',
      },
    ],
    'fail-control-plane-node': [{ on: 'Node cp-1', message: 'notReady' }],
    'fail-single-node': [{ on: 'Node cp-1', message: 'noWorkerReady' }],
    'fail-young-node': [
      {
        on: 'Node worker-1',
        message: 'youngNotReady',
        text: 'is NotReady, but younger than 5m: the CNI plugin is not ready',
      },
    ],
    'fail-more-than-tolerated': [
      { on: 'Node worker-1', message: 'notReady' },
      { on: 'Node worker-2', message: 'notReady' },
    ],
    'fail-container-runtime-stopped': [{ on: 'Node kind-worker', message: 'notReady' }],
  },
  notApplicable: ['na-unknown', 'na-no-condition', 'na-deleted', 'na-removed-by-autoscaler'],
  inconclusive: ['inconclusive-within-grace', 'inconclusive-odd-status'],
  options: { 'pass-as-many-as-tolerated': { maxNotReady: 1 }, 'fail-more-than-tolerated': { maxNotReady: 1 } },
  healthyWithout: {
    'Node (status.conditions[].type)': 'node/heartbeat-lost reports a Node without a Ready condition',
  },
});
