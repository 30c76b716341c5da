import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-supported', 'pass-containerd-1-still-supported', 'pass-cgroup-v1-still-supported'],
  fail: {
    'fail-containerd-1': [
      { on, message: 'containerd', text: 'runs containerd 1.7.28, and the kubelet of v1.38.0 needs containerd 2' },
    ],
    'fail-vendor-ends-sooner': [{ on, message: 'containerd' }],
    'fail-cgroup-v1': [
      {
        on,
        message: 'cgroup',
        text: 'runs Amazon Linux 2, which uses cgroup v1 by default, and the kubelet of v1.35.0 does not start with cgroup v1',
      },
    ],
    'fail-cgroup-v1-of-enterprise-linux': [{ on, message: 'cgroup' }],
    'fail-cgroup-v1-of-other-systems': Array.from(
      { length: 9 },
      (_, i) => ({ on: `Node worker-${i + 1}`, message: 'cgroup' }) as const,
    ),
  },
  notApplicable: ['na-no-plan', 'na-virtual-node', 'na-being-deleted'],
  inconclusive: ['inconclusive-no-runtime', 'inconclusive-no-os-image', 'inconclusive-unknown-target'],
  settings: {
    'fail-cgroup-v1-of-other-systems': { targetVersion: 'v1.35.0' },
    'inconclusive-unknown-target': { targetVersion: 'latest' },
    'inconclusive-no-os-image': { targetVersion: 'v1.35.0' },
    'pass-supported': { targetVersion: 'v1.38.0' },
    'pass-containerd-1-still-supported': { targetVersion: 'v1.37.0' },
    'pass-cgroup-v1-still-supported': { targetVersion: 'v1.34' },
    'fail-containerd-1': { targetVersion: 'v1.38.0' },
    'fail-vendor-ends-sooner': { targetVersion: 'v1.36.0' },
    'fail-cgroup-v1': { targetVersion: 'v1.35.0' },
    'fail-cgroup-v1-of-enterprise-linux': { targetVersion: 'v1.35' },
    'na-virtual-node': { targetVersion: 'v1.35.0' },
    'na-being-deleted': { targetVersion: 'v1.35.0' },
    'inconclusive-no-runtime': { targetVersion: 'v1.35.0' },
  },
  options: { 'fail-vendor-ends-sooner': { firstWithoutContainerd1: 36 } },
  noScenario: 'the planned version is a setting, which a scenario cannot change while it breaks the cluster',
});
