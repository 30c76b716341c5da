import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node cp-1';

export default defineContract(check, {
  pass: ['pass-restarted', 'pass-only-flags'],
  fail: {
    'fail-config': [
      {
        on,
        message: 'configChanged',
        text: 'has a kubelet that was not restarted after its configuration changed at 2026-01-01T10:00:01.000Z',
        fix: 'systemctl daemon-reload && systemctl restart kubelet',
      },
    ],
    'fail-version': [{ on, message: 'versionChanged', text: 'runs kubelet v1.34.3, although v1.34.4 is installed' }],
    'fail-unit': [
      {
        on,
        message: 'unitChanged',
        text: 'has a changed kubelet.service that systemd has not reloaded (NeedDaemonReload)',
      },
    ],
  },
  notApplicable: ['na-no-machine', 'na-no-unit'],
  inconclusive: ['inconclusive-no-machine', 'inconclusive-not-recorded', 'inconclusive-no-time'],
  healthyWithout: {
    'Document json.(kubeletConfigChanged)': 'a kubelet can run without a configuration file',
    'Document json.(units)': 'a kubelet can run without systemd',
    'Document json.(kubeletVersion)': 'without an installed version, there is nothing to compare',
    'Node status.nodeInfo.(kubeletVersion)': 'without a running version, there is nothing to compare',
  },
});
