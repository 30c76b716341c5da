import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'The CronJob that backs up etcd is suspended',
  fails: {
    'maintenance/etcd-backup-stale': [{ on: 'CronJob etcd-backup-suspended/etcd-backup', message: 'suspended' }],
  },
  // By default, the last backup may be more than a day old.
  options: { 'maintenance/etcd-backup-stale': { maxAge: '10s' } },
  works: async ({ kubectl }) =>
    (await kubectl(['get', 'cronjob/etcd-backup', '-o', 'jsonpath={.status.lastSuccessfulTime}'])) !== '',
});
