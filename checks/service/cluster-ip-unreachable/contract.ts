import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Service shop/web';

export default defineContract(check, {
  pass: ['pass-connected'],
  fail: {
    'fail-one-node': [
      {
        on,
        message: 'unreachable',
        text: 'is unreachable at ClusterIP 10.96.3.4:80 from Node worker-1 (no answer), although its Pods answer',
      },
    ],
    'fail-everywhere': [
      {
        on,
        message: 'nowhere',
        look: `iptables-save -c | sed -nE '/DROP|REJECT/p'`,
        text: 'is unreachable at ClusterIP 10.96.3.4:80 from every tested Node (no answer), although its Pods answer',
      },
    ],
  },
  notApplicable: ['na-pods-silent-too', 'na-headless', 'na-local', 'na-no-endpoint', 'na-udp', 'na-limited'],
  inconclusive: ['inconclusive-replaced', 'inconclusive-not-recorded'],
  healthyWithout: {
    'Service spec.clusterIP': 'a Service without a ClusterIP cannot be tested',
    'Service spec.(ports[])': 'a Service without a port cannot be tested',
    'EndpointSlice metadata.**': 'the EndpointSlice belongs to another Service',
    'EndpointSlice addressType': 'an EndpointSlice of another IP family is not tested',
    'EndpointSlice (ports[].port)': 'a Service without a port cannot be tested',
    'EndpointSlice (endpoints[].addresses[])': 'a Service without a ready endpoint cannot be tested',
    'Document json.(places[])': 'a Node without a probe Pod is not in the sample',
  },
});
