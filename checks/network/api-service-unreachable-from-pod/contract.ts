import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-connected'],
  fail: {
    'fail-maybe-policy': [{ on, message: 'maybePolicy' }],
    'fail-one-node-with-policies': [{ on, message: 'nothingAnswers' }],
    'fail-service-with-policies': [{ on, message: 'serviceFails' }],
    'fail-service': [
      {
        on,
        message: 'serviceFails',
        text: 'has Pods that cannot reach the API server at ClusterIP 10.96.0.1:443 (no answer), although the API server answers at 10.0.0.1:6443',
      },
    ],
    'fail-everything': [
      {
        on,
        message: 'nothingAnswers',
        look: `iptables-save -c | sed -nE '/DROP|REJECT/p'`,
        text: 'has Pods that reach the API server neither at ClusterIP 10.96.0.1:443 (no answer) nor at 10.0.0.1:6443 (no route)',
      },
    ],
  },
  notApplicable: ['na-outside-of-sample', 'na-no-service', 'na-no-cluster-ip'],
  inconclusive: ['inconclusive-no-pod', 'inconclusive-no-endpoint', 'inconclusive-not-recorded'],
  healthyWithout: {
    'Service spec.clusterIP': 'a Service without a ClusterIP cannot be tested',
    'Document json.(places[])': 'a Node without a probe Pod is not in the sample',
  },
});
