import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart';

export default defineContract(check, {
  pass: ['pass-controlled', 'pass-data-in-memory'],
  fail: {
    'fail-alone': [
      {
        on,
        message: 'alone',
        fix: null,
        look: 'kubectl get pod/cart -n shop -o yaml',
        text: 'has no controller: kubectl drain worker-1 cannot delete the Pod without --force, and nothing recreates the Pod',
      },
    ],
    'fail-data-on-disk': [
      {
        on: 'ReplicaSet shop/cart',
        message: 'localData',
        text: 'has emptyDir data that a drain of Node worker-1 deletes: work',
      },
    ],
  },
  notApplicable: ['na-young', 'na-system', 'na-critical', 'na-static', 'na-not-scheduled', 'na-finished'],
  inconclusive: ['inconclusive-no-creation-time'],
  options: { 'fail-data-on-disk': { includeEmptyDir: true }, 'pass-data-in-memory': { includeEmptyDir: true } },
  healthyWithout: {
    'Pod spec.nodeName': 'an unscheduled Pod blocks no drain',
    'Pod spec.(volumes[].emptyDir)': 'only emptyDir volumes lose their data',
  },
});
