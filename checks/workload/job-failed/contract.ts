import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Job shop/import';

export default defineContract(check, {
  pass: ['pass-complete', 'pass-one-pod-failed', 'pass-later-job-succeeded', 'pass-failed-long-ago'],
  fail: {
    'fail-backoff-limit': [
      {
        on,
        message: 'failed',
        look: 'kubectl describe job/import -n shop',
        text: 'has failed: BackoffLimitExceeded: Job has reached the specified backoff limit',
        evidence: ['3 failed and 0 succeeded Pods, backoffLimit 2'],
      },
    ],
    'fail-night-misconfigured': [
      {
        on: 'Job kubefault/night',
        message: 'failed',
        look: 'kubectl logs pod/night-1 -n kubefault -c kubefault --tail=50',
      },
    ],
    'fail-other-program': [{ on: 'Job kubefault/night', message: 'failed' }],
    'fail-last-pods-end': [{ on, message: 'failed' }],
    'fail-earlier-job-succeeded': [{ on: 'CronJob shop/import', message: 'failed' }],
    'fail-later-job-has-another-task': [
      { on: 'CronJob shop/db', message: 'failed' },
      { on: 'Database shop/db', message: 'failed' },
    ],
    'fail-cron-job-changed': [
      {
        on: 'Job shop/report-29454420',
        message: 'failed',
        fix: `kubectl patch cronjob/report -n shop -p '{"spec":{"jobTemplate":{"spec":{"template":{"spec":{"containers":[{"name":"report","args":["--all"]}]}}}}}}' && kubectl delete job/report-29454420 -n shop`,
        look: 'kubectl logs pod/report-29454420-b -n shop -c report --tail=50',
      },
    ],
  },
  notApplicable: ['na-night-blocked', 'na-night-could-not-tell', 'na-being-deleted'],
  healthyWithout: {
    'Job status.conditions.**': 'a Job without a condition still runs',
    'Job status': 'a new Job has no status',
  },
});
