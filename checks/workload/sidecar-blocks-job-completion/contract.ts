import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Job shop/import';

export default defineContract(check, {
  pass: [
    'pass-both-run',
    'pass-sidecar',
    'pass-other-has-failed',
    'pass-no-pod',
    'pass-pod-terminating',
    'pass-failed-container-is-restarted',
  ],
  fail: {
    'fail-helper-runs': [
      {
        on,
        message: 'blocked',
        look: 'kubectl logs pod/import-x -n shop -c proxy --tail=50',
        text: 'does not complete: container import has Completed, but container proxy is still running',
        evidence: ['activeDeadlineSeconds is not set', 'container proxy runs image (unknown)'],
      },
    ],
    'fail-main-container-failed': [{ on: 'Job shop/web', message: 'blockedAfterFailure' }],
  },
  notApplicable: ['na-complete', 'na-suspended', 'na-being-deleted'],
  inconclusive: ['inconclusive-ended-just-now'],
  healthyWithout: {
    'Pod spec.(restartPolicy)': 'the kubelet then restarts the container that failed',
    'Pod metadata.ownerReferences.**': 'the Pod then belongs to nothing that the check examines',
    'Pod status': 'a Pod that no kubelet has acknowledged runs nothing',
    'Pod status.containerStatuses.**': 'the check needs one container that has succeeded, and one that runs',
  },
});
