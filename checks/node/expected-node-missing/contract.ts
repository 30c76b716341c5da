import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Cluster cluster';

export default defineContract(check, {
  pass: ['pass-all-there', 'pass-enough'],
  fail: {
    'fail-name-missing': [
      {
        on: 'Node worker-2',
        message: 'missing',
        text: 'is expected, but does not exist',
        fix: null,
        look: 'kubectl get nodes --show-labels',
      },
    ],
    'fail-too-few': [{ on, message: 'tooFewInAll', text: 'has 1 Ready Node, but expects 2' }],
    'fail-pool-too-small': [{ on, message: 'tooFew', text: 'has 1 Ready Node with the label pool=web, but expects 2' }],
    'fail-too-few-with-label': [{ on, message: 'tooFew' }],
  },
  notApplicable: ['na-nothing-expected'],
  options: {
    'pass-all-there': { expectedNodes: ['worker-1', 'worker-2'] },
    'pass-enough': { minReady: { '': 2, pool: 2, 'pool=web': 1 } },
    'fail-name-missing': { expectedNodes: ['worker-1', 'worker-2'] },
    'fail-too-few': { minReady: { '': 2 } },
    'fail-pool-too-small': { minReady: { 'pool=web': 2 } },
    'fail-too-few-with-label': { minReady: { pool: 2 } },
  },
});
