import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: [
    'pass-running',
    'pass-ended',
    'pass-init-container-runs',
    'pass-init-container-failed',
    'pass-sidecar-not-started',
  ],
  fail: {
    'fail-creating': [
      {
        on: 'Deployment shop/cart',
        message: 'notCreated',
        look: 'kubectl describe pod/cart-1 -n shop',
        text: 'is stuck on Node worker-1, because its containers are not created: cart (ContainerCreating)',
      },
    ],
    'fail-no-sandbox': [
      {
        on,
        message: 'noSandbox',
        text: 'is stuck on Node worker-1, because its volumes or its sandbox are not set up: cart (ContainerCreating)',
        evidence: [
          'volumes: none',
          'Node worker-1: Ready=True',
          '2026-01-01T11:59:40Z FailedCreatePodSandBox: plugin type="calico" failed (add)',
        ],
      },
    ],
    'fail-image-pulled-for-long': [{ on, message: 'notCreated' }],
    'fail-node-is-dead': [
      { on, message: 'notTakenOn', text: 'is Pending on Node worker-1: the kubelet has reported no container status' },
    ],
    'fail-status-lists-empty': [{ on, message: 'notTakenOn' }],
    'fail-created-for-a-node': [{ on, message: 'notTakenOn' }],
    'fail-init-container-creating': [
      {
        on,
        message: 'notCreated',
        text: 'is stuck on Node worker-1, because its containers are not created: migrate (ContainerCreating)',
      },
    ],
    'fail-after-init-containers': [
      {
        on,
        message: 'notCreated',
        text: 'is stuck on Node worker-1, because its containers are not created: cart (PodInitializing)',
      },
    ],
    'fail-sidecar-creating': [{ on, message: 'notCreated' }],
    'fail-beside-sidecar': [{ on, message: 'notCreated' }],
    'fail-second-container': [
      {
        on,
        message: 'notCreated',
        text: 'is stuck on Node worker-1, because its containers are not created: log (ContainerCreating)',
      },
    ],
    'fail-after-reboot': [{ on, message: 'noSandbox' }],
    'fail-after-reboot-ended': [{ on, message: 'noSandbox' }],
    'fail-volume-not-attached': [{ on: 'StatefulSet shop/db', message: 'noSandbox' }],
    'fail-configmap-deleted': [{ on: 'Deployment configmap-deleted/cart', message: 'noSandbox' }],
    'fail-pods-on-lost-node': [{ on: 'Pod pods-on-lost-node/batch', message: 'notTakenOn' }],
    'fail-kubelet-ignores-pod': [
      { on: 'Pod shop/cart-1', message: 'notTakenOn', fix: null, look: 'journalctl -u kubelet -n 100 --no-pager' },
    ],
  },
  notApplicable: [
    'na-deleted',
    'na-finished',
    'na-not-scheduled',
    'na-image',
    'na-image-of-init-container',
    'na-config-error',
  ],
  inconclusive: [
    'inconclusive-scheduled-just-now',
    'inconclusive-taken-on-just-now',
    'inconclusive-init-containers-done-just-now',
    'inconclusive-second-container-next',
    'inconclusive-no-status-of-container',
    'inconclusive-waiting-without-reason',
    'inconclusive-runs-without-statuses',
    'inconclusive-init-container-without-exit-code',
    'inconclusive-sidecar-without-started',
  ],
  healthyWithout: {
    'Pod status.(conditions[].status)':
      'a terminated container is recreated only if the condition reports a lost sandbox',
    'Pod status.conditions[].type': 'a terminated container is recreated only if the condition reports a lost sandbox',
    'Pod spec.nodeName': 'a Pod without a Node is not scheduled, so no container is due',
    'Pod spec.initContainers[].restartPolicy': 'an init container that is not a sidecar must terminate first',
  },
});
