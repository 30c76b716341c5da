import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: [
    'pass-declared',
    'pass-nothing-declared',
    'pass-declared-by-one-of-two-pods',
    'pass-declared-by-sidecar',
    'pass-name-with-two-numbers',
    'pass-port-in-one-slice-of-two',
    'pass-no-selector',
    'pass-other-revision',
  ],
  fail: {
    'fail-ports-empty': [
      {
        on: 'Service shop/cart',
        message: 'unresolved',
        text: 'port 80/TCP targets a port named web, but the EndpointSlices with ready endpoints serve (none)',
      },
    ],
    'fail-quoted-number': [{ on: 'Service shop/cart', message: 'unresolved' }],
    'fail-one-port-of-two': [{ on: 'Service shop/cart', message: 'unresolved' }],
    'fail-port-in-slice-without-ready-endpoint': [{ on: 'Service shop/cart', message: 'unresolved' }],
    'fail-no-selector-other-port-name': [
      {
        on: 'Service shop/cart',
        message: 'unresolved',
        look: 'kubectl describe endpointslices -n shop -l kubernetes.io/service-name=cart',
      },
    ],
    'fail-undeclared-number': [
      {
        on: 'Service shop/cart',
        message: 'undeclared',
        text: 'port 80/TCP targets 8081/TCP, which is not among the declared ports of 2 Pods: 8080/TCP',
      },
    ],
    'fail-target-port-unset': [{ on: 'Service shop/cart', message: 'undeclared' }],
    'fail-declared-by-init-container': [{ on: 'Service shop/cart', message: 'undeclared' }],
    'fail-declared-by-finished-pod': [
      {
        on: 'Service shop/cart',
        message: 'undeclared',
        fix: `kubectl patch service/cart -n shop --type=json -p '[{"op":"add","path":"/spec/ports/0/targetPort","value":8080}]'`,
      },
    ],
    'fail-other-protocol': [
      {
        on: 'Service shop/cart',
        message: 'undeclared',
        fix: `kubectl patch service/cart -n shop --type=json -p '[{"op":"add","path":"/spec/ports/0/protocol","value":"TCP"}]'`,
        text: 'port 53/UDP targets 5353/UDP, which is not among the declared ports of 1 Pod: 5353/TCP, 8080/TCP',
      },
    ],
    'fail-other-program': [
      {
        on: 'Service shop/cart',
        message: 'otherProgram',
        text: 'port 80/TCP targets 8080/TCP of Deployment cart, but also routes to 1 Pod of Deployment mailer, which declares no port',
      },
    ],
    'fail-port-name-typo': [{ on: 'Service port-name-typo/cart', message: 'unresolved' }],
    'fail-wrong-target-port': [{ on: 'Service wrong-target-port/cart', message: 'undeclared' }],
    'fail-other-program-lacks-a-label': [
      {
        on: 'Service shop/cart',
        message: 'otherProgram',
        fix: `kubectl patch service/cart -n shop -p '{"spec":{"selector":{"tier":"web"}}}'`,
      },
    ],
    'fail-port-of-same-name': [
      {
        on: 'Service shop/cart',
        message: 'undeclared',
        fix: `kubectl patch service/cart -n shop --type=json -p '[{"op":"add","path":"/spec/ports/0/targetPort","value":9090}]'`,
      },
    ],
    'fail-probed-but-undeclared': [{ on: 'Service shop/cart', message: 'undeclared', fix: null }],
    'fail-target-port-patched': [
      {
        on: 'Service shop/cart',
        message: 'undeclared',
        fix: `kubectl patch service/cart -n shop --type=json -p '[{"op":"add","path":"/spec/ports/0/targetPort","value":9090}]'`,
      },
    ],
    'fail-two-declared-ports': [
      {
        on: 'Service shop/cart',
        message: 'undeclared',
        fix: `kubectl patch service/cart -n shop --type=json -p '[{"op":"add","path":"/spec/ports/0/targetPort","value":'<PORT>'}]'`,
      },
    ],
  },
  notApplicable: [
    'na-service-alone',
    'na-no-ready-endpoint',
    'na-headless-without-ports',
    'na-external-name',
    'na-deleted',
  ],
  healthyWithout: {
    'EndpointSlice (endpoints[])': 'service/no-ready-endpoints reports a Service without ready endpoints',
    'EndpointSlice metadata.labels.**': 'a slice without the label belongs to no Service: service/no-ready-endpoints',
    'EndpointSlice endpoints[].(conditions.ready)':
      'an endpoint without the ready condition counts as ready: the slice with both ports counts',
    'Service spec.ports': 'a Service without ports has no targetPort',
    'Service spec.ports[]': 'without the broken port, the Service is healthy',
    'Service spec.selector':
      'the endpoints of a Service without a selector are set by hand, so the ports of Pods do not matter',
    'Service spec.selector.app': 'without its only label, the selector is empty',
    'Pod metadata.(labels.app)': 'a Pod that the Service does not select is not an endpoint',
    'Pod spec.(containers[].ports[])': 'a Pod that declares no port may listen on any port',
    'Pod (status.phase)': 'a Pod that is not known to be finished counts as running',
    'Pod metadata.ownerReferences.**': 'Pods without a controller count as one workload',
    'Pod metadata.ownerReferences': 'Pods without a controller count as one workload',
    'Pod metadata.ownerReferences[].**': 'Pods without a controller count as one workload',
    'Pod status.conditions': 'a Pod that is not known to be Ready gets no traffic',
    'Pod status.conditions[].**': 'a Pod that is not known to be Ready gets no traffic',
  },
});
