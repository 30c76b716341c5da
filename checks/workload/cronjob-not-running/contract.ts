import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'CronJob shop/report';

export default defineContract(check, {
  pass: [
    'pass-on-time',
    'pass-one-missed',
    'pass-resumed',
    'pass-long-job',
    'pass-new',
    'pass-yearly',
    'pass-late',
    'pass-night-in-its-zone',
    'pass-night-in-some-zone',
  ],
  fail: {
    'fail-missed': [
      {
        on,
        message: 'missed',
        look: 'kubectl describe cronjob/report -n shop',
        text: 'has started no Job since 2026-01-01T09:49:00Z, although its schedule 49 * * * * has been due at least twice',
        evidence: [
          'Job report-29454349 is active since 2026-01-01T09:49:00Z',
          '2026-01-01T11:49:00Z FailedCreate: exceeded quota: jobs',
        ],
      },
    ],
    'fail-twice-a-day': [{ on, message: 'missed' }],
    'fail-never-started': [{ on, message: 'missed' }],
    'fail-blocked': [
      {
        on,
        message: 'blocked',
        fix: 'kubectl delete job/report-29453400 -n shop',
        text: 'has started no Job since 2026-01-01T05:00:00Z, because Job report-29453400 is still active and concurrencyPolicy is Forbid',
      },
    ],
    'fail-suspended': [
      {
        on,
        message: 'suspended',
        fix: `kubectl patch cronjob/report -n shop -p '{"spec":{"suspend":false}}'`,
        text: 'has been suspended since its last start at 2025-12-02T02:00:00Z',
      },
    ],
    'fail-weekdays': [{ on: 'CronJob shop/report', message: 'missed' }],
    'fail-morning-in-its-zone': [{ on: 'CronJob shop/report', message: 'missed' }],
  },
  notApplicable: ['na-suspended-lately', 'na-template', 'na-never-starts', 'na-being-deleted'],
  inconclusive: ['inconclusive-no-creation-time'],
  healthyWithout: {
    'CronJob spec.schedule': 'the API server rejects a CronJob without a schedule',
    'CronJob status.(lastScheduleTime)': 'a suspended CronJob that has never run is a template for Jobs',
    'CronJob status': 'a suspended CronJob that has never run is a template for Jobs',
  },
});
