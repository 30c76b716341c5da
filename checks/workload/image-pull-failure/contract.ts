import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-running', 'pass-pulling', 'pass-crash-loop'],
  fail: {
    'fail-tag-not-found': [
      {
        on: 'Deployment shop/cart',
        message: 'notPulled',
        fix: 'kubectl set image deployment/cart -n shop cart=<IMAGE>',
        text: 'image registry.example.com/shop/cart:2 of container cart cannot be pulled: the image is not found in the registry',
      },
    ],
    'fail-back-off': [
      {
        on: 'Pod shop/cart-1',
        message: 'notPulled',
        fix: 'kubectl set image pod/cart-1 -n shop cart=<IMAGE>',
        text: 'image registry.example.com/shop/cart:2 of container cart cannot be pulled: the kubelet reports only ImagePullBackOff',
      },
    ],
    'fail-rate-limit': [
      {
        on: 'Pod shop/cart-1',
        message: 'notPulled',
        look: 'kubectl describe pod/cart-1 -n shop',
        text: 'image registry.example.com/shop/cart:2 of container cart cannot be pulled: the rate limit of the registry is exceeded',
      },
    ],
    'fail-name-holds-denied': [
      {
        on: 'Pod shop/cart-1',
        message: 'notPulled',
        text: 'image registry.example.com/shop/denied:429 of container cart cannot be pulled: the host name of the registry does not resolve',
      },
    ],
    'fail-no-platform': [
      {
        on: 'Pod shop/cart-1',
        message: 'notPulled',
        text: 'image registry.example.com/shop/cart:2 of container cart cannot be pulled: the image has no manifest for the platform of the Node',
      },
    ],
    'fail-signature': [
      {
        on: 'Pod shop/cart-1',
        message: 'notPulled',
        text: 'image registry.example.com/shop/cart:2 of container cart cannot be pulled: the signature is not valid (SignatureValidationFailed)',
      },
    ],
    'fail-invalid-name': [
      {
        on: 'Pod shop/cart-1',
        message: 'invalidName',
        text: 'image shop/Cart:2 of container cart is not a valid image name (InvalidImageName)',
      },
    ],
    'fail-never-pulled': [
      {
        on: 'Pod shop/cart-1',
        message: 'neverPulled',
        fix: `kubectl get pod/cart-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"containers":[{"name":"cart","imagePullPolicy":"IfNotPresent"}]}}' -o json | kubectl replace --force -f -`,
        text: 'image registry.example.com/shop/cart:2 of container cart is not on the Node, and may not be pulled (ErrImageNeverPull)',
      },
    ],
    'fail-not-inspected': [
      {
        on: 'Pod shop/cart-1',
        message: 'notInspected',
        fix: 'crictl rmi registry.example.com/shop/cart:2',
        text: 'image registry.example.com/shop/cart:2 of container cart is on the Node, but cannot be inspected (ImageInspectError)',
      },
    ],
    'fail-init-container': [
      {
        on: 'Pod shop/cart-1',
        message: 'notPulled',
        text: 'image lab/migrate:1 of container migrate cannot be pulled: the registry denies access',
        evidence: [
          'on Node worker-1, imagePullSecrets: none',
          'container migrate, imagePullPolicy (default): ErrImagePull: unauthorized: authentication required',
          'container cart, imagePullPolicy (default): PodInitializing: ',
        ],
      },
    ],
    'fail-two-containers': [
      { on: 'Pod shop/cart-1', message: 'notPulled' },
      { on: 'Pod shop/cart-1', message: 'notPulled' },
    ],
    'fail-image-tag-missing': [{ on: 'Deployment image-tag-missing/cart', message: 'notPulled' }],
    'fail-not-injected': [
      {
        on: 'Pod shop/web-1',
        message: 'notInjected',
        fix: `kubectl get pod/web-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null}}' -o json | kubectl replace --force -f -`,
      },
    ],
    'fail-image-repeated-in-message': [
      {
        on: 'Pod shop/web-1',
        message: 'notPulled',
        evidence: [
          'on Node worker-1, imagePullSecrets: none',
          'container web, imagePullPolicy (default): ImagePullBackOff: not found',
        ],
      },
    ],
    'fail-url-holds-certificate': [
      {
        on: 'Pod shop/web-1',
        message: 'notPulled',
        text: 'image registry.example.com/shop/certificates:2 of container web cannot be pulled: the registry denies access',
      },
    ],
    'fail-unknown-reason': [
      {
        on: 'Pod shop/web-1',
        message: 'notPulled',
        text: 'image registry.example.com/shop/certificates:2 of container web cannot be pulled: pull QPS exceeded',
      },
    ],
    'fail-cron-job-changed': [
      {
        on: 'CronJob shop/report',
        message: 'notPulled',
        fix: `kubectl patch cronjob/report -n shop -p '{"spec":{"jobTemplate":{"spec":{"template":{"spec":{"containers":[{"name":"report","image":"lab/box:1"}]}}}}}}' && kubectl delete job/report-29454420 -n shop`,
      },
    ],
    'fail-image-of-running-pod-changed': [
      {
        on: 'Pod shop/cart-1',
        message: 'notPulled',
        fix: 'kubectl set image pod/cart-1 -n shop cart=registry.example.com/shop/cart:1',
      },
    ],
    'fail-name-misspelt': [
      {
        on: 'Pod shop/cart-1',
        message: 'notPulled',
        fix: 'kubectl set image pod/cart-1 -n shop cart=registry.example.com/shop/cart:2',
      },
    ],
    'fail-capitals-in-name': [
      {
        on: 'Pod shop/cart-1',
        message: 'invalidName',
        fix: 'kubectl set image pod/cart-1 -n shop cart=localhost:5000/cart:RC2',
      },
    ],
  },
  notApplicable: ['na-deleted', 'na-finished'],
  inconclusive: [
    'inconclusive-failed-a-minute-ago',
    'inconclusive-no-condition',
    'inconclusive-waiting-without-reason',
    'inconclusive-within-grace',
  ],
  healthyWithout: {
    'Pod status': 'no kubelet has acknowledged the Pod, so no pull has begun',
  },
});
