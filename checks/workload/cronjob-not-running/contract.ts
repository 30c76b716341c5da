import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'CronJob shop/report';

export default defineContract(check, {
  pass: ['pass-on-time', 'pass-one-missed', 'pass-resumed', 'pass-long-job', 'pass-new', 'pass-yearly'],
  fail: {
    'fail-missed': [
      {
        on,
        message: 'missed',
        text: 'has started no Job since 2026-01-01T09:00:00Z, although its schedule 0 * * * * has a start at least every 1h',
      },
    ],
    'fail-twice-a-day': [{ on, message: 'missed' }],
    'fail-never-started': [{ on, message: 'missed' }],
    'fail-blocked': [
      {
        on,
        message: 'blocked',
        text: 'has started no Job since 2026-01-01T02:00:00Z, because report-29453400 still runs and concurrencyPolicy is Forbid',
      },
    ],
    'fail-suspended': [
      { on, message: 'suspended', text: 'has been suspended since its last start at 2025-10-01T02:00:00Z' },
    ],
  },
  notApplicable: ['na-suspended-lately', 'na-template', 'na-never-starts', 'na-being-deleted'],
  inconclusive: ['inconclusive-no-creation-time'],
  healthyWithout: {
    'CronJob spec.schedule': 'the API server refuses a CronJob without a schedule',
    'CronJob status.(lastScheduleTime)': 'a suspended CronJob that has never run is a template for Jobs',
    'CronJob status': 'a suspended CronJob that has never run is a template for Jobs',
  },
});
