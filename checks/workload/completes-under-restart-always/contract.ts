import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/report-1';

export default defineContract(check, {
  pass: [
    'pass-few-restarts',
    'pass-runs-again',
    'pass-crashes',
    'pass-stopped-by-probe',
    'pass-probe-fails-at-edge-of-run',
    'pass-ran-ten-minutes',
    'pass-rebooted-twice',
  ],
  fail: {
    'fail-waits-for-restart': [
      {
        on,
        message: 'completes',
        look: 'kubectl logs pod/report-1 -n shop -c report --tail=50',
        text: 'container report exits with code 0 (Completed), and was restarted 5 times',
        evidence: ['container report terminated at 2026-01-01T11:58:15Z with exit code 0; Completed; success'],
      },
    ],
    'fail-runs-for-a-moment': [
      { on, message: 'completes', look: 'kubectl logs pod/report-1 -n shop -c report --tail=50 --previous' },
    ],
    'fail-with-probe-that-succeeds': [{ on, message: 'completes' }],
    'fail-stopped-by-probe-earlier': [{ on, message: 'completes' }],
    'fail-probe-event-is-unrelated': [
      { on, message: 'completes' },
      { on: 'Pod shop-2/report-1', message: 'completes' },
      { on: 'Pod shop-3/report-1', message: 'completes' },
    ],
    'fail-ran-nine-minutes': [{ on: 'Pod shop/web-1', message: 'completes' }],
  },
  notApplicable: ['na-restart-on-failure', 'na-being-deleted'],
  inconclusive: ['inconclusive-end-not-recorded', 'inconclusive-no-status-of-container'],
  healthyWithout: { 'Pod status': 'a Pod that no kubelet has acknowledged has started nothing' },
});
