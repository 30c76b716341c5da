import { defineContract } from 'kubefault/testing';
import check from './check.ts';

/** A fixture shows one moment. So a problem in a fixture fails at once, or never. */
const atOnce = { grace: '0s' };
const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-ok', 'pass-no-answer'],
  fail: {
    'fail-forbidden': [{ on, message: 'refuses' }],
    'fail-unauthorized': [{ on, message: 'refuses' }],
    'fail-certificate': [{ on, message: 'untrusted' }],
  },
  notApplicable: ['na-virtual'],
  inconclusive: ['inconclusive-not-recorded'],
  options: { 'fail-forbidden': atOnce, 'fail-unauthorized': atOnce, 'fail-certificate': atOnce },
});
