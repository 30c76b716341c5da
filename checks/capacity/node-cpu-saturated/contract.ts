import { defineContract } from 'kubefault/testing';
import check from './check.ts';

/** A fixture shows one moment. So a problem in a fixture fails at once, or never. */
const atOnce = { grace: '0s' };
const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-free'],
  fail: {
    'fail-busy': [{ on, message: 'busy', look: 'kubectl describe node/worker-1', text: 'uses 96 % of its 4 CPUs' }],
  },
  notApplicable: ['na-not-ready', 'na-virtual-node'],
  inconclusive: ['inconclusive-not-reported', 'inconclusive-busy-once'],
  options: {
    'inconclusive-not-reported': atOnce,
    'fail-busy': atOnce,
  },
  noScenario: 'The Nodes of kind share the CPUs of the machine, which other programs need.',
});
