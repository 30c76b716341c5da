import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: [
    'pass-read-since',
    'pass-volume',
    'pass-only-labels-changed',
    'pass-created-again',
    'pass-immutable',
    'pass-no-config-map',
    'pass-other-sub-paths',
    'pass-other-namespace',
  ],
  fail: {
    'fail-variable': [
      {
        on,
        message: 'stale',
        fix: null,
        text: 'reads ConfigMap cart-settings only at startup, and the ConfigMap has changed since (environment variable GREETING of container cart)',
      },
    ],
    'fail-all-variables': [{ on, message: 'stale' }],
    'fail-single-file': [{ on, message: 'stale' }],
    'fail-sub-path-expr': [{ on, message: 'stale' }],
    'fail-pod-of-deployment': [
      { on: 'Deployment shop/cart', message: 'stale', fix: 'kubectl rollout restart deployment/cart -n shop' },
    ],
  },
  notApplicable: ['na-checksum', 'na-kube-system', 'na-finished', 'na-being-deleted'],
  inconclusive: ['inconclusive-changed-just-now', 'inconclusive-no-managed-fields'],
  healthyWithout: {
    'Pod spec.**': 'a container that does not refer to the ConfigMap has none of its values',
    'Pod status.**': 'a container that is not running reads the ConfigMap at its next start',
    'ConfigMap metadata.managedFields[].time': 'the API server writes the time of each change',
  },
});
