import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node cp-1';

export default defineContract(check, {
  pass: ['pass-systemd'],
  fail: {
    'fail-different': [
      {
        on,
        message: 'different',
        text: 'has a kubelet with cgroup driver cgroupfs, but its container runtime uses systemd',
      },
    ],
    'fail-stopped': [
      {
        on,
        message: 'stopped',
        text: 'is NotReady: its kubelet uses cgroup driver systemd, but its container runtime uses cgroupfs',
      },
    ],
  },
  notApplicable: ['na-asks-runtime', 'na-other-runtime', 'na-no-machine'],
  inconclusive: ['inconclusive-no-machine', 'inconclusive-not-recorded', 'inconclusive-no-value'],
});
