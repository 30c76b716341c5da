import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-connected'],
  fail: {
    'fail-service': [
      {
        on,
        message: 'serviceFails',
        text: 'has Pods that cannot reach the API server at ClusterIP 10.96.0.1:443 (no answer), although 10.0.0.1:6443 responds',
      },
    ],
    'fail-everything': [
      {
        on,
        message: 'nothingAnswers',
        text: 'has Pods that cannot reach the API server at ClusterIP 10.96.0.1:443 (no answer) or at 10.0.0.1:6443',
      },
    ],
  },
  notApplicable: ['na-outside-of-sample', 'na-no-service', 'na-no-cluster-ip'],
  inconclusive: ['inconclusive-no-pod', 'inconclusive-no-endpoint', 'inconclusive-not-recorded'],
  healthyWithout: {
    'Service spec.clusterIP': 'a Service without a ClusterIP cannot be tested',
  },
});
