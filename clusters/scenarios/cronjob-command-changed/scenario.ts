import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A CronJob that has succeeded is given a command that fails',
  fails: { 'workload/job-failed': [{ on: 'CronJob cronjob-command-changed/report', message: 'failed' }] },
  healthy: ({ kubectl }) =>
    kubectl(['wait', 'cronjob/report', '--for=jsonpath={.status.lastSuccessfulTime}', '--timeout=120s']),
  works: async ({ kubectl }) => {
    const { status } = JSON.parse(await kubectl(['get', 'cronjob/report', '-o', 'json']));
    return status.lastSuccessfulTime >= status.lastScheduleTime;
  },
});
