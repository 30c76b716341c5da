import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Cluster cluster';

export default defineContract(check, {
  pass: [
    'pass-room-for-each',
    'pass-volume-in-zone',
    'pass-ephemeral-volume-is-created-again',
    'pass-one-replica-on-each-node',
    'pass-goes-with-its-node',
    'pass-finished-pods',
    'pass-best-effort-on-overdrawn-node',
    'pass-placeholders-give-way',
    'pass-fewest-choices-first',
    'pass-autoscaler-trusted',
    'pass-autoscaler-outside',
    'pass-fargate',
    'pass-kind-cluster',
    'pass-resource-of-device-class',
    'pass-largest-first',
    'pass-two-at-a-time',
  ],
  fail: {
    'fail-both-half-full': [
      {
        on,
        message: 'noRoom',
        text: 'cannot reschedule 1 of 1 Pod after a failure of worker-1: shop/web-1, requesting cpu 1500m, memory 1Gi, pods 1 (2 of 2 Nodes at risk)',
        evidence: [
          'worker-1: cpu 75%, memory 25%, pods 1% requested',
          'worker-2: cpu 75%, memory 25%, pods 1% requested',
        ],
      },
    ],
    'fail-one-too-large': [
      {
        on,
        message: 'noRoom',
        text: 'cannot reschedule 1 of 2 Pods after a failure of worker-1: shop/db-0, requesting cpu 4, memory 16Gi, pods 1 (1 of 2 Nodes at risk)',
      },
    ],
    'fail-no-places': [{ on, message: 'noRoom' }],
    'fail-extended-resource': [{ on, message: 'noRoom' }],
    'fail-idle-node-is-cordoned': [{ on, message: 'noRoom' }],
    'fail-idle-node-is-not-ready': [{ on, message: 'noRoom' }],
    'fail-idle-node-is-tainted': [{ on, message: 'noRoom' }],
    'fail-idle-node-does-not-suit': [{ on, message: 'noRoom' }],
    'fail-leaving-pod-holds-its-room': [{ on, message: 'noRoom' }],
    'fail-two-at-a-time': [
      {
        on,
        message: 'noRoom',
        text: 'cannot reschedule 1 of 2 Pods after a failure of worker-1 and worker-2: shop/web-2, requesting cpu 1500m, memory 1Gi, pods 1 (3 of 3 Nodes at risk)',
      },
    ],
    'fail-room-is-in-other-zone': [{ on, message: 'noRoom' }],
    'fail-local-volume': [
      { on, message: 'pinned', text: 'has 1 Pod that cannot move to another Node after a Node failure: shop/db-0' },
    ],
    'fail-room-only-beside-a-replica': [{ on, message: 'noRoom' }],
    'fail-low-priority-counts': [{ on, message: 'noRoom' }],
    'fail-autoscaler-not-trusted': [{ on, message: 'noRoom' }],
    'fail-autoscaler-not-ready': [{ on, message: 'noRoom' }],
    'fail-autoscaler-silent': [{ on, message: 'noRoom' }],
    'fail-nodes-half-full': [{ on: 'Cluster cluster', message: 'noRoom' }],
    'fail-two-fullest': [{ on, message: 'noRoom' }],
    'fail-same-requests-other-rules': [
      { on, message: 'noRoom' },
      {
        on,
        message: 'pinned',
        text: 'has 2 Pods that cannot move to another Node after a Node failure: shop/b-selector, shop/c-affinity',
      },
    ],
  },
  notApplicable: ['na-one-node', 'na-cluster-alone', 'na-no-ready-node'],
  options: {
    'fail-two-fullest': { lostNodes: 2 },
    'pass-two-at-a-time': { lostNodes: 2 },
    'fail-two-at-a-time': { lostNodes: 2 },
    'fail-low-priority-counts': { ignoreBelowPriority: -2_147_483_648 },
    'fail-autoscaler-not-ready': { assumeAutoscaler: true },
    'fail-autoscaler-silent': { assumeAutoscaler: true },
    'pass-autoscaler-outside': { assumeAutoscaler: true },
    'pass-autoscaler-trusted': { assumeAutoscaler: true },
  },
  healthyWithout: {
    'Pod spec.nodeName': 'a Pod without a Node uses no capacity, and is not affected by a Node failure',
    'Pod spec.containers.**': 'a Pod without requests fits on every Node',
    'Node spec.taints.**': 'a Node without the taint accepts the Pods',
    'Pod spec.volumes.**': 'a Pod without the volume is not tied to its Node',
    'PersistentVolumeClaim spec.volumeName': 'an unbound PersistentVolumeClaim ties no Pod to a Node',
    'PersistentVolume spec.nodeAffinity.**': 'a volume without node affinity can be mounted everywhere',
  },
});
