import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-renewed', 'pass-clock-of-node-ahead', 'pass-longer-lease'],
  fail: {
    'fail-not-renewed': [
      {
        on: 'Node worker-1',
        message: 'stale',
        text: 'is Ready, but its Lease was last renewed at 2026-01-01T11:58:59.000000Z',
        fix: 'systemctl restart kubelet',
      },
    ],
    'fail-node-alone': [
      {
        on: 'Node worker-1',
        message: 'missing',
        text: 'is Ready, but has no Lease in kube-node-lease',
        fix: null,
        look: 'journalctl -u kubelet -n 100 --no-pager',
      },
    ],
    'fail-lease-in-other-namespace': [{ on: 'Node worker-1', message: 'missing' }],
    'fail-no-renew-time': [
      { on: 'Node worker-1', message: 'neverRenewed', text: 'is Ready, but its Lease has no renewTime' },
    ],
    'fail-node-lost-unnoticed': [{ on: 'Node kind-worker2', message: 'stale' }],
    'fail-only-other-node-has-lease': [{ on: 'Node worker-1', message: 'missing' }],
  },
  notApplicable: [
    'na-not-ready',
    'na-virtual-node',
    'na-deleted',
    'na-node-of-the-cluster-below',
    'na-removed-by-autoscaler',
  ],
  inconclusive: ['inconclusive-just-stale', 'inconclusive-new-node', 'inconclusive-unreadable-time'],
  options: { 'pass-longer-lease': { maxAge: '15m' } },
});
