import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Service default/kubernetes';
/** A fixture is one look, and a slice does not say when an address became wrong. */
const atOnce = { grace: '0s' };

export default defineContract(check, {
  pass: ['pass-two-servers', 'pass-one-address-for-all', 'pass-only-server-not-ready'],
  fail: {
    'fail-no-server-there': [{ on, message: 'stale', text: 'leads to 10.0.0.3, where no API server runs' }],
    'fail-server-not-ready': [
      { on, message: 'notReady', text: 'leads to 10.0.0.2, where the API server is not Ready' },
    ],
    'fail-server-left-out': [{ on, message: 'left', text: 'does not lead to 10.0.0.2, where a Ready API server runs' }],
    'fail-no-endpoint': [{ on, message: 'none' }],
  },
  notApplicable: ['na-other-service', 'na-managed', 'na-address-not-set', 'na-address-by-variable'],
  inconclusive: ['inconclusive-flags-unknown', 'inconclusive-just-changed'],
  options: {
    'fail-no-server-there': atOnce,
    'fail-server-not-ready': atOnce,
    'fail-server-left-out': atOnce,
    'fail-no-endpoint': atOnce,
  },
  healthyWithout: {
    'EndpointSlice endpoints([].addresses[])': 'the Service leads to no wrong address that no endpoint has',
    'Pod metadata.annotations.**': 'the annotation says that a Pod is static',
    'Pod spec.containers[].command[]': 'an API server without the flag chooses its address itself',
  },
});
