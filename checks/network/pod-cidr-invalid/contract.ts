import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-own-ranges'],
  fail: {
    'fail-no-range': [
      {
        on,
        message: 'missing',
        look: 'kubectl get nodes -o custom-columns=NAME:.metadata.name,RANGES:.spec.podCIDRs',
        text: 'has no podCIDR, which its CNI agent kube-flannel-ds needs',
      },
    ],
    'fail-range-shared': [
      {
        on,
        message: 'shared',
        text: 'has the same podCIDR 10.244.1.0/24 as Node worker-2, so two Pods can get the same IP address',
      },
    ],
    'fail-same-age': [{ on: 'Node worker-2', message: 'shared' }],
  },
  notApplicable: ['na-agent-with-own-ranges', 'na-node-alone', 'na-virtual-node', 'na-being-deleted'],
  inconclusive: ['inconclusive-joined-just-now'],
  healthyWithout: { 'Node spec.podCIDRs[]': 'a Node without the second range shares no range' },
  noScenario: 'A Node gets its podCIDR when it joins the cluster, and the field is immutable afterwards.',
});
