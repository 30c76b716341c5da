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
        look: 'kubectl logs pod/cart-7c9f-x2x4b -n shop -c cart --tail=50',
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
        look: 'kubectl logs pod/cart-1 -n shop -c cart --tail=50 --previous',
        text: 'container cart is between two crashes after 7 restarts, last exit code 1',
      },
    ],
    'fail-terminated-for-a-moment': [{ on: 'Pod shop/cart-1', message: 'flapping' }],
    'fail-cron-job-changed': [
      {
        on: 'CronJob shop/report',
        message: 'backOff',
        fix: `kubectl patch cronjob/report -n shop -p '{"spec":{"jobTemplate":{"spec":{"template":{"spec":{"containers":[{"name":"report","args":null}]}}}}}}' && kubectl delete job/report-29454420 -n shop`,
        look: 'kubectl logs pod/report-29454420-b -n shop -c report --tail=50',
      },
    ],
    'fail-fourth-crash-of-new-pod': [{ on: 'Pod shop/cart-1', message: 'backOff' }],
    'fail-cron-job-changed-again': [
      {
        on: 'CronJob shop/report',
        message: 'backOff',
        fix: null,
        look: 'kubectl logs pod/report-29454420-b -n shop -c report --tail=50',
      },
    ],
  },
  notApplicable: ['na-finished', 'na-deleted'],
  inconclusive: [
    'inconclusive-no-status-of-container',
    'inconclusive-waiting-without-reason',
    'inconclusive-last-end-not-recorded',
    'inconclusive-statefulset-just-updated',
    'inconclusive-init-container-just-started',
    'inconclusive-within-grace',
    'inconclusive-database-just-started',
  ],
  options: { 'pass-shorter-window': { flapWindow: '30s' } },
  healthyWithout: {
    'Pod status': 'a Pod that no kubelet has acknowledged has started nothing',
  },
});
