import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-connected'],
  fail: {
    'fail-silent': [
      {
        on: 'Node worker-1',
        message: 'unreachable',
        text: 'fails hairpin traffic: its Pods cannot reach themselves through their own Service (no answer)',
      },
    ],
  },
  notApplicable: ['na-no-service-works', 'na-own-pod', 'na-outside-of-sample'],
  inconclusive: ['inconclusive-refused', 'inconclusive-no-pod', 'inconclusive-not-recorded'],
  healthyWithout: {
    'Document json.(places[].service)': 'a run without probe Pods has no test Service',
    'Service spec.clusterIP': 'if no Service can be reached, another check reports it',
  },
});
