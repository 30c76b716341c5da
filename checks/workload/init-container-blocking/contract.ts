import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: [
    'pass-initialized',
    'pass-runs',
    'pass-longer-run-allowed',
    'pass-second-in-its-time',
    'pass-all-done',
    'pass-image',
    'pass-creating',
    'pass-sidecar-starts',
    'pass-sidecar-crashes',
    'pass-sidecar-runs',
    'pass-sidecar-restarts-later',
    'pass-runs-again-after-success',
  ],
  fail: {
    'fail-crash-loop': [
      {
        on: 'Deployment shop/cart',
        message: 'failed',
        look: 'kubectl logs pod/cart-1 -n shop -c wait --tail=50',
        text: 'is stuck in Init: init container wait (1 of 1) terminated with exit code 1',
        evidence: [
          'on Node worker-1',
          'container wait terminated at 2026-01-01T11:58:00Z with exit code 1; an application error',
          'cannot resolve db',
        ],
      },
    ],
    'fail-ended': [{ on, message: 'failed' }],
    'fail-between-attempts': [{ on, message: 'failed' }],
    'fail-runs-again': [
      { on, message: 'failed', look: 'kubectl logs pod/cart-1 -n shop -c wait --tail=50 --previous' },
    ],
    'fail-runs-too-long': [
      { on, message: 'runsTooLong', text: 'is stuck in Init: init container wait (2 of 2) has run for more than 10m' },
    ],
    'fail-after-reboot': [{ on, message: 'runsTooLong' }],
    'fail-shorter-run-allowed': [{ on, message: 'runsTooLong' }],
    'fail-no-condition': [{ on, message: 'failed' }],
    'fail-sidecar-not-started': [
      { on, message: 'notStarted', text: 'is stuck in Init: sidecar proxy (2 of 2) has not started within 10m' },
    ],
    'fail-sidecar-restarted': [{ on, message: 'notStarted' }],
    'fail-first-sidecar-not-started': [{ on, message: 'notStarted' }],
    'fail-init-container-fails': [{ on: 'Deployment init-container-fails/cart', message: 'failed' }],
    'fail-back-off-without-last-state': [
      {
        on,
        message: 'failed',
        text: 'is stuck in Init: init container wait (1 of 1) terminated with an unknown exit code',
      },
    ],
    'fail-sidecar-just-killed': [{ on, message: 'notStarted' }],
  },
  notApplicable: ['na-deleted', 'na-failed', 'na-no-init-containers', 'na-not-taken-on'],
  inconclusive: [
    'inconclusive-failed-just-now-and-runs-again',
    'inconclusive-no-start',
    'inconclusive-no-status',
    'inconclusive-last-end-not-recorded',
    'inconclusive-sidecar-without-started',
  ],
  options: {
    'pass-longer-run-allowed': { maxInitDuration: '1h' },
    'fail-shorter-run-allowed': { maxInitDuration: '2m' },
  },
  healthyWithout: {
    'Pod status.containerStatuses[].(state.terminated)':
      'a container that has not terminated may be running, and the condition Initialized is then current',
    'Pod status': 'a Pod that no kubelet has acknowledged has started nothing',
    'Pod spec.initContainers[]': 'the Pod has no other init container that blocks it',
    'Pod spec.initContainers': 'a Pod without init containers cannot be stuck in Init',
  },
});
