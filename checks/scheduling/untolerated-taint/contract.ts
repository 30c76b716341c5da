import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: [
    'pass-toleration-with-empty-effect',
    'pass-exists-without-key',
    'pass-only-prefer-no-schedule',
    'pass-one-untainted-node',
  ],
  fail: {
    'fail-all-nodes-dedicated': [
      {
        on: 'Deployment shop/web',
        message: 'allTainted',
        look: 'kubectl describe node/worker-1',
        text: 'is unschedulable: every matching Node (2) has an untolerated taint: dedicated=db:NoExecute, dedicated=db:NoSchedule',
      },
    ],
    'fail-value-differs': [{ on: 'Pod shop/web-1', message: 'allTainted' }],
    'fail-untainted-node-does-not-match': [{ on: 'Pod shop/web-1', message: 'allTainted' }],
    'fail-old-control-plane-toleration': [{ on: 'Pod shop/web-1', message: 'allTainted' }],
    'fail-daemon-pod-on-its-node': [{ on: 'DaemonSet kube-system/agent', message: 'allTainted' }],
    'fail-time-added': [{ on: 'Pod shop/web-1', message: 'allTainted' }],
    'fail-all-workers-tainted': [{ on: 'Deployment all-workers-tainted/search', message: 'allTainted' }],
    'fail-no-fargate-profile': [{ on: 'Pod shop/web-1', message: 'onlyFargate', fix: null }],
    'fail-node-tainted-later': [
      { on: 'Deployment shop/cart', message: 'allTainted', fix: 'kubectl taint nodes worker-1 dedicated:NoSchedule-' },
    ],
    'fail-toleration-forgotten': [
      {
        on: 'Deployment shop/cart',
        message: 'allTainted',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"spot","operator":"Exists"},{"key":"dedicated","value":"db","effect":"NoSchedule"}]}}}}'`,
      },
    ],
  },
  notApplicable: ['na-pod-alone', 'na-scheduled', 'na-no-matching-node', 'na-deleted', 'na-scheduling-gate'],
  inconclusive: ['inconclusive-within-grace'],
  healthyWithout: {
    'Node spec.taints': 'an untainted Node accepts every Pod',
    'Node spec.taints[]': 'the only taint of the Node',
    'Pod spec.nodeSelector.**': 'a Pod without a nodeSelector can run on the untainted Node',
    'Node metadata.labels.**': 'a Node without the label is no longer suitable: scheduling/node-selector-mismatch',
    'Pod spec.affinity.**':
      'a Pod without node affinity can run on the untainted Node; an incomplete term matches nothing',
    'Pod spec.tolerations[].key': 'Exists without a key tolerates everything',
  },
});
