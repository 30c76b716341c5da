import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'CronJob kube-system/etcd-backup';

export default defineContract(check, {
  pass: ['pass-last-night', 'pass-weekly', 'pass-new', 'pass-monthly', 'pass-quarterly', 'pass-hourly'],
  fail: {
    'fail-other-commands': [
      { on: 'CronJob backup/script', message: 'stale', fix: null, look: 'kubectl describe cronjob/script -n backup' },
      { on: 'CronJob backup/k3s', message: 'stale' },
      { on: 'CronJob backup/talos', message: 'stale' },
      { on: 'CronJob backup/openshift', message: 'stale' },
    ],
    'fail-stale': [
      {
        on,
        message: 'stale',
        text: 'has not backed up etcd since 2025-12-30T02:01:00Z',
        evidence: ['2026-01-01T11:30:00Z FailedCreate: Error creating job: exceeded quota: jobs'],
      },
    ],
    'fail-suspended': [
      {
        on,
        message: 'suspended',
        fix: 'kubectl patch cronjob/etcd-backup -n kube-system -p \'{"spec":{"suspend":false}}\'',
        text: 'is suspended, and has not backed up etcd since 2025-12-30T02:01:00Z',
      },
    ],
    'fail-by-command': [{ on: 'CronJob kube-system/nightly', message: 'never', text: 'has never backed up etcd' }],
    'fail-named-in-options': [{ on: 'CronJob backup/nightly', message: 'stale' }],
    'fail-monthly': [{ on: 'CronJob kube-system/etcd-snapshot', message: 'stale' }],
    'fail-quarterly': [{ on: 'CronJob kube-system/backup-etcd', message: 'stale' }],
    'fail-hourly': [
      { on: 'CronJob kube-system/snapshot-etcd', message: 'stale' },
      { on: 'CronJob kube-system/hourly', message: 'stale' },
    ],
  },
  notApplicable: ['na-other-cronjob', 'na-being-deleted'],
  inconclusive: ['inconclusive-no-time'],
  options: { 'fail-named-in-options': { cronJob: 'backup/nightly' } },
  healthyWithout: {
    'CronJob spec.(jobTemplate.spec.template.spec.containers[].command[])': 'the command shows what the CronJob does',
  },
});
