import { defineContract } from 'kubefault/testing';
import check from './check.ts';

/** A fixture shows one moment. So a problem in a fixture fails at once, or never. */
const atOnce = { grace: '0s' };
const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-enough'],
  fail: {
    'fail-low': [
      { on, message: 'low', look: 'kubectl describe node/worker-1', text: 'has only 768Mi of 8Gi memory available' },
    ],
  },
  notApplicable: ['na-not-ready', 'na-virtual-node'],
  inconclusive: ['inconclusive-not-reported', 'inconclusive-low-once'],
  options: {
    'inconclusive-not-reported': atOnce,
    'fail-low': atOnce,
  },
  noScenario: 'The Nodes of kind share the memory of the machine, which other programs need.',
});
