import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: ['pass-current-registry', 'pass-mirror', 'pass-similar-name'],
  fail: {
    'fail-pod': [
      {
        on,
        message: 'frozen',
        fix: 'kubectl set image pod/cart-1 -n shop cart=registry.k8s.io/node-problem-detector:v0.1',
        text: 'uses image k8s.gcr.io/node-problem-detector:v0.1 in container cart, but k8s.gcr.io is frozen and gets no new images',
      },
    ],
    'fail-older-registry': [{ on, message: 'frozen' }],
    'fail-init-container': [{ on, message: 'frozen' }],
    'fail-pod-of-deployment': [
      {
        on: 'Deployment shop/cart',
        message: 'frozen',
        fix: 'kubectl set image deployment/cart -n shop cart=registry.k8s.io/pause:3.9',
      },
    ],
    'fail-cron-job': [
      {
        on: 'CronJob shop/cart',
        message: 'frozen',
        fix: 'kubectl set image cronjob/cart -n shop cart=registry.k8s.io/busybox',
      },
    ],
    'fail-other-registry': [{ on, message: 'frozen' }],
    'fail-other-prefixes': [
      { on, message: 'frozen' },
      { on: 'Pod shop-2/cart-1', message: 'frozen' },
      { on: 'Pod shop-3/cart-1', message: 'frozen' },
    ],
  },
  notApplicable: ['na-deployment-at-zero', 'na-finished', 'na-being-deleted'],
  inconclusive: ['inconclusive-no-container', 'inconclusive-no-image'],
  options: {
    'fail-other-prefixes': { frozenRegistries: ['docker.io/library', 'localhost', 'registry:5000'] },
    'fail-other-registry': { frozenRegistries: ['docker.io/bitnami'] },
  },
  healthyWithout: { 'Pod spec.(initContainers[])': 'a Pod without the init container needs no image for it' },
});
