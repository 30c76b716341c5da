import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-reporting', 'pass-reports-not-ready'],
  fail: {
    'fail-kubelet-stopped': [
      {
        on: 'Node worker-1',
        message: 'silent',
        text: 'is NotReady (Ready=Unknown): kubelet stopped posting node status after 2026-01-01T11:48:00Z',
        fix: 'systemctl restart kubelet',
      },
    ],
    'fail-only-worker': [
      {
        on: 'Node worker-1',
        message: 'lastWorkerSilent',
        text: 'is NotReady (Ready=Unknown): kubelet stopped posting node status after 2026-01-01T11:48:00Z. No worker is Ready',
      },
    ],
    'fail-single-node': [{ on: 'Node control-plane-1', message: 'lastWorkerSilent' }],
    'fail-control-plane-node': [{ on: 'Node control-plane-1', message: 'silent' }],
    'fail-never-reported': [
      {
        on: 'Node worker-1',
        message: 'neverReported',
        text: 'has no Ready condition: its kubelet has never posted its status',
        fix: null,
        look: 'journalctl -u kubelet -n 100 --no-pager',
      },
    ],
    'fail-kubelet-wrong-port': [{ on: 'Node kind-worker2', message: 'silent' }],
    'fail-removal-has-failed': [
      { on: 'Node worker-1', message: 'silent' },
      { on: 'Node worker-2', message: 'silent' },
      { on: 'Node worker-3', message: 'silent' },
    ],
    'fail-unit-inactive': [{ on: 'Node worker-1', message: 'lastWorkerSilent', fix: 'systemctl restart kubelet' }],
    'fail-unit-restarts': [
      { on: 'Node worker-1', message: 'lastWorkerSilent', fix: null, look: 'journalctl -u kubelet -n 100 --no-pager' },
    ],
    'fail-unit-active': [
      { on: 'Node worker-1', message: 'lastWorkerSilent', fix: null, look: 'journalctl -u kubelet -n 100 --no-pager' },
    ],
    'fail-k3s': [{ on: 'Node worker-1', message: 'lastWorkerSilent', fix: 'systemctl restart k3s-agent' }],
    'fail-talos': [
      { on: 'Node worker-1', message: 'lastWorkerSilent', fix: null, look: 'kubectl describe node/worker-1' },
    ],
  },
  notApplicable: ['na-being-deleted', 'na-removed-by-autoscaler', 'na-removed-by-karpenter'],
});
