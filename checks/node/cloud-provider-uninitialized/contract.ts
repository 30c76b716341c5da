import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-initialised', 'pass-no-taints', 'pass-other-taint'],
  fail: {
    'fail-one-of-two': [
      {
        on,
        message: 'uninitialized',
        text: 'is unschedulable until a cloud controller manager removes its uninitialized taint',
        fix: null,
        look: 'kubectl describe node/worker-1',
      },
    ],
    'fail-every-worker': [
      {
        on,
        message: 'everyWorker',
        text: 'is uninitialized, like every worker Node: Pods stay Pending and wait for a cloud controller manager',
        evidence: [
          'providerID (none), 1 address',
          'Lease kube-system/cloud-controller-manager was renewed at 2026-01-01T11:00:00Z',
          'Pod kube-system/lab-cloud-controller-manager-1 is Pending, Ready unknown',
          '1 unscheduled Pod without a toleration for its taints',
        ],
      },
      { on: 'Node worker-2', message: 'everyWorker' },
    ],
    'fail-single-node': [{ on: 'Node cp-1', message: 'everyWorker' }],
    'fail-control-plane-only': [{ on: 'Node cp-1', message: 'uninitialized' }],
    'fail-initialised-by-hand-before': [{ on, message: 'uninitialized' }],
    'fail-cloud-controller-missing': [{ on: 'Node kind-worker2', message: 'uninitialized' }],
  },
  notApplicable: ['na-being-deleted'],
  inconclusive: ['inconclusive-joined-just-now', 'inconclusive-age-not-known'],
  healthyWithout: {
    'Node spec.(taints[])': 'a Node without the taint is initialized',
    'Node spec.taints[].key': 'a taint without a key is not the uninitialized taint',
  },
});
