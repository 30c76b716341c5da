import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node cp-1';

export default defineContract(check, {
  pass: ['pass-all-rules', 'pass-no-service', 'pass-rules-without-chain-count'],
  fail: {
    'fail-one-missing': [
      { on, message: 'missing', text: 'has no iptables rules for 1 of 1 Services with ready endpoints: shop/web' },
    ],
    'fail-none': [{ on, message: 'missing' }],
  },
  notApplicable: ['na-no-kube-proxy', 'na-no-machine'],
  inconclusive: [
    'inconclusive-no-machine',
    'inconclusive-not-recorded',
    'inconclusive-other-mode',
    'inconclusive-no-chains',
  ],
  // A fixture shows one moment. So a problem in a fixture fails at once, or never.
  options: {
    'fail-one-missing': { grace: '0s' },
    'fail-none': { grace: '0s' },
    'inconclusive-other-mode': { grace: '0s' },
    'inconclusive-no-chains': { grace: '0s' },
  },
  healthyWithout: {
    'Pod metadata.(labels.k8s-app)': 'a cluster without kube-proxy has other rules',
    'Service spec.(clusterIP)': 'a Service without a ClusterIP has no rule',
    'Service spec.(ports[])': 'a Service without a port has no rule',
    'EndpointSlice metadata.**': 'the EndpointSlice belongs to another Service',
    'EndpointSlice (ports[].port)': 'a Service without a port has no rule',
    'EndpointSlice (endpoints[])': 'a Service without an endpoint has no rule',
  },
});
