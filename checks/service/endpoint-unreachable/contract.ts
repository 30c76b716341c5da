import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Service shop/web';

export default defineContract(check, {
  pass: ['pass-connected'],
  fail: {
    'fail-other-node': [
      {
        on,
        message: 'unreachable',
        text: 'routes to Pod shop/web-1 at 10.244.1.7:8080, which is unreachable from Node worker-1 (no answer)',
      },
    ],
    'fail-refused': [
      {
        on,
        message: 'refused',
        text: 'routes to Pod shop/web-1 at 10.244.1.7:8080, where no process listens (connection refused)',
      },
    ],
    'fail-refused-from-one-node': [{ on, message: 'unreachable' }],
    'fail-refused-and-silent': [{ on, message: 'unreachable' }],
  },
  notApplicable: ['na-external-name', 'na-limited', 'na-no-endpoint'],
  inconclusive: ['inconclusive-not-recorded'],
  healthyWithout: {
    'Service spec.(ports[])': 'a Service without a port cannot be tested',
    'EndpointSlice metadata.**': 'the EndpointSlice belongs to another Service',
    'EndpointSlice addressType': 'an EndpointSlice of another IP family is not tested',
    'EndpointSlice (ports[].port)': 'a Service without a port cannot be tested',
    'EndpointSlice (endpoints[].addresses[])': 'a Service without a ready endpoint cannot be tested',
    'Document json.(places[])': 'a Node without a probe Pod is not in the sample',
  },
});
