import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';
const noDetector = 'a Node without such a condition has no detector';

export default defineContract(check, {
  pass: ['pass-no-problem', 'pass-unknown-status', 'pass-other-types-well', 'pass-some-left-behind'],
  fail: {
    'fail-read-only-filesystem': [
      {
        on,
        message: 'severe',
        text: 'has the problem condition ReadonlyFilesystem: FilesystemIsReadOnly: Remounting filesystem read-only',
        evidence: ['2026-01-01T11:29:00Z IOError: Buffer I/O error on dev sda1'],
        fix: null,
        look: 'kubectl describe node/worker-1',
      },
    ],
    'fail-kube-proxy-unhealthy': [{ on, message: 'severe' }],
    'fail-frequent-restarts': [
      {
        on,
        message: 'problem',
        text: 'has the problem condition FrequentKubeletRestart: FrequentKubeletRestart: Found 6 matching logs, which meets the threshold of 5',
      },
    ],
    'fail-several': [
      { on, message: 'severe' },
      { on, message: 'problem' },
    ],
    'fail-no-heartbeat': [{ on, message: 'severe' }],
    'fail-out-of-disk': [{ on, message: 'severe' }],
    'fail-written-once': [{ on, message: 'severe' }],
    'fail-other-type': [
      {
        on,
        message: 'unlisted',
        text: 'has the condition VMEventScheduled=True, which may be a problem: VMEventScheduled: Redeploy Scheduled',
      },
    ],
    'fail-other-type-counts': [{ on, message: 'problem' }],
    'fail-not-well': [{ on, message: 'unlisted' }],
    'fail-unhealthy': [{ on, message: 'unlisted' }],
    'fail-own-type': [{ on, message: 'problem' }],
    'fail-filesystem-read-only': [{ on: 'Node kind-worker2', message: 'severe' }],
    'fail-remaining-known-types': [
      { on, message: 'severe' },
      { on, message: 'severe' },
      { on, message: 'severe' },
      { on, message: 'severe' },
      { on, message: 'severe' },
      { on, message: 'problem' },
      { on, message: 'problem' },
      { on, message: 'problem' },
      { on, message: 'problem' },
    ],
  },
  notApplicable: [
    'na-no-detector',
    'na-kind-node',
    'na-all-left-behind',
    'na-k3s-server',
    'na-other-type-ignored',
    'na-deleted',
    'na-reported-by-other-checks',
  ],
  inconclusive: ['inconclusive-odd-status', 'inconclusive-heartbeat-unreadable'],
  options: {
    'fail-other-type-counts': { unknownTypes: 'fail' },
    'na-other-type-ignored': { unknownTypes: 'ignore' },
    'fail-own-type': { problemConditions: ['RaidDegraded'] },
  },
  healthyWithout: {
    'Node (status.conditions[])': noDetector,
  },
});
