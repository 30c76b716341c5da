import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Service shop/web';

export default defineContract(check, {
  pass: ['pass-connected'],
  fail: {
    'fail-silent-everywhere': [{ on, message: 'unreachable' }],
    'fail-other-node-with-policies': [
      { on, message: 'unreachable', look: `iptables-save -c | sed -nE '/DROP|REJECT/p'` },
    ],
    'fail-maybe-policy': [
      {
        on,
        message: 'maybePolicy',
        text: 'routes to Pod shop/web-1 at 10.244.1.7:8080, which is unreachable from every tested Node (no answer). A policy of cilium.io may deny the test',
      },
    ],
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
        fix: `kubectl patch service/web -n shop --type=json -p '[{"op":"add","path":"/spec/ports/0/targetPort","value":'<PORT>'}]'`,
        text: 'routes to Pod shop/web-1 at 10.244.1.7:8080, where no process listens (connection refused)',
      },
    ],
    'fail-refused-from-one-node': [{ on, message: 'unreachable' }],
    'fail-refused-and-silent': [{ on, message: 'unreachable' }],
  },
  notApplicable: [
    'na-external-name',
    'na-limited',
    'na-no-endpoint',
    'na-published-not-ready',
    'na-published-terminating',
  ],
  inconclusive: ['inconclusive-replaced', 'inconclusive-not-recorded'],
  healthyWithout: {
    'Service spec.(ports[])': 'a Service without a port cannot be tested',
    'EndpointSlice metadata.**': 'the EndpointSlice belongs to another Service',
    'EndpointSlice addressType': 'an EndpointSlice of another IP family is not tested',
    'EndpointSlice (ports[].port)': 'a Service without a port cannot be tested',
    'EndpointSlice (endpoints[].addresses[])': 'a Service without a ready endpoint cannot be tested',
    'Document json.(places[])': 'a Node without a probe Pod is not in the sample',
  },
});
