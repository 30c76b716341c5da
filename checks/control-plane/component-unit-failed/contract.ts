import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node cp-1';

export default defineContract(check, {
  pass: ['pass-active'],
  fail: {
    'fail-failed': [
      {
        on,
        message: 'notActive',
        text: 'has systemd unit kube-apiserver in state failed (exit-code)',
        fix: null,
        look: 'journalctl -u kube-apiserver -n 100 --no-pager',
      },
    ],
    'fail-stopped': [{ on: 'Node cp-1', message: 'notActive', fix: 'systemctl restart kube-apiserver' }],
  },
  notApplicable: ['na-static-pods', 'na-worker', 'na-no-machine', 'na-no-systemd'],
  inconclusive: ['inconclusive-no-machine', 'inconclusive-not-recorded'],
  healthyWithout: {
    'Document json.(units)': 'a machine without systemd has no units',
    'Node metadata.(labels.node-role.kubernetes.io/control-plane)': 'a worker runs no component of the control plane',
  },
});
