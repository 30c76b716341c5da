import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'The first Job of a CronJob never completes, and concurrencyPolicy is Forbid',
  fails: { 'workload/cronjob-not-running': [{ on: 'CronJob job-blocks-next-job/report', message: 'blocked' }] },
  options: { 'workload/cronjob-not-running': { late: '1s', longestRun: '1m' } },
  // Only the first Job hangs.
  fault: async ({ eventually, kubectl }) => {
    await eventually('the first Job', async () => (await kubectl(['get', 'jobs', '-o', 'name'])).trim() !== '');
    const path = '/spec/jobTemplate/spec/template/spec/containers/0/command';
    await kubectl([
      'patch',
      'cronjob/report',
      '--type=json',
      '-p',
      JSON.stringify([{ op: 'replace', path, value: ['true'] }]),
    ]);
  },
  works: async ({ kubectl }) =>
    (await kubectl(['get', 'cronjob/report', '-o', 'jsonpath={.status.lastSuccessfulTime}'])) !== '',
  // The first Job starts within a minute, and then two starts have to be missed.
  within: 360,
});
