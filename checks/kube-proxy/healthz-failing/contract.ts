import { defineContract } from 'kubefault/testing';
import check from './check.ts';

/** A fixture shows one moment. So a problem in a fixture fails at once, or never. */
const atOnce = { grace: '0s' };
const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-ok'],
  fail: {
    'fail-stale': [{ on, message: 'unhealthy' }],
    'fail-refused': [{ on, message: 'refused' }],
  },
  notApplicable: ['na-no-proxy', 'na-not-ready'],
  inconclusive: ['inconclusive-not-recorded'],
  options: { 'fail-stale': atOnce, 'fail-refused': atOnce },
  healthyWithout: {
    'Pod metadata.**': 'a Pod without the label is not one of kube-proxy',
    'Pod spec.**': 'a Pod without a Node does not run',
  },
});
