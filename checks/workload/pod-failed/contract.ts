import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/migrate';

export default defineContract(check, {
  pass: ['pass-succeeded', 'pass-failed-long-ago'],
  fail: {
    'fail-exit-code': [
      {
        on,
        message: 'crashed',
        look: 'kubectl logs pod/migrate -n shop -c migrate --tail=50',
        text: 'has failed, because container migrate terminated with exit code 3',
        evidence: [
          'container backup terminated at 2025-12-31T12:00:00Z with exit code 0; success',
          'container migrate terminated at 2025-12-31T12:01:00Z with exit code 3',
          'log of migrate: 2025-12-31T12:01:00Z error: table orders is locked',
        ],
      },
    ],
    'fail-refused-by-kubelet': [
      {
        on,
        message: 'ended',
        look: 'kubectl describe pod/migrate -n shop',
        text: 'has failed: OutOfcpu: Pod was rejected: Node did not have enough resource: cpu',
      },
    ],
    'fail-node-shut-down': [{ on, message: 'ended' }],
    'fail-old-pod-with-lost-container': [{ on: 'Pod shop/web-1', message: 'ended' }],
    'fail-old-pod-rejected': [{ on: 'Pod shop/web-1', message: 'ended' }],
    'fail-sidecar-was-killed-afterwards': [
      {
        on: 'Pod shop/web-1',
        message: 'crashed',
        text: 'has failed, because container web terminated with exit code 2',
      },
    ],
  },
  notApplicable: ['na-of-job', 'na-of-replica-set', 'na-evicted', 'na-being-deleted'],
  healthyWithout: {
    'Pod status': 'a Pod that no kubelet has acknowledged has not failed',
    'Pod status.phase': 'a Pod without a phase has not failed',
  },
  inconclusive: ['inconclusive-only-start-time'],
});
