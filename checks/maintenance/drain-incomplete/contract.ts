import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';
const evicted = 'is cordoned and partly drained, with 1 Pod left:';

export default defineContract(check, {
  pass: [
    'pass-plain-cordon',
    'pass-emptied',
    'pass-long-grace-period',
    'pass-not-cordoned',
    'pass-pods-of-other-node',
    'pass-other-disruption',
    'pass-node-alone',
  ],
  fail: {
    'fail-budget-blocks': [
      {
        on,
        message: 'remain',
        fix: null,
        look: 'kubectl get pods -A -o wide --field-selector spec.nodeName=worker-1',
        text: 'is cordoned and partly drained, with 1 Pod left: covered by PodDisruptionBudget web, which allows no eviction',
        evidence: [
          'Pod shop/cart-1: still Terminating',
          'Pod shop/web-1: covered by PodDisruptionBudget web, which allows no eviction',
          '2026-01-01T11:00:05Z NodeNotSchedulable: Node worker-1 status is now: NodeNotSchedulable',
        ],
      },
    ],
    'fail-two-budgets': [
      { on, message: 'remain', text: `${evicted} covered by several PodDisruptionBudgets (all, web)` },
    ],
    'fail-bare-pod': [{ on, message: 'remain', text: `${evicted} has no controller, so kubectl drain needs --force` }],
    'fail-empty-dir': [
      {
        on,
        message: 'remain',
        text: `${evicted} has an emptyDir volume, so kubectl drain needs --delete-emptydir-data`,
      },
    ],
    'fail-empty-dir-in-memory': [
      {
        on,
        message: 'remain',
        text: `${evicted} has an emptyDir volume, so kubectl drain needs --delete-emptydir-data`,
      },
    ],
    'fail-terminating-for-long': [{ on, message: 'remain', text: `${evicted} still Terminating` }],
    'fail-no-reason-seen': [{ on, message: 'remain', text: `${evicted} no visible reason` }],
    'fail-mostly-empty': [
      {
        on,
        message: 'mostlyEmpty',
        text: 'is cordoned and runs mostly DaemonSet and static Pods, with 1 Pod left to evict: covered by PodDisruptionBudget web, which allows no eviction',
      },
    ],
    'fail-plain-cordon-asked-for': [
      { on, message: 'notDrained', text: 'is cordoned and not drained, with 2 Pods left: no visible reason' },
    ],
    'fail-being-deleted': [
      {
        on,
        message: 'deleting',
        text: 'is being drained for deletion, with 1 Pod left: covered by PodDisruptionBudget web, which allows no eviction',
      },
    ],
    'fail-drain-blocked': [{ on: 'Node kind-worker', message: 'mostlyEmpty' }],
  },
  inconclusive: [
    'inconclusive-deleted-just-now',
    'inconclusive-drained-just-now',
    'inconclusive-last-eviction-just-now',
  ],
  healthyWithout: {
    'Node metadata.deletionTimestamp': 'a Node that is neither cordoned nor being deleted is not being drained',
    'Node spec.unschedulable': 'a Node that is not cordoned is not being drained',
    'Pod spec.nodeName': 'an unscheduled Pod blocks no drain',
    'Pod (status.conditions[].reason)': 'without a DisruptionTarget condition, the Node is only cordoned',
    'Pod status.conditions[].type': 'without a DisruptionTarget condition, the Node is only cordoned',
    'Pod status.conditions[].status': 'without a DisruptionTarget condition, the Node is only cordoned',
    'Pod metadata.ownerReferences.**': 'unless most Pods are DaemonSet or static Pods, the Node is only cordoned',
    'Pod status.phase': 'unless most Pods are DaemonSet or static Pods, the Node is only cordoned',
  },
  options: { 'fail-plain-cordon-asked-for': { onlyIfEvictionsSeen: false } },
});
