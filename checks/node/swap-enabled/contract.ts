import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node cp-1';

export default defineContract(check, {
  pass: [
    'pass-no-swap',
    'pass-accepted',
    'pass-no-swap-no-config',
    'pass-accepted-by-flag',
    'pass-accepted-by-drop-in',
  ],
  fail: {
    'fail-refused-by-flag': [
      {
        on,
        message: 'refused',
        fix: "swapoff -a && cp --backup=numbered /etc/fstab /root/ && sed -i '/^[^#].*\\sswap\\s/s/^/#/' /etc/fstab && systemctl restart kubelet",
      },
    ],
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
  notApplicable: ['na-no-machine', 'na-embedded-kubelet'],
  noScenario: 'kind Nodes share the swap of their host, and the hosts of the test clusters have no swap.',
  inconclusive: [
    'inconclusive-no-machine',
    'inconclusive-not-recorded',

    'inconclusive-swap-unknown',
  ],
  healthyWithout: {
    'Document json.(kubeletArguments)': 'without the flag, the configuration file decides',
    'Document json.(kubeletConfig)': 'a kubelet that is a part of another program accepts swap',
  },
});
