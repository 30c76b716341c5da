import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const deployment = 'Deployment shop/cart';
const noCondition = 'the controller reports a rejected Pod in the condition ReplicaFailure';

export default defineContract(check, {
  pass: [
    'pass-complete',
    'pass-condition-false',
    'pass-start-up-race',
    'pass-created-since',
    'pass-lacking-and-not-refused',
    'pass-other-events',
    'pass-replica-set-starts',
    'pass-job-between-tries',
    'pass-deleted-since',
  ],
  fail: {
    'fail-several-workloads': [
      ...['shop/cart', 'bank/cart', 'shop/web', 'shop/a', 'shop/b', 'shop/c', 'shop/d', 'shop/e'].map(name => ({
        on: `Deployment ${name}`,
        message: 'refused' as const,
      })),
      { on: 'ValidatingAdmissionPolicy labels', message: 'refusesMany' },
      { on: 'ValidatingWebhookConfiguration signed', message: 'refusesMany' },
    ],
    'fail-quota': [
      {
        on: deployment,
        message: 'refused',
        text: 'has 1 of 3 Pods, and cannot create more (FailedCreate): a ResourceQuota is exceeded: pods "cart-5d9c7b-x2x4z" is forbidden: exceeded quota: team, requested: pods=1, used: pods=10, limited: pods=10',
        evidence: [
          'ReplicaSet cart-5d9c7b at 2026-01-01T11:58:00Z: Error creating: pods "cart-5d9c7b-x2x4z" is forbidden: exceeded quota: team, requested: pods=1, used: pods=10, limited: pods=10',
        ],
      },
    ],
    'fail-failed-quota': [
      {
        on: deployment,
        message: 'refused',
        text: 'has 1 of 3 Pods, and cannot create more (FailedCreate): a ResourceQuota requires requests or limits: pods "cart-5d9c7b-x2x4z" is forbidden: failed quota: compute: must specify limits.cpu for: cart',
      },
    ],
    'fail-replica-set': [{ on: 'ReplicaSet shop/cart', message: 'refused' }],
    'fail-cannot-delete': [
      {
        on: 'ReplicaSet shop/cart',
        message: 'notDeleted',
        text: 'has 2 Pods instead of 1, and cannot delete a Pod (FailedDelete): pods "cart-x" is forbidden: User "x" cannot delete resource "pods"',
      },
      { on: 'Deployment shop/web', message: 'notDeleted', look: 'kubectl describe deployment/web -n shop' },
    ],
    'fail-stateful-set': [
      {
        on: 'StatefulSet shop/cart',
        message: 'refused',
        look: 'kubectl get serviceaccount -n shop',
        text: 'has 0 of 3 Pods, and cannot create more (FailedCreate): its ServiceAccount is missing: create Pod cart-0 in StatefulSet cart failed error: pods "cart-0" is forbidden: error looking up service account shop/cart: serviceaccount "cart" not found',
      },
    ],
    'fail-stateful-set-shrunk': [{ on: 'StatefulSet shop/cart', message: 'refused' }],
    'fail-event-without-time': [{ on: 'StatefulSet shop/cart', message: 'refused' }],
    'fail-daemon-set-surge': [{ on: 'DaemonSet shop/cart', message: 'refused' }],
    'fail-tried-again-seldom': [{ on: 'DaemonSet shop/cart', message: 'refused' }],
    'fail-daemon-set': [
      {
        on: 'DaemonSet shop/cart',
        message: 'refused',
        text: 'has 1 of 3 Pods, and cannot create more (FailedCreate): the Pod violates PodSecurity: Error creating: pods "cart-x2x4z" is forbidden: violates PodSecurity "restricted:latest": privileged',
      },
    ],
    'fail-job': [
      {
        on: 'Job shop/cart',
        message: 'refused',
        look: 'kubectl get priorityclass',
        text: 'has 1 of 2 Pods, and cannot create more (FailedCreate): the PriorityClass is missing: Error creating: pods "cart-" is forbidden: no PriorityClass with name batch was found',
      },
    ],
    'fail-webhook': [{ on: deployment, message: 'refused' }],
    'fail-limit-range': [
      {
        on: deployment,
        message: 'refused',
        text: 'has 0 of 3 Pods, and cannot create more (FailedCreate): the Pod violates a LimitRange: pods "cart-x" is forbidden: maximum cpu usage per Container is 1, but limit is 2',
      },
    ],
    'fail-limit-range-ratio': [
      {
        on: deployment,
        message: 'refused',
        text: 'has 0 of 3 Pods, and cannot create more (FailedCreate): the Pod violates a LimitRange: pods "cart-x" is forbidden: cpu max limit to request ratio per Container is 2, but provided ratio is 4.000000',
      },
    ],
    'fail-unknown-words': [
      {
        on: deployment,
        message: 'refused',
        text: 'has 0 of 3 Pods, and cannot create more (FailedCreate): the API server rejects the Pod: pods "cart-x" is forbidden: not today',
      },
    ],
    'fail-quota-without-surge': [{ on: 'Deployment quota-without-surge/cart', message: 'refused' }],
    'fail-statefulset-pod-refused': [{ on: 'StatefulSet statefulset-pod-refused/db', message: 'refused' }],
  },
  notApplicable: ['na-scaled-to-zero', 'na-finished-job', 'na-deleted'],
  inconclusive: [
    'inconclusive-refused-long-ago',
    'inconclusive-events-not-recorded',
    'inconclusive-daemon-set-without-status',
    'inconclusive-not-observed',
  ],
  healthyWithout: {
    'DaemonSet spec.updateStrategy.**': 'without maxSurge, the old Pod is deleted first, and then counts as missing',
    'Deployment status': noCondition,
    'Deployment status.conditions.**': noCondition,
    'ReplicaSet status': noCondition,
    'ReplicaSet status.conditions.**': noCondition,
    'StatefulSet spec.replicas': 'the default is one replica, and one replica exists',
    'Job spec.parallelism': 'the default is one Pod, and one Pod exists',
    'Job spec.completions': 'without completions, the Job creates no Pod after the first success',
    'Document json.items.**': 'without a FailedCreate event, no Pod was rejected',
  },
});
