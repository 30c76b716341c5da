import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: [
    'pass-same-image',
    'pass-two-revisions',
    'pass-two-architectures',
    'pass-loaded-and-pulled',
    'pass-no-pods',
    'pass-pinned',
    'pass-not-running',
  ],
  fail: {
    'fail-deployment': [
      {
        on: 'Deployment shop/cart',
        message: 'differs',
        fix: 'kubectl set image deployment/cart -n shop cart=<IMAGE>',
        text: 'runs 2 different digests of image lab/box:latest in container cart: sha256:aaaaaaaaaaaa in shop/cart-1; sha256:bbbbbbbbbbbb in shop/cart-2',
      },
    ],
    'fail-daemon-set-without-repository': [{ on: 'DaemonSet shop/agent', message: 'differs' }],
    'fail-native-sidecar': [{ on: 'StatefulSet shop/web', message: 'differs' }],
  },
  notApplicable: ['na-being-deleted'],
  healthyWithout: {
    '* metadata.ownerReferences.**': 'a Pod without this owner does not belong to the workload',
    'Pod metadata.labels.**': 'Pods of different revisions may run different images',
    'Pod spec.**': 'only containers with the same image name, on Nodes of the same architecture, are compared',
    'Pod status.**': 'a container that does not run has no image',
    'Node status.**': 'an image can have another digest for each architecture',
  },
});
