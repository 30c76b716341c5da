import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';
const elsewhere = 'node/heartbeat-lost reports a Node without a Ready condition';

export default defineContract(check, {
  pass: ['pass-none', 'pass-other-pressure', 'pass-taint-left-behind'],
  fail: {
    'fail-one-of-two': [
      {
        on,
        message: 'pressed',
        text: 'reports PIDPressure: kubelet has insufficient PID available',
        evidence: [
          '1 Pod evicted from this Node, such as shop/web-1',
          '2026-01-01T11:30:00Z EvictionThresholdMet: Attempting to reclaim pids',
        ],
        fix: null,
        look: 'ps -eo nlwp,pid,comm --sort=-nlwp | head',
      },
    ],
    'fail-just-now': [{ on, message: 'pressed' }],
    'fail-other-node-ready-just-now': [{ on, message: 'pressed' }],
    'fail-cordoned': [{ on, message: 'pressed' }],
    'fail-not-ready': [{ on, message: 'pressed' }],
    'fail-no-message': [{ on, message: 'pressed', text: 'reports PIDPressure: the kubelet gives no reason' }],
    'fail-only-worker': [
      {
        on,
        message: 'everywhere',
        text: 'reports PIDPressure, like every schedulable Node: kubelet has insufficient PID available',
      },
    ],
    'fail-single-node': [{ on, message: 'everywhere' }],
    'fail-all': [
      { on, message: 'everywhere' },
      { on: 'Node worker-2', message: 'everywhere' },
    ],
    'fail-process-ids-short': [{ on: 'Node kind-worker2', message: 'pressed' }],
  },
  notApplicable: ['na-unknown', 'na-never-reported', 'na-virtual-node', 'na-deleted'],
  inconclusive: ['inconclusive-no-condition', 'inconclusive-odd-status'],
  healthyWithout: {
    'Node status': elsewhere,
    'Node status.conditions': elsewhere,
  },
});
