import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Service shop/cart';

export default defineContract(check, {
  pass: [
    'pass-declared',
    'pass-two-numbers',
    'pass-declared-by-sidecar',
    'pass-udp',
    'pass-number-beside-name',
    'pass-finished-pod-lacks-it',
    'pass-deleted-pod-lacks-it',
  ],
  fail: {
    'fail-unnamed': [
      {
        on,
        message: 'unresolved',
        text: 'port 80/TCP has targetPort http, but none of its Pods declares a TCP port with this name; they declare (unnamed) 8080/TCP',
      },
    ],
    'fail-nothing-declared': [
      {
        on,
        message: 'unresolved',
        text: 'port 80/TCP has targetPort http, but none of its Pods declares a TCP port with this name; they declare no port',
      },
    ],
    'fail-other-name': [
      {
        on,
        message: 'unresolved',
        text: 'port 80/TCP has targetPort http, but none of its Pods declares a TCP port with this name; they declare metrics 9100/TCP, web 8080/TCP',
      },
    ],
    'fail-other-protocol': [
      {
        on,
        message: 'unresolved',
        text: 'port 53/UDP has targetPort dns, but none of its Pods declares a UDP port with this name; they declare dns 5353/TCP',
      },
    ],
    'fail-some-pods': [
      {
        on,
        message: 'partly',
        text: 'port 80/TCP has targetPort http, but a TCP port with this name is missing in 1 of its 3 Pods; the affected Pods declare web 8080/TCP',
        evidence: ['Pod shop/cart-2 lacks the named port'],
      },
    ],
    'fail-declared-by-init-container': [{ on, message: 'unresolved' }],
    'fail-two-ports': [
      { on, message: 'unresolved' },
      { on, message: 'unresolved' },
    ],
    'fail-sidecar-before-v1-33': [
      {
        on,
        message: 'onlySidecar',
        fix: `kubectl patch service/cart -n shop --type=json -p '[{"op":"add","path":"/spec/ports/0/targetPort","value":8080}]'`,
        text: 'port 80/TCP has targetPort http, a TCP port of a sidecar, but Kubernetes v1.32.9 does not resolve named ports of sidecars',
      },
    ],
    'fail-pending-pod': [{ on, message: 'unresolved' }],
    'fail-port-name-typo': [
      {
        on: 'Service port-name-typo/cart',
        message: 'unresolved',
        fix: `kubectl patch service/cart -n port-name-typo --type=json -p '[{"op":"add","path":"/spec/ports/0/targetPort","value":"http"}]'`,
      },
    ],
    'fail-canary-without-port-name': [
      {
        on: 'Service canary-without-port-name/cart',
        message: 'partly',
        fix: `kubectl patch service/cart -n canary-without-port-name --type=json -p '[{"op":"add","path":"/spec/ports/0/targetPort","value":'<PORT>'}]'`,
      },
    ],
    'fail-target-port-patched': [
      {
        on: 'Service shop/cart',
        message: 'unresolved',
        fix: `kubectl patch service/cart -n shop --type=json -p '[{"op":"add","path":"/spec/ports/0/targetPort","value":"web"}]'`,
      },
    ],
  },
  notApplicable: [
    'na-service-alone',
    'na-number',
    'na-no-selector',
    'na-external-name',
    'na-deleted',
    'na-only-finished-pods',
    'na-pod-of-other-labels',
  ],
  inconclusive: ['inconclusive-sidecar-and-unknown-version'],
  healthyWithout: {
    'Service spec.selector': 'the endpoints of a Service without a selector are set by hand',
    'Service spec.selector.app': 'without its only label, the selector is empty',
    'Service spec.ports': 'a Service without ports has no targetPort',
    'Service spec.ports[]': 'without the broken port, the Service is healthy',
    'Service spec.ports[].targetPort': 'targetPort defaults to port, which needs no declaration',
    'Service spec.ports[].protocol': 'protocol defaults to TCP, for which the Pod declares the name',
    'Pod metadata.(labels.app)': 'the Service does not select a Pod without the label',
  },
});
