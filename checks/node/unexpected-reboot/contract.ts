import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-no-event', 'pass-kubelet-restarted', 'pass-before-the-window'],
  fail: {
    'fail-rebooted': [
      {
        on: 'Node worker-1',
        message: 'rebooted',
        text: 'has rebooted without being cordoned',
        evidence: ['2026-01-01T06:00:01Z Rebooted: Node worker-1 Rebooted'],
        fix: null,
        look: 'journalctl -b -1 -n 100 --no-pager || journalctl --list-boots --no-pager',
      },
    ],
  },
  notApplicable: ['na-cordoned', 'na-was-cordoned'],
  healthyWithout: {
    'Event (involvedObject.kind)': 'the event is not about a Node',
    'Event involvedObject.name': 'the event is not about a Node',
    'Event reason': 'only the reason shows that the Node has rebooted',
  },
});
