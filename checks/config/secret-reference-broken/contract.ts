import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const pod = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: [
    'pass-no-reference',
    'pass-running',
    'pass-crash-loop',
    'pass-optional',
    'pass-config-map-missing',
    'pass-volume-mounted',
    'pass-volume-mounted-since',
    'pass-volume-not-used',
  ],
  fail: {
    'fail-env-object': [
      {
        on: pod,
        message: 'missing',
        fix: 'kubectl create secret generic cart-db -n shop --from-file=password=<FILE>',
        look: 'kubectl get secrets -n shop',
        text: 'needs Secret cart-db, which does not exist (environment variable DB_PASSWORD of container cart)',
      },
    ],
    'fail-env-key': [
      {
        on: pod,
        message: 'keyMissing',
        fix: `kubectl patch secret/cart-db -n shop -p '{"stringData":{"password":"'<VALUE>'"}}'`,
        look: 'kubectl describe secret/cart-db -n shop',
        text: 'needs key password, which Secret cart-db does not have (environment variable DB_PASSWORD of container cart)',
      },
    ],
    'fail-env-from': [{ on: pod, message: 'missing', look: 'kubectl get secrets -n shop' }],
    'fail-init-container': [{ on: pod, message: 'missing' }],
    'fail-two-containers': [{ on: pod, message: 'missing' }],
    'fail-after-restart': [{ on: pod, message: 'missing' }],
    'fail-volume': [{ on: pod, message: 'missing', text: 'needs Secret cart-db, which does not exist (volume creds)' }],
    'fail-volume-event-without-time': [{ on: pod, message: 'missing' }],
    'fail-volume-key': [
      { on: pod, message: 'keyMissing', text: 'needs key password, which Secret cart-db does not have (volume creds)' },
    ],
    'fail-csi-volume': [{ on: pod, message: 'missing' }],
    'fail-volume-after-reboot': [{ on: pod, message: 'missing' }],
    'fail-projected-volume': [{ on: pod, message: 'missing' }],
    'fail-secret-deleted': [{ on: 'Deployment secret-deleted/cart', message: 'missing' }],
    'fail-two-keys': [
      {
        on: pod,
        message: 'keyMissing',
        fix: `kubectl patch secret/cart-db -n shop -p '{"stringData":{"user":"'<VALUE>'"}}'`,
        look: 'kubectl describe secret/cart-db -n shop',
        text: 'needs key password, which Secret cart-db does not have (environment variable DB_PASSWORD of container cart)',
      },
      { on: pod, message: 'keyMissing' },
    ],
    'fail-name-misspelt': [
      {
        on: 'Deployment shop/cart',
        message: 'missing',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"cart","env":[{"name":"DB_PASSWORD","valueFrom":{"secretKeyRef":{"name":"cartdb","key":"password"}}}]}]}}}}'`,
      },
    ],
    'fail-key-misspelt': [
      {
        on: 'Deployment shop/cart',
        message: 'keyMissing',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"cart","env":[{"name":"DB_PASSWORD","valueFrom":{"secretKeyRef":{"name":"cart-db","key":"PASSWORD"}}}]}]}}}}'`,
      },
    ],
  },
  notApplicable: ['na-finished', 'na-deleted', 'na-on-no-node'],
  healthyWithout: {
    'Pod status.(conditions[].status)':
      'a terminated container had its volumes, unless PodReadyToStartContainers is False',
    'Pod status.conditions[].type': 'a terminated container had its volumes, unless PodReadyToStartContainers is False',
    'Pod spec.volumes.**': 'a Pod without the reference does not need the Secret',
    'Pod spec.containers[].volumeMounts.**': 'the kubelet does not set up a volume that no container mounts',
  },
  inconclusive: [
    'inconclusive-image-not-there',
    'inconclusive-setting-up',
    'inconclusive-events-not-recorded',
    'inconclusive-event-of-long-ago',
    'inconclusive-other-event',
    'inconclusive-no-status',
    'inconclusive-no-container',
    'inconclusive-config-map-after-restart',
    'inconclusive-no-reason',
  ],
});
