import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Service shop/cart';

export default defineContract(check, {
  pass: ['pass-port-allowed', 'pass-port-by-name', 'pass-range-of-ports', 'pass-every-port', 'pass-one-pod-and-port'],
  fail: {
    'fail-deny-all': [
      { on, message: 'nobody', text: 'is unreachable, because the NetworkPolicies of its Pods deny all ingress: deny' },
    ],
    'fail-port-of-service': [
      {
        on,
        message: 'otherPorts',
        text: 'is unreachable, because the NetworkPolicies of its Pods allow no ingress on 8080/TCP: deny, cart',
      },
    ],
    'fail-other-protocol': [{ on, message: 'otherPorts' }],
  },
  notApplicable: [
    'na-no-policy',
    'na-only-outgoing',
    'na-other-pods',
    'na-network-of-node',
    'na-no-pod',
    'na-no-selector',
    'na-no-endpoint',
    'na-being-deleted',
    'na-pod-finished',
  ],
  inconclusive: ['inconclusive-policy-is-new'],
  healthyWithout: {
    'Service spec.**': 'a Service without a selector targets no Pod',
    'Pod metadata.**': 'a Pod without the label does not belong to the Service',
    'EndpointSlice metadata.**': 'the slice belongs to another Service',
    'EndpointSlice (ports[].port)': 'a Service without a port cannot be reached anyway',
    'NetworkPolicy spec.policyTypes[]': 'a policy for neither direction denies nothing',
    'NetworkPolicy spec.ingress[].(ports[].port)': 'a rule without a port allows every port',
    'NetworkPolicy spec.ingress[].ports[].protocol': 'the protocol is TCP by default',
  },
});
