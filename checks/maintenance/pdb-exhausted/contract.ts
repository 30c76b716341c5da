import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'PodDisruptionBudget shop/web';

export default defineContract(check, {
  pass: ['pass-all-healthy', 'pass-one-not-ready-and-room', 'pass-all-healthy-eviction-under-way'],
  fail: {
    'fail-one-of-three-not-ready': [
      {
        on,
        message: 'exhausted',
        fix: null,
        look: 'kubectl describe pod/web-5d8f6-c -n shop',
        text: 'currently allows no eviction: 2 of 3 Pods are healthy, and 2 must be healthy',
        evidence: [
          'status: 2 of 3 expected Pods healthy, 2 desired; 0 evictions allowed',
          'Pod shop/web-5d8f6-a is Running, Ready True',
          'Pod shop/web-5d8f6-b is Running, Ready True',
          'Pod shop/web-5d8f6-c is Running, Ready False',
        ],
      },
    ],
    'fail-unhealthy-may-go': [
      {
        on,
        message: 'exhausted',
        text: 'currently allows no eviction: 2 of 3 Pods are healthy, and 2 must be healthy; Pods that are not Ready can still be evicted',
      },
    ],
    'fail-allowed-not-set': [{ on, message: 'exhausted' }],
    'fail-crash-loop-ready-a-minute-ago': [{ on, message: 'exhausted' }],
    'fail-none-healthy': [{ on, message: 'exhausted' }],
    'fail-pod-missing': [{ on, message: 'exhausted' }],
    'fail-max-unavailable-spent': [{ on, message: 'exhausted' }],
    'fail-stateful-set': [{ on, message: 'exhausted' }],
    'fail-bare-pods': [{ on, message: 'exhausted' }],
    'fail-pod-lost-its-owner': [{ on, message: 'exhausted' }],
    'fail-never-counted': [
      {
        on,
        message: 'notCounted',
        fix: 'kubectl patch poddisruptionbudget/web -n shop --type=merge -p \'{"spec":{"minAvailable":1,"maxUnavailable":null}}\'',
      },
    ],
    'fail-not-counted': [
      {
        on,
        message: 'notCounted',
        text: 'allows no eviction, because the disruption controller cannot count its Pods (SyncFailed): found no controllers for pod "web-5d8f6-a"',
      },
    ],
  },
  notApplicable: [
    'na-never-allows',
    'na-stateful-set-scaled-down',
    'na-budget-alone',
    'na-being-deleted',
    'na-finished-pods',
  ],
  inconclusive: [
    'inconclusive-budget-alone-and-a-pod',
    'inconclusive-generation-behind',
    'inconclusive-short-for-a-minute',
    'inconclusive-no-condition',
    'inconclusive-within-grace',
  ],
  healthyWithout: {
    'PodDisruptionBudget spec.selector': 'a PodDisruptionBudget without a selector covers no Pod',
    'PodDisruptionBudget spec.minAvailable': 'maintenance/pdb-blocks-all-evictions reports a missing limit',
    'PodDisruptionBudget spec.maxUnavailable': 'maintenance/pdb-blocks-all-evictions reports a missing limit',
    'Deployment spec.replicas': 'the default is 1 replica, which maintenance/pdb-blocks-all-evictions reports',
    'StatefulSet spec.replicas': 'the default is 1 replica, which maintenance/pdb-blocks-all-evictions reports',
    'Pod metadata.(labels.app)': 'no PodDisruptionBudget selects a Pod without the label',
  },
});
