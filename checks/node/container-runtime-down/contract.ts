import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-ready', 'pass-network-not-ready'],
  fail: {
    'fail-down': [
      {
        on,
        message: 'down',
        text: 'is NotReady, because its container runtime does not respond: container runtime is down',
        evidence: ['runtime containerd://2.1.3'],
        fix: 'systemctl restart containerd',
      },
    ],
    'fail-down-for-minutes': [{ on, message: 'down' }],
    'fail-slow': [
      {
        on,
        message: 'slow',
        text: 'is NotReady, because its container runtime takes minutes to list containers: PLEG is not healthy: pleg was last seen active 5m10.2s ago; threshold is 3m0s',
        fix: null,
        look: 'journalctl -u containerd -n 100 --no-pager',
      },
    ],
    'fail-no-runtime-status': [
      { on, message: 'down' },
      { on: 'Node worker-2', message: 'down' },
    ],
  },
  notApplicable: ['na-unknown', 'na-being-deleted'],
  inconclusive: ['inconclusive-just-now', 'inconclusive-no-message', 'inconclusive-no-condition'],
});
