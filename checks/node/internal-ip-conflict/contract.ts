import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: [
    'pass-unique',
    'pass-address-of-lost-node',
    'pass-wireguard-behind-one-router',
    'pass-alone',
    'pass-provided-own-address',
  ],
  fail: {
    'fail-nat-network': [
      {
        on: 'Node worker-1',
        message: 'shared',
        text: 'has the same InternalIP 10.0.2.15 as worker-2',
        fix: null,
        look: 'ip -brief addr',
      },
      { on: 'Node worker-2', message: 'shared' },
    ],
    'fail-provided-address-of-other': [
      {
        on: 'Node worker-1',
        message: 'providedOfOther',
        text: 'has 10.0.0.2 in the annotation alpha.kubernetes.io/provided-node-ip, but that is the InternalIP of worker-2',
      },
    ],
    'fail-only-host-name': [
      {
        on: 'Node worker-1',
        message: 'none',
        text: 'has no InternalIP, only Hostname worker-1, so kubectl logs and kubectl exec can fail',
      },
    ],
    'fail-second-family': [
      { on: 'Node worker-1', message: 'shared' },
      { on: 'Node worker-2', message: 'shared' },
    ],
    'fail-flannel-on-wrong-interface': [
      { on: 'Node worker-1', message: 'sharedInFlannel', text: 'has the same flannel public-ip 10.0.2.15 as worker-2' },
      { on: 'Node worker-2', message: 'sharedInFlannel' },
    ],
  },
  notApplicable: ['na-virtual', 'na-being-deleted'],
  inconclusive: ['inconclusive-no-address'],
  noScenario: 'Two kind Nodes with the same IP address lose their network, so most other checks get no evidence.',
  healthyWithout: {
    'Node status.addresses[].**': 'the Node has another address, which no other Node has',
    'Node status.addresses[]': 'the Node has another address, which no other Node has',
    'Node metadata.annotations.**': 'without annotations, neither flannel nor --node-ip gives the Node an address',
    'Node metadata.annotations': 'without annotations, neither flannel nor --node-ip gives the Node an address',
  },
});
