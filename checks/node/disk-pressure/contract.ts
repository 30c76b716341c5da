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
        text: 'reports DiskPressure: kubelet has disk pressure',
        evidence: [
          '1 Pod evicted from this Node, such as shop/web-1',
          '2026-01-01T11:30:00Z EvictionThresholdMet: Attempting to reclaim ephemeral-storage',
          '2026-01-01T11:31:00Z FreeDiskSpaceFailed: Failed to garbage collect required amount of images',
          '2026-01-01T11:32:00Z ImageGCFailed: failed to get imageFs info',
          '2026-01-01T11:33:00Z ContainerGCFailed: context deadline exceeded',
        ],
        fix: null,
        look: 'du -xh -d 3 /var/lib /var/log | sort -h | tail -n 20',
      },
    ],
    'fail-just-now': [{ on, message: 'pressed' }],
    'fail-other-node-ready-just-now': [{ on, message: 'pressed' }],
    'fail-cordoned': [{ on, message: 'pressed' }],
    'fail-not-ready': [{ on, message: 'pressed' }],
    'fail-no-message': [{ on, message: 'pressed', text: 'reports DiskPressure: the kubelet gives no reason' }],
    'fail-only-worker': [
      {
        on,
        message: 'everywhere',
        text: 'reports DiskPressure, like every schedulable Node: kubelet has disk pressure',
      },
    ],
    'fail-single-node': [{ on, message: 'everywhere' }],
    'fail-all': [
      { on, message: 'everywhere' },
      { on: 'Node worker-2', message: 'everywhere' },
    ],
    'fail-disk-nearly-full': [{ on: 'Node kind-worker2', message: 'pressed' }],
  },
  notApplicable: ['na-unknown', 'na-never-reported', 'na-deleted'],
  inconclusive: ['inconclusive-no-condition', 'inconclusive-odd-status'],
  healthyWithout: {
    'Node status': elsewhere,
    'Node status.conditions': elsewhere,
  },
});
