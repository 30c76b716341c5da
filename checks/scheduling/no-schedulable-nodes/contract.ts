import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Cluster cluster';

export default defineContract(check, {
  pass: [
    'pass-one-worker',
    'pass-kind-single-node',
    'pass-prefer-no-schedule',
    'pass-taint-tolerated',
    'pass-taint-tolerated-by-value',
    'pass-uncordoned-just-now',
    'pass-taint-that-all-pods-tolerate',
  ],
  inconclusive: ['inconclusive-kubelet-restarted-just-now', 'inconclusive-disk-pressure'],
  fail: {
    'fail-all-cordoned': [
      {
        on,
        message: 'none',
        fix: 'kubectl uncordon worker-1 worker-2',
        text: 'has no schedulable Node for ordinary Pods: 2 cordoned',
      },
    ],
    'fail-cordoned-without-taint': [{ on, message: 'none' }],
    'fail-each-its-own-reason': [
      {
        on,
        message: 'none',
        fix: 'kubectl taint nodes worker-3 dedicated:NoExecute-',
        text: 'has no schedulable Node for ordinary Pods: 1 tainted node-role.kubernetes.io/control-plane:NoSchedule; 2 NotReady; 1 tainted dedicated=db:NoExecute; 1 cordoned',
        evidence: [
          'cp-1 tainted node-role.kubernetes.io/control-plane:NoSchedule',
          'worker-1 NotReady',
          'worker-2 NotReady',
          'worker-3 tainted dedicated=db:NoExecute',
          'worker-4 cordoned',
          '0 unscheduled Pods',
        ],
      },
    ],
    'fail-control-plane-alone': [
      { on, message: 'none', fix: 'kubectl taint nodes cp-1 node-role.kubernetes.io/control-plane:NoSchedule-' },
    ],
    'fail-not-initialized-by-cloud': [{ on, message: 'none', look: 'kubectl describe node/worker-1' }],
    'fail-taint-of-not-ready-remains': [{ on, message: 'none' }],
    'fail-other-value': [{ on, message: 'none', fix: 'kubectl taint nodes worker-1 dedicated:NoSchedule-' }],
    'fail-cordon-is-never-tolerated': [{ on, message: 'none' }],
    'fail-no-node': [{ on, message: 'noNode', fix: null, text: 'has no Node' }],
    'fail-no-node-for-karpenter': [{ on, message: 'noNode' }],
    'fail-too-few': [{ on, message: 'tooFew', text: 'has only 1 of 2 required schedulable Nodes: 1 cordoned' }],
    'fail-too-few-at-all': [{ on, message: 'tooFew' }],
    'fail-all-workers-tainted': [
      { on: 'Cluster cluster', message: 'none', fix: 'kubectl taint nodes kind-worker2 dedicated:NoSchedule-' },
    ],
    'fail-not-ready-without-taint': [{ on, message: 'none' }],
    'fail-cordoned-and-rebooting': [
      { on, message: 'none', text: 'has no schedulable Node for ordinary Pods: 1 NotReady, cordoned' },
    ],
    'fail-not-ready-without-time': [{ on, message: 'none' }],
    'fail-cordoned-beside-fargate': [{ on: 'Cluster cluster', message: 'none' }],
    'fail-ignored-taint-is-no-evidence': [
      {
        on: 'Cluster cluster',
        message: 'none',
        fix: 'kubectl taint nodes worker-1 spot:NoSchedule- && kubectl uncordon worker-1',
        evidence: ['worker-1 cordoned', '0 unscheduled Pods'],
      },
    ],
    'fail-control-plane-tainted-too': [
      { on: 'Cluster cluster', message: 'none', fix: 'kubectl taint nodes cp-1 worker-1 maintenance:NoSchedule-' },
    ],
  },
  options: {
    'fail-ignored-taint-is-no-evidence': { ignoreTaints: ['spot'] },
    'pass-taint-tolerated': { ignoreTaints: ['dedicated'] },
    'pass-taint-tolerated-by-value': { ignoreTaints: ['dedicated=shop'] },
    'fail-other-value': { ignoreTaints: ['dedicated=shop'] },
    'fail-cordon-is-never-tolerated': { ignoreTaints: ['node.kubernetes.io/unschedulable'] },
    'fail-too-few': { minSchedulable: 2 },
    'fail-too-few-at-all': { minSchedulable: 2 },
  },
  healthyWithout: {
    'Node spec.taints.**': 'a Node without the taint accepts Pods',
    'Node spec.unschedulable': 'a Node that is not cordoned accepts Pods',
  },
  notApplicable: ['na-only-fargate', 'na-only-system-pool-of-karpenter', 'na-auto-mode-without-nodes'],
});
