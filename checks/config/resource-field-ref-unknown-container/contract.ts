import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';
const noReference = 'a Pod without the reference needs no other container';
const notMounted = 'the kubelet does not set up a volume that no container mounts';

export default defineContract(check, {
  pass: ['pass-own-container', 'pass-other-container', 'pass-init-container', 'pass-volume-not-mounted'],
  fail: {
    'fail-variables': [
      {
        on,
        message: 'unknown',
        fix: `kubectl get pod/cart-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"containers":[{"name":"cart","env":[{"name":"CPUS","valueFrom":{"resourceFieldRef":{"containerName":"cart","resource":"limits.cpu"}}},{"name":"MEMORY","valueFrom":{"resourceFieldRef":{"containerName":"cart","resource":"limits.memory"}}}]}]}}' -o json | kubectl replace --force -f -`,
        text: 'has a resourceFieldRef to container nginx, which the Pod does not have (environment variable CPUS of container cart, environment variable MEMORY of container cart)',
      },
    ],
    'fail-volume': [{ on, message: 'unknown', fix: null }],
    'fail-projected-volume': [
      {
        on,
        message: 'unknown',
        fix: `kubectl get pod/cart-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"volumes":[{"name":"podinfo","projected":{"sources":[{"downwardAPI":{"items":[{"path":"cpus","resourceFieldRef":{"containerName":"cart","resource":"limits.cpu"}}]}}]}}]}}' -o json | kubectl replace --force -f -`,
      },
    ],
    'fail-two-names': [
      { on, message: 'unknown' },
      { on, message: 'unknown' },
    ],
    'fail-pod-of-deployment': [
      {
        on: 'Deployment shop/cart',
        message: 'unknown',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"cart","env":[{"name":"CPUS","valueFrom":{"resourceFieldRef":{"containerName":"cart","resource":"limits.cpu"}}}]}]}}}}'`,
      },
    ],
    'fail-deployment-without-pods': [{ on: 'Deployment shop/cart', message: 'unknown' }],
    'fail-cron-job': [
      {
        on: 'CronJob shop/cart',
        message: 'unknown',
        fix: `kubectl patch cronjob/cart -n shop -p '{"spec":{"jobTemplate":{"spec":{"template":{"spec":{"containers":[{"name":"cart","env":[{"name":"CPUS","valueFrom":{"resourceFieldRef":{"containerName":"cart","resource":"limits.cpu"}}}]}]}}}}}}'`,
      },
    ],
  },
  notApplicable: ['na-being-deleted', 'na-finished', 'na-deployment-at-zero'],
  inconclusive: ['inconclusive-no-container'],
  healthyWithout: {
    '* **.(env[].valueFrom.resourceFieldRef.containerName)': noReference,
    '* **.(volumes[].downwardAPI.items[].resourceFieldRef.containerName)': noReference,
    '* **.(volumes[].projected.sources[].downwardAPI.items[].resourceFieldRef.containerName)': noReference,
    '* **.(containers[].volumeMounts[].name)': notMounted,
    '* **.volumes[].name': notMounted,
  },
});
