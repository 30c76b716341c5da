import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Service shop/cart';

export default defineContract(check, {
  pass: ['pass-port-allowed', 'pass-port-by-name', 'pass-range-of-ports', 'pass-every-port', 'pass-one-pod-and-port'],
  fail: {
    'fail-deny-all': [
      {
        on,
        message: 'nobody',
        fix: `echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"allow-cart"},"spec":{"podSelector":{"matchLabels":{"app":"cart"}},"policyTypes":["Ingress"],"ingress":[{"from":[{"podSelector":{}}],"ports":[{"port":8080,"protocol":"TCP"}]}]}}' | kubectl create -n shop -f -`,
        text: 'is unreachable, because the NetworkPolicies of its Pods deny all ingress: deny',
      },
    ],
    'fail-port-of-service': [
      {
        on,
        message: 'otherPorts',
        text: 'is unreachable, because the NetworkPolicies of its Pods allow no ingress on 8080/TCP: deny, cart',
      },
    ],
    'fail-other-protocol': [
      {
        on,
        message: 'otherPorts',
        fix: `kubectl patch networkpolicy/deny -n shop --type=json -p '[{"op":"add","path":"/spec/ingress/0/ports/-","value":{"port":8080,"protocol":"TCP"}}]'`,
      },
    ],
    'fail-port-of-service-undeclared': [
      {
        on: 'Service shop/cart',
        message: 'otherPorts',
        fix: `kubectl patch networkpolicy/deny -n shop --type=json -p '[{"op":"add","path":"/spec/ingress/0/ports/-","value":{"port":8080,"protocol":"TCP"}}]'`,
      },
    ],
    'fail-published-by-ingress': [
      {
        on: 'Service shop/cart',
        message: 'nobody',
        fix: `echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"allow-cart"},"spec":{"podSelector":{"matchLabels":{"app":"cart"}},"policyTypes":["Ingress"],"ingress":[{"ports":[{"port":8080,"protocol":"TCP"}]}]}}' | kubectl create -n shop -f -`,
      },
    ],
    'fail-rules-removed': [
      {
        on: 'Service shop/cart',
        message: 'nobody',
        fix: `kubectl patch networkpolicy/deny -n shop --type=json -p '[{"op":"replace","path":"/spec","value":{"podSelector":{},"ingress":[{"ports":[{"port":8080}]}]}}]'`,
      },
    ],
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
