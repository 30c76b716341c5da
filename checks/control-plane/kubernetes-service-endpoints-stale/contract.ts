import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Service default/kubernetes';
/** A fixture shows one moment, and an EndpointSlice does not record when an address became wrong. */
const atOnce = { grace: '0s' };

export default defineContract(check, {
  pass: ['pass-two-servers', 'pass-one-address-for-all', 'pass-only-server-not-ready', 'pass-ipv6'],
  fail: {
    'fail-no-server-there': [
      {
        on,
        message: 'stale',
        text: 'routes to 10.0.0.3, where no API server runs',
        fix: null,
        look: 'kubectl get endpointslices -n default -l kubernetes.io/service-name=kubernetes -o wide',
      },
    ],
    'fail-server-not-ready': [
      { on, message: 'notReady', text: 'routes to 10.0.0.2, where the API server is not Ready' },
    ],
    'fail-server-left-out': [
      { on, message: 'left', text: 'does not route to 10.0.0.2, where a Ready API server runs' },
    ],
    'fail-no-endpoint': [{ on, message: 'none', text: 'has no ready endpoint, so Pods cannot reach the API server' }],
    'fail-reconciler-off': [
      {
        on: 'Service default/kubernetes',
        message: 'stale',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-apiserver.yaml /root/ && sed -i '/^ *- .\\?--endpoint-reconciler-type=/d' /etc/kubernetes/manifests/kube-apiserver.yaml",
      },
    ],
  },
  notApplicable: ['na-other-service', 'na-managed', 'na-address-not-set', 'na-address-by-variable'],
  inconclusive: [
    'inconclusive-flags-unknown',
    'inconclusive-just-changed',
    'inconclusive-server-just-ready',
    'inconclusive-no-ready-condition',
  ],
  options: {
    'inconclusive-no-ready-condition': atOnce,
    'fail-no-server-there': atOnce,
    'fail-reconciler-off': atOnce,
    'fail-server-not-ready': atOnce,
    'fail-no-endpoint': atOnce,
  },
  healthyWithout: {
    'EndpointSlice endpoints([].addresses[])': 'without the endpoint, the Service does not route to the wrong address',
    'Pod metadata.annotations.**': 'only the mirror annotation marks a static Pod',
    'Pod spec.containers[].command[]': 'an API server without the flag chooses its address itself',
  },
});
