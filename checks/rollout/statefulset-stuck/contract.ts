import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'StatefulSet shop/web';

export default defineContract(check, {
  pass: [
    'pass-complete',
    'pass-fails-later',
    'pass-parallel-old-pod-not-ready',
    'pass-held-back-by-partition',
    'pass-min-ready-seconds',
    'pass-on-delete-young',
    'pass-on-delete-rolled-back-just-now',
    'pass-on-delete-complete',
  ],
  fail: {
    'fail-new-pod-not-ready': [
      {
        on,
        message: 'notReady',
        look: 'kubectl describe pod/web-2 -n shop',
        text: 'has 1 of 3 Pods up to date, and waits for Pod web-2, which is not Ready',
        evidence: [
          'revisions: web-a to web-b',
          'OrderedReady, partition 0',
          'Pod shop/web-0 is Running, Ready True',
          'Pod shop/web-1 is Running, Ready True',
          'Pod shop/web-2 is Running, Ready False',
        ],
      },
    ],
    'fail-last-updated-not-ready': [
      { on, message: 'notReady', text: 'has 1 of 1 Pod up to date, and waits for Pod web-0, which is not Ready' },
    ],
    'fail-crash-loop-ready-a-minute-ago': [{ on, message: 'notReady' }],
    'fail-template-corrected-since': [
      {
        on,
        message: 'notReady',
        fix: 'kubectl delete pod/web-2 -n shop',
        look: 'kubectl describe pod/web-2 -n shop',
        text: 'has 0 of 3 Pods up to date, and waits for Pod web-2, which is not Ready',
      },
    ],
    'fail-first-of-three-not-ready': [
      { on, message: 'notReady', text: 'has 1 of 3 Pods up to date, and waits for Pod web-0, which is not Ready' },
    ],
    'fail-lower-pod-not-ready': [{ on, message: 'notReady' }],
    'fail-set-alone': [
      {
        on,
        message: 'missing',
        look: 'kubectl describe statefulset/web -n shop',
        text: 'has 0 of 3 Pods up to date, and Pod web-0 was not created',
      },
    ],
    'fail-pod-never-made': [{ on, message: 'missing' }],
    'fail-parallel-update': [
      { on, message: 'notReady', text: 'has 1 of 3 Pods up to date, and waits for Pod web-2, which is not Ready' },
    ],
    'fail-parallel-pod-never-made': [{ on, message: 'missing' }],
    'fail-terminating-for-long': [{ on, message: 'notReady' }],
    'fail-above-partition': [{ on, message: 'notReady' }],
    'fail-later-start': [{ on, message: 'notReady' }],
    'fail-no-condition': [{ on, message: 'notReady' }],
    'fail-finished': [{ on, message: 'notReady' }],
    'fail-on-delete': [
      {
        on,
        message: 'onDelete',
        fix: 'kubectl delete pod/web-0 -n shop',
        text: 'has 2 of 3 Pods up to date: with strategy OnDelete, the other Pods keep their old revision until they are deleted',
      },
    ],
    'fail-statefulset-update-crashes': [{ on: 'StatefulSet statefulset-update-crashes/db', message: 'notReady' }],
    'fail-statefulset-pod-refused': [{ on: 'StatefulSet statefulset-pod-refused/db', message: 'missing' }],
    'fail-parallel-old-pod-terminating': [{ on, message: 'notReady' }],
    'fail-parallel-pod-without-revision': [{ on, message: 'notReady' }],
    'fail-on-delete-pod-never-made': [{ on, message: 'missing' }],
  },
  notApplicable: ['na-scaled-to-zero', 'na-being-deleted', 'na-waits-for-spare-room', 'na-standby'],
  inconclusive: [
    'inconclusive-not-ready-for-a-minute',
    'inconclusive-pod-evicted-just-now',
    'inconclusive-pod-missing-in-a-dump',
    'inconclusive-within-grace-period',
    'inconclusive-not-observed',
    'inconclusive-no-status',
    'inconclusive-on-delete-no-revision',
    'inconclusive-within-grace',
  ],
  healthyWithout: {
    'StatefulSet spec.replicas': 'the default is one replica, and that Pod is Ready',
    'Pod metadata.deletionTimestamp': 'a Pod that is not being deleted is Ready',
    'StatefulSet spec.(updateStrategy.type)': 'the default is RollingUpdate, and no Pod blocks the update',
  },
});
