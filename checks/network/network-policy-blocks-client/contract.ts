import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: [
    'pass-admitted',
    'pass-namespace-admitted',
    'pass-admitted-by-address',
    'pass-no-service',
    'pass-other-pods',
    'pass-one-server-open',
    'pass-server-finished',
    'pass-no-endpoint',
    'pass-needed-port-open',
    'pass-own-service',
  ],
  fail: {
    'fail-only-metrics-open': [
      {
        on,
        message: 'notAdmitted',
        fix: `echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"catalog-from-cart-1"},"spec":{"podSelector":{"matchLabels":{"app":"catalog"}},"policyTypes":["Ingress"],"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"cart"}}}],"ports":[{"port":80,"protocol":"TCP"}]}]}}' | kubectl create -n shop -f -`,
      },
    ],
    'fail-other-client': [
      {
        on,
        message: 'notAdmitted',
        text: 'needs Service shop/catalog, but the NetworkPolicies of the Service deny ingress from the Pod: catalog',
      },
    ],
    'fail-other-namespace': [
      {
        on,
        message: 'notAdmitted',
        fix: `echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"catalog-from-cart-1"},"spec":{"podSelector":{"matchLabels":{"app":"catalog"}},"policyTypes":["Ingress"],"ingress":[{"from":[{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"shop"}},"podSelector":{"matchLabels":{"app":"cart"}}}],"ports":[{"port":8080,"protocol":"TCP"}]}]}}' | kubectl create -n data -f -`,
      },
    ],
    'fail-egress': [
      {
        on,
        message: 'notLetOut',
        text: 'needs Service shop/catalog, but the NetworkPolicies of the Pod deny egress to the Service: cart',
      },
    ],
    'fail-egress-other-port': [
      {
        on,
        message: 'notLetOut',
        fix: `echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"cart-1-to-catalog"},"spec":{"podSelector":{"matchLabels":{"app":"cart"}},"policyTypes":["Egress"],"egress":[{"to":[{"podSelector":{"matchLabels":{"app":"catalog"}}}],"ports":[{"port":8080,"protocol":"TCP"}]}]}}' | kubectl create -n shop -f -`,
      },
    ],
    'fail-client-patched-out': [
      {
        on: 'Pod shop/cart-1',
        message: 'notAdmitted',
        fix: `kubectl patch networkpolicy/catalog -n shop --type=json -p '[{"op":"replace","path":"/spec","value":{"podSelector":{"matchLabels":{"app":"catalog"}},"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"cart"}}}]}]}}]'`,
      },
    ],
  },
  notApplicable: ['na-no-policy', 'na-network-of-node', 'na-no-address'],
  inconclusive: ['inconclusive-policy-is-new'],
  healthyWithout: {
    'EndpointSlice ports[].name': 'service/no-ready-endpoints reports a port without endpoints',
    'Pod spec.**': 'a container that names no Service needs no access to a Service',
    'Pod status.**': 'a Pod without an IP address sends no traffic',
    'Service spec.**': 'a Service without a selector targets no Pod',
    'Pod metadata.**': 'a Pod without the label does not belong to the Service',
    'EndpointSlice metadata.**': 'the slice belongs to another Service',
    'EndpointSlice (ports[].port)': 'a Service without a port cannot be reached anyway',
    'NetworkPolicy spec.policyTypes[]': 'a policy for neither direction denies nothing',
    'NetworkPolicy spec.**': 'a policy without rules for a direction denies nothing there',
  },
});
