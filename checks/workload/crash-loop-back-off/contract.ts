import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: [
    'pass-running',
    'pass-survived-the-window',
    'pass-second-restart',
    'pass-last-run-was-long',
    'pass-restarted-after-clean-exit',
    'pass-shorter-window',
    'pass-not-started',
  ],
  fail: {
    'fail-back-off': [
      {
        on: 'Deployment shop/cart',
        message: 'backOff',
        text: 'container cart is in CrashLoopBackOff after 7 restarts, last exit code 1',
        evidence: [
          'on Node worker-1',
          'container cart terminated at 2026-01-01T11:59:15Z with exit code 1; Error; an application error',
          'log of cart: 2026-01-01T11:59:15Z fatal: DATABASE_URL is not set',
        ],
      },
    ],
    'fail-init-container': [{ on: 'Pod shop/cart-1', message: 'backOff' }],
    'fail-sidecar-beside-healthy-container': [{ on: 'Pod shop/cart-1', message: 'backOff' }],
    'fail-exit-code-zero': [{ on: 'Pod shop/cart-1', message: 'backOff' }],
    'fail-running-for-a-moment': [
      {
        on: 'Pod shop/cart-1',
        message: 'flapping',
        text: 'container cart is between two crashes after 7 restarts, last exit code 1',
      },
    ],
    'fail-terminated-for-a-moment': [{ on: 'Pod shop/cart-1', message: 'flapping' }],
    'fail-cron-job-changed': [{ on: 'Pod shop/report-29454420-b', message: 'backOff' }],
    'fail-cron-job-changed-again': [{ on: 'Pod shop/report-29454420-b', message: 'backOff' }],
  },
  notApplicable: ['na-finished', 'na-deleted'],
  inconclusive: [
    'inconclusive-no-status-of-container',
    'inconclusive-waiting-without-reason',
    'inconclusive-last-end-not-recorded',
    'inconclusive-statefulset-just-updated',
    'inconclusive-init-container-just-started',
    'inconclusive-within-grace',
  ],
  options: { 'pass-shorter-window': { flapWindow: '30s' } },
  healthyWithout: {
    'Pod status': 'a Pod that no kubelet has acknowledged has started nothing',
  },
});
