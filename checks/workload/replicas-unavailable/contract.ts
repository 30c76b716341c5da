import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Deployment shop/web';

export default defineContract(check, {
  pass: [
    'pass-available',
    'pass-ratio-met',
    'pass-tenth-of-thirty',
    'pass-one-by-default',
    'pass-surge',
    'pass-standalone-replica-set',
  ],
  fail: {
    'fail-none-available': [
      { on, message: 'none', look: 'kubectl describe deployment/web -n shop', text: 'has 0 of 3 replicas available' },
    ],
    'fail-below-minimum': [{ on, message: 'belowMinimum', text: 'has 1 of 3 replicas (MinimumReplicasUnavailable)' }],
    'fail-minimum-available': [
      {
        on,
        message: 'short',
        look: 'kubectl describe pod/web-5d9c7b-c -n shop',
        text: 'has 2 of 3 replicas available',
      },
    ],
    'fail-ratio-not-met': [{ on, message: 'belowMinimum' }],
    'fail-crash-loop-ready-a-minute-ago': [{ on, message: 'none' }],
    'fail-paused': [{ on, message: 'belowMinimum' }],
    'fail-deadline-exceeded': [{ on, message: 'short' }],
    'fail-no-word-since-deadline': [{ on, message: 'short' }],
    'fail-more-than-max-unavailable': [{ on, message: 'belowMinimum' }],
    'fail-recreate': [{ on, message: 'belowMinimum' }],
    'fail-rolling-with-none-available': [
      {
        on,
        message: 'none',
        evidence: [
          'desired 3, created 3, ready 0, available 0',
          'Pod shop/web-7f6d8c-a is Pending, Ready False, ImagePullBackOff',
          'Pod shop/web-7f6d8c-b is Pending, Ready False, ImagePullBackOff',
          'Pod shop/web-7f6d8c-c is Pending, Ready False, ImagePullBackOff',
        ],
      },
    ],
    'fail-creation-refused': [{ on, message: 'short' }],
    'fail-after-min-ready-seconds': [{ on, message: 'short' }],
    'fail-stateful-set': [{ on: 'StatefulSet shop/db', message: 'short', text: 'has 2 of 3 replicas available' }],
    'fail-stateful-set-none': [{ on: 'StatefulSet shop/db', message: 'none' }],
    'fail-pod-without-conditions': [{ on: 'StatefulSet shop/db', message: 'short' }],
    'fail-finished-pods-do-not-count': [{ on: 'StatefulSet shop/db', message: 'short' }],
    'fail-standalone-replica-set': [{ on: 'ReplicaSet shop/web', message: 'short' }],
    'fail-replica-set-of-rollout': [{ on: 'Rollout shop/web', message: 'short' }],
    'fail-replication-controller': [{ on: 'ReplicationController shop/web', message: 'short' }],
    'fail-not-observed': [{ on, message: 'belowMinimum' }],
    'fail-statefulset-update-crashes': [{ on: 'StatefulSet statefulset-update-crashes/db', message: 'short' }],
    'fail-readiness-path-gone': [{ on: 'Deployment readiness-path-gone/cart', message: 'none' }],
    'fail-not-rolling': [
      { on, message: 'short' },
      { on: 'Deployment shop-2/web', message: 'short' },
      { on: 'Deployment shop-3/web', message: 'short' },
      { on: 'Deployment shop-4/web', message: 'short' },
    ],
    'fail-second-lost-just-now': [{ on: 'StatefulSet shop/db', message: 'short' }],
    'fail-no-pod-created': [
      { on: 'ReplicaSet shop/web', message: 'none', look: 'kubectl describe replicaset/web -n shop' },
    ],
  },
  notApplicable: [
    'na-scaled-to-zero',
    'na-deleted',
    'na-replica-set-of-deployment',
    'na-rolling-update',
    'na-rolling-update-without-surge',
    'na-waits-for-spare-room',
    'na-standby',
  ],
  inconclusive: [
    'inconclusive-lost-a-minute-ago',
    'inconclusive-surge-pod-never-ready',
    'inconclusive-last-one-lost-just-now',
    'inconclusive-stateful-set-rolls',
    'inconclusive-within-min-ready-seconds',
    'inconclusive-min-ready-seconds-after-loss',
    'inconclusive-not-observed',
    'inconclusive-no-status',
    'inconclusive-within-grace',
    'inconclusive-pod-without-time',
  ],
  healthyWithout: {
    'Deployment spec.replicas': 'the default is one replica, and one replica is available',
    'StatefulSet spec.replicas': 'the default is one replica, and one replica is available',
    'ReplicaSet spec.replicas': 'the default is one replica, and one replica is available',
    'ReplicationController spec.replicas': 'the default is one replica, and one replica is available',
  },
  options: {
    'pass-ratio-met': { minAvailableRatio: 0.5 },
    'pass-tenth-of-thirty': { minAvailableRatio: 0.1 },
    'fail-ratio-not-met': { minAvailableRatio: 0.5 },
  },
});
