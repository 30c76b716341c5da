import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-connected', 'pass-local'],
  fail: {
    'fail-one-node-with-policies': [{ on: 'Service shop/web', message: 'unreachable' }],
    'fail-every-node': [
      { on: 'Service shop/web', message: 'unreachable', look: `iptables-save -c | sed -nE '/DROP|REJECT/p'` },
    ],
    'fail-maybe-policy': [{ on: 'Service shop/web', message: 'maybePolicy' }],
    'fail-one-node': [
      {
        on: 'Service shop/web',
        message: 'unreachable',
        text: 'is unreachable at NodePort 30080 of Node worker-1 (no answer), although ClusterIP 10.96.3.4:80 answers',
      },
    ],
  },
  notApplicable: ['na-limited', 'na-no-endpoint', 'na-cluster-ip', 'na-service-silent-too'],
  inconclusive: ['inconclusive-replaced', 'inconclusive-not-recorded'],
  healthyWithout: {
    'EndpointSlice metadata.**': 'the EndpointSlice belongs to another Service',
    'EndpointSlice addressType': 'an EndpointSlice of another IP family is not tested',
    'EndpointSlice (ports[].port)': 'a Service without a port cannot be tested',
    'EndpointSlice (endpoints[].addresses[])': 'a Service without a ready endpoint cannot be tested',
    'Service spec.(ports[].nodePort)': 'a Service without a NodePort cannot be tested',
    'Node status.**': 'a Node without an InternalIP cannot be tested',
  },
});
