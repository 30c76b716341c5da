import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node cp-1';

export default defineContract(check, {
  pass: ['pass-no-swap', 'pass-accepted'],
  fail: {
    'fail-refused': [
      {
        on,
        message: 'refused',
        text: 'has swap enabled (/dev/sda2), so its kubelet will fail at the next restart (failSwapOn)',
      },
    ],
    'fail-stopped': [
      {
        on,
        message: 'stopped',
        text: 'is NotReady with swap enabled (/swapfile): its kubelet cannot start',
      },
    ],
  },
  notApplicable: ['na-no-machine'],
  noScenario: 'kind Nodes share the swap of their host, and the hosts of the test clusters have no swap.',
  inconclusive: [
    'inconclusive-no-machine',
    'inconclusive-not-recorded',
    'inconclusive-no-value',
    'inconclusive-swap-unknown',
  ],
});
