import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-tainted', 'pass-only-agents'],
  fail: {
    'fail-untainted': [
      {
        on: 'Node cp-1',
        message: 'untainted',
        fix: 'kubectl taint nodes cp-1 node-role.kubernetes.io/control-plane:NoSchedule',
        text: 'is a control plane Node without the taint node-role.kubernetes.io/control-plane, and runs 1 Pod of ordinary workloads: shop/cart',
      },
    ],
    'fail-prefer-no-schedule': [{ on: 'Node cp-1', message: 'untainted' }],
  },
  notApplicable: ['na-no-workers', 'na-k3s', 'na-openshift', 'na-being-deleted'],
  inconclusive: ['inconclusive-no-version'],
  healthyWithout: {
    'Node metadata.labels.**': 'a Node without the label is a worker',
    'Node spec.taints[].effect': 'the API server rejects a taint without an effect',
    'Pod spec.nodeName': 'an unscheduled Pod does no harm',
  },
});
