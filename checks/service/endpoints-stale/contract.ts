import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Service shop/cart';

export default defineContract(check, {
  pass: [
    'pass-equal',
    'pass-unready-published',
    'pass-being-deleted-pod',
    'pass-pod-of-other-family',
    'pass-unusual-endpoints',
  ],
  fail: {
    'fail-pod-missing': [
      {
        on,
        message: 'missing',
        text: 'routes no traffic to Ready Pods that are missing from its EndpointSlices: cart-2',
        evidence: ['EndpointSlice cart-a has 1 endpoint'],
      },
    ],
    'fail-endpoints-null': [{ on, message: 'missing' }],
    'fail-no-slice': [{ on, message: 'missing' }],
    'fail-address-changed': [
      {
        on,
        message: 'stale',
        look: 'kubectl describe service/cart -n shop',
        text: 'routes traffic to stale endpoints: 10.0.0.8 (Pod cart-1 has another IP address)',
      },
    ],
    'fail-pod-replaced': [{ on, message: 'stale' }],
    'fail-still-ready': [{ on, message: 'stale' }],
  },
  notApplicable: ['na-no-selector', 'na-external-name', 'na-other-controller', 'na-being-deleted'],
  inconclusive: ['inconclusive-ready-just-now', 'inconclusive-pod-gone'],
  healthyWithout: {
    'Service spec.selector': 'Kubernetes does not manage the endpoints of a Service without a selector',
    'Service spec.selector.**': 'Kubernetes does not manage the endpoints of a Service without a selector',
    'Pod metadata.labels': 'the selector does not match a Pod without the label',
    'Pod metadata.labels.**': 'the selector does not match a Pod without the label',
    'Pod metadata.uid': 'the API server gives every Pod a uid',
    'Pod status': 'a Pod that no kubelet has acknowledged is not Ready',
    'Pod status.**': 'a Pod without the condition Ready is not Ready yet',
    'EndpointSlice metadata.labels.**': 'an EndpointSlice without the managed-by label belongs to another controller',
    'EndpointSlice endpoints[].**': 'an endpoint without a targetRef does not come from the EndpointSlice controller',
    'EndpointSlice endpoints[]': 'an endpoint that is not listed gets no traffic',
  },
});
