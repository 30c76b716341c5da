import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'PodDisruptionBudget shop/web';

export default defineContract(check, {
  pass: [
    'pass-one-of-three',
    'pass-half-of-three',
    'pass-max-unavailable-of-one',
    'pass-small-percentage-unavailable',
    'pass-pod-missing',
    'pass-min-available-zero',
    'pass-budgets-side-by-side',
    'pass-other-controller',
    'pass-other-budget-being-deleted',
  ],
  fail: {
    'fail-min-available-of-one': [
      {
        on,
        message: 'blocksAll',
        fix: 'kubectl patch poddisruptionbudget/web -n shop --type=merge -p \'{"spec":{"minAvailable":null,"maxUnavailable":1}}\'',
        text: 'allows no eviction even if all Pods are healthy: minAvailable 1 of 1 desired Pod',
        evidence: [
          'status: 1 of 1 expected Pod healthy, 1 desired; 0 evictions allowed',
          'Pod shop/web-5d8f6-a is Running, Ready True',
        ],
      },
    ],
    'fail-half-of-one': [
      {
        on,
        message: 'blocksAll',
        text: 'allows no eviction even if all Pods are healthy: minAvailable 50% is 1 of 1 desired Pod',
      },
    ],
    'fail-whole-percentage': [{ on, message: 'blocksAll' }],
    'fail-most-of-two': [{ on, message: 'blocksAll' }],
    'fail-more-than-wanted': [{ on, message: 'blocksAll' }],
    'fail-max-unavailable-zero': [{ on, message: 'blocksAll' }],
    'fail-max-unavailable-zero-percent': [{ on, message: 'blocksAll' }],
    'fail-no-limit': [
      {
        on,
        message: 'blocksAll',
        text: 'allows no eviction even if all Pods are healthy: neither minAvailable nor maxUnavailable is set',
      },
    ],
    'fail-empty-selector': [{ on, message: 'blocksAll' }],
    'fail-surge-pod-beside': [{ on, message: 'blocksAll' }],
    'fail-bare-pod': [
      {
        on,
        message: 'blocksAll',
        fix: 'kubectl patch poddisruptionbudget/web -n shop --type=merge -p \'{"spec":{"minAvailable":0,"maxUnavailable":null}}\'',
      },
    ],
    'fail-bare-pods-by-percentage': [
      {
        on,
        message: 'blocksAll',
        text: 'allows no eviction even if all Pods are healthy: minAvailable 50% counts only Pods with a controller, and no Pod has a controller',
      },
    ],
    'fail-stateful-set': [{ on, message: 'blocksAll' }],
    'fail-replica-set-of-its-own': [{ on, message: 'blocksAll' }],
    'fail-other-controller': [{ on, message: 'blocksAll' }],
    'fail-on-cordoned-node': [
      {
        on,
        message: 'blocksDrain',
        text: 'allows no eviction even if all Pods are healthy, and Node worker-1 is cordoned: minAvailable 1 of 1 desired Pod',
      },
    ],
    'fail-upgrade-announced': [
      {
        on,
        message: 'blocksDrain',
        text: 'allows no eviction even if all Pods are healthy, and the upgrade to v1.35.0 drains its Nodes: minAvailable 1 of 1 desired Pod',
      },
    ],
    'fail-two-budgets': [
      {
        on,
        message: 'overlaps',
        fix: null,
        look: 'kubectl get poddisruptionbudgets -n shop',
        text: 'shares 3 Pods with PodDisruptionBudget all, and a Pod with more than one PodDisruptionBudget cannot be evicted',
      },
      { on: 'PodDisruptionBudget shop/all', message: 'overlaps' },
    ],
    'fail-two-budgets-on-cordoned-node': [
      {
        on,
        message: 'overlapsDrain',
        text: 'shares 3 Pods with PodDisruptionBudget all, and a Pod with more than one PodDisruptionBudget cannot be evicted; Node worker-1 is cordoned',
      },
      { on: 'PodDisruptionBudget shop/all', message: 'overlapsDrain' },
    ],
    'fail-drain-blocked': [{ on: 'PodDisruptionBudget drain-blocked/cart', message: 'blocksDrain' }],
    'fail-primary-without-ready-replica': [{ on: 'Cluster shop/db', message: 'ofOperator', fix: null }],
    'fail-operator-does-not-move-primary': [{ on: 'Cluster shop/db', message: 'ofOperatorDrain' }],
    'fail-bare-pod-beside-workload-at-zero': [
      {
        on: 'PodDisruptionBudget shop/web',
        message: 'blocksAll',
        text: 'allows no eviction even if all Pods are healthy: maxUnavailable 1 counts only Pods with a controller, and their workloads are scaled to 0',
      },
    ],
  },
  notApplicable: [
    'na-budget-alone',
    'na-no-selector',
    'na-deleted',
    'na-scaled-to-zero',
    'na-stateful-set-at-zero',
    'na-finished',
    'na-other-namespace',
    'na-operator-moves-primary',
    'na-other-operators',
  ],
  healthyWithout: {
    'StatefulSet spec.replicas': 'the default is one replica, which may be evicted',
    'Node spec.unschedulable': 'nobody drains the Node, so the operator need not move its Pod',
    'Pod metadata.labels.cnpg.io/instanceRole': 'the budget then covers no Pod',
    'Pod metadata.labels.cnpg.io/cluster': 'the budget then covers no Pod',
    'PodDisruptionBudget spec.selector.matchLabels.cnpg.io/instanceRole': 'the budget then also covers the replicas',
    'PodDisruptionBudget spec.selector.matchLabels':
      'an empty selector also covers the replicas, so that one Pod may go',
    'PodDisruptionBudget spec.selector': 'a PodDisruptionBudget without a selector covers no Pod',
    'Pod metadata.(labels.app)': 'no PodDisruptionBudget selects a Pod without the label',
    'Pod metadata.ownerReferences.**': 'a Pod without a controller counts in addition to the desired replicas',
  },
  settings: { 'fail-upgrade-announced': { targetVersion: 'v1.35.0' } },
});
