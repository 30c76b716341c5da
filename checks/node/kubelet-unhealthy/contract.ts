import { defineContract } from 'kubefault/testing';
import check from './check.ts';

/** A fixture shows one moment. So a problem in a fixture fails at once, or never. */
const atOnce = { grace: '0s' };
const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-ok', 'pass-refuses'],
  fail: {
    'fail-no-answer': [{ on, message: 'noAnswer' }],
    'fail-check-failed': [{ on, message: 'unhealthy' }],
    'fail-cannot-ask': [{ on, message: 'cannotAsk' }],
  },
  notApplicable: ['na-virtual'],
  inconclusive: ['inconclusive-not-recorded'],
  options: { 'fail-no-answer': atOnce, 'fail-check-failed': atOnce, 'fail-cannot-ask': atOnce },
});
