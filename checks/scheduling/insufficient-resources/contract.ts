import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/web-1';

export default defineContract(check, {
  pass: [
    'pass-room-on-second',
    'pass-finished-pods-hold-nothing',
    'pass-overdrawn-of-another-resource',
    'pass-init-container-is-not-added',
  ],
  fail: {
    'fail-full': [
      {
        on,
        message: 'full',
        fix: `kubectl get pod/web-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"containers":[{"name":"web","resources":{"requests":{"cpu":"'<REQUEST>'"}}}]}}' -o json | kubectl replace --force -f -`,
        text: 'is unschedulable on 2 Nodes that it may run on; the best fit worker-2 has insufficient resources: cpu 2 (1900m free)',
        evidence: [
          'the Pod requests cpu 2, memory 1Gi, pods 1',
          'worker-2: cpu 2 (1900m free)',
          'worker-1: cpu 2 (1500m free)',
          'on worker-2: Pod shop/db-1 requests cpu 2100m',
        ],
      },
    ],
    'fail-never-fits': [
      {
        on: 'Deployment shop/web',
        message: 'neverFits',
        fix: 'kubectl set resources deployment/web -n shop -c web --requests=cpu=<REQUEST>',
        text: 'is unschedulable even on an empty Node; the best fit worker-2 has insufficient resources: cpu 100 (8 allocatable)',
      },
    ],
    'fail-no-such-resource': [
      {
        on,
        message: 'neverFits',
        fix: `kubectl get pod/web-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"containers":[{"name":"web","resources":{"requests":{"nvidia.com/gpu":"'<REQUEST>'"},"limits":{"nvidia.com/gpu":"'<REQUEST>'"}}}]}}' -o json | kubectl replace --force -f -`,
        text: 'is unschedulable even on an empty Node; the best fit worker-1 has insufficient resources: nvidia.com/gpu 1 (0 allocatable)',
      },
    ],
    'fail-capacity-misleads': [{ on, message: 'neverFits' }],
    'fail-no-places': [
      {
        on,
        message: 'full',
        fix: null,
        text: 'is unschedulable on 1 Node that it may run on; the best fit worker-1 has insufficient resources: pods 1 (0 free)',
      },
    ],
    'fail-room-is-cordoned': [
      {
        on,
        message: 'full',
        evidence: [
          'the Pod requests cpu 2, memory 1Gi, pods 1',
          'worker-2: node.kubernetes.io/unschedulable:NoSchedule',
          'worker-1: cpu 2 (900m free)',
          'on worker-1: Pod shop/db-0 requests cpu 2500m',
          'on worker-1: Pod shop/search-0 requests cpu 500m',
          'on worker-1: Pod shop/cache-0 requests cpu 100m',
        ],
      },
    ],
    'fail-room-is-on-node-that-is-not-ready': [{ on, message: 'full' }],
    'fail-room-does-not-suit': [{ on, message: 'full' }],
    'fail-sidecar-and-init-container': [{ on, message: 'full' }],
    'fail-overhead': [{ on, message: 'full' }],
    'fail-whole-pod': [{ on, message: 'full' }],
    'fail-leaving-pod-holds-its-room': [{ on, message: 'full' }],
    'fail-node-says-nothing': [{ on, message: 'full' }],
    'fail-request-too-large': [{ on: 'Deployment request-too-large/report', message: 'neverFits' }],
    'fail-negative-priority-never-fits': [{ on: 'Pod shop/filler-1', message: 'neverFits' }],
    'fail-old-pod-in-the-way': [
      {
        on: 'Deployment shop/cart',
        message: 'full',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'`,
      },
    ],
    'fail-new-pod-larger-than-old': [
      {
        on: 'Deployment shop/cart',
        message: 'full',
        fix: 'kubectl set resources deployment/cart -n shop -c cart --requests=cpu=<REQUEST>',
      },
    ],
  },
  notApplicable: [
    'na-scheduled',
    'na-pod-alone',
    'na-all-tainted',
    'na-no-matching-node',
    'na-gated',
    'na-deleted',
    'na-finished',
    'na-resource-of-device-class',
    'na-waits-for-spare-room',
  ],
  inconclusive: ['inconclusive-within-grace', 'inconclusive-not-looked-at'],
  healthyWithout: {
    'Pod spec.nodeName': 'an unscheduled Pod reserves no resources',
    'Pod spec.containers.**': 'a resource without a request is never insufficient',
    'Pod spec.initContainers.**': 'a resource without a request is never insufficient',
    'Pod spec.overhead.**': 'a resource without a request is never insufficient',
    'Pod spec.resources.**': 'a resource without a request is never insufficient',
    'Node spec.taints': 'the Node with free resources accepts the Pod',
    'Pod spec.nodeSelector.**': 'a Pod without a nodeSelector can run on the Node with free resources',
    'Node metadata.labels.**': 'scheduling/node-selector-mismatch reports a Pod that matches no Node',
  },
});
