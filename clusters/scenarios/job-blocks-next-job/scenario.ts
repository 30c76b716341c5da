import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'The first Job of a CronJob never completes, and concurrencyPolicy is Forbid',
  fails: { 'workload/cronjob-not-running': [{ on: 'CronJob job-blocks-next-job/report', message: 'blocked' }] },
  options: { 'workload/cronjob-not-running': { late: '1s', longestRun: '1m' } },
  // The first Job starts within a minute, and then two starts have to be missed.
  within: 360,
});
