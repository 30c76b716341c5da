import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: ['pass-not-deleted', 'pass-within-its-grace-period', 'pass-finalizer-without-deletion'],
  fail: {
    'fail-overdue': [
      {
        on: 'Deployment shop/cart',
        message: 'notGivenUp',
        look: 'kubectl describe pod/cart-5d9c7b-a -n shop',
        text: 'is stuck in Terminating since 2026-01-01T11:50:00Z: Node worker-1 has not completed the deletion',
        evidence: [
          'owner: ReplicaSet, phase: Running',
          'still reported as running: cart',
          'Node worker-1 does not exist',
        ],
      },
    ],
    'fail-node-lost': [
      { on: 'StatefulSet shop/db', message: 'notGivenUp', look: 'journalctl -u kubelet -n 100 --no-pager' },
    ],
    'fail-held-by-finalizer': [
      {
        on,
        message: 'heldByFinalizers',
        fix: `kubectl patch pod cart-1 -n shop --type=merge -p '{"metadata":{"finalizers":null}}'`,
        text: 'is stuck in Terminating since 2026-01-01T11:50:00Z, blocked by finalizer example.com/hold',
      },
    ],
    'fail-finished-and-held': [
      {
        on: 'Job shop/cart-import',
        message: 'heldByFinalizers',
        text: 'is stuck in Terminating since 2026-01-01T11:50:00Z, blocked by finalizers batch.kubernetes.io/job-tracking, example.com/hold',
      },
    ],
    'fail-finalizer-and-still-running': [{ on, message: 'notGivenUp' }],
    'fail-stopped-and-not-given-up': [{ on, message: 'notGivenUp' }],
    'fail-finalizer-without-statuses': [{ on, message: 'notGivenUp' }],
    'fail-never-scheduled': [{ on, message: 'heldByFinalizers' }],
    'fail-mirror-pod': [{ on: 'Pod kube-system/etcd-cp', message: 'notGivenUp' }],
    'fail-finalizer-left': [{ on: 'Pod finalizer-left/backup', message: 'heldByFinalizers' }],
    'fail-pods-on-lost-node': [{ on: 'DaemonSet pods-on-lost-node/agent', message: 'notGivenUp' }],
  },
  inconclusive: ['inconclusive-within-grace', 'inconclusive-unreadable-time'],
  healthyWithout: {
    'Pod metadata.deletionTimestamp': 'a Pod that is not being deleted need not go',
  },
});
