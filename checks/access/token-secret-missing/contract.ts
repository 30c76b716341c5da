import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: ['pass-running', 'pass-image-missing'],
  fail: {
    'fail-account-exists': [
      {
        on: 'Pod shop/cart-1',
        message: 'missing',
        fix: 'kubectl create secret generic calico-token-n4wwv -n shop --type=kubernetes.io/service-account-token --dry-run=client -o json | kubectl annotate --local -f - kubernetes.io/service-account.name=calico -o json | kubectl create -f -',
      },
    ],
    'fail-volume': [
      {
        on,
        message: 'missing',
        text: 'needs Secret calico-token-n4wwv, which is not found: Kubernetes no longer creates a token Secret for ServiceAccount calico',
      },
    ],
    'fail-variable': [{ on, message: 'missing' }],
    'fail-event-without-time': [{ on, message: 'missing' }],
  },
  notApplicable: ['na-other-secret', 'na-optional', 'na-being-deleted'],
  inconclusive: [
    'inconclusive-no-event',
    'inconclusive-event-of-long-ago',
    'inconclusive-events-not-recorded',
    'inconclusive-no-containers',
  ],
  healthyWithout: {
    'Pod **.(env[].valueFrom.secretKeyRef.name)': 'a Pod needs only the Secrets that it references',
    'Pod **.(volumeMounts[].name)': 'a volume that no container mounts is never set up',
    'Pod spec.(volumes[].secret.secretName)': 'a Pod needs only the Secrets that it references',
    'Pod spec.volumes[].name': 'a volume that no container mounts is never set up',
    'Pod status.containerStatuses[].state.waiting.message': 'the kubelet reports no missing Secret',
  },
});
