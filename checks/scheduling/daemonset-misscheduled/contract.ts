import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'DaemonSet shop/agent';
const noTaint = 'a Node without the taint accepts the Pod';

export default defineContract(check, {
  pass: ['pass-none', 'pass-node-not-ready', 'pass-tolerated', 'pass-not-counted-yet', 'pass-pod-terminating'],
  fail: {
    'fail-node-tainted': [
      {
        on,
        message: 'misplaced',
        fix: `kubectl patch daemonset/agent -n shop -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"dedicated","value":"db","effect":"NoSchedule"}]}}}}'`,
        text: 'is misscheduled on 1 Node with an untolerated taint: dedicated=db:NoSchedule',
      },
    ],
    'fail-toleration-removed': [{ on, message: 'misplaced' }],
  },
  notApplicable: ['na-being-deleted'],
  inconclusive: ['inconclusive-tainted-just-now'],
  healthyWithout: {
    'Pod metadata.ownerReferences.**': 'the Pod then belongs to nothing that the check examines',
    'DaemonSet status.numberMisscheduled': 'the controller leaves the number out only before its first status',
    'DaemonSet status': 'a new DaemonSet has no Pods',
    'Node spec.taints.**': noTaint,
    'Pod spec.nodeName': 'an unscheduled Pod cannot be misscheduled',
  },
});
