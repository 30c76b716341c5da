import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/web-1';

export default defineContract(check, {
  pass: [
    'pass-label-there',
    'pass-second-term',
    'pass-tainted-node-matches',
    'pass-label-of-old-still-there',
    'pass-by-name',
  ],
  fail: {
    'fail-label-missing': [
      {
        on,
        message: 'noMatch',
        fix: 'kubectl label nodes <NODE> disk=ssd',
        look: 'kubectl get nodes --show-labels',
        text: 'is unschedulable: 0/2 Nodes match its nodeSelector and node affinity: disk=ssd',
        evidence: ['worker-1 has no label disk', 'worker-2 has no label disk'],
      },
    ],
    'fail-of-deployment': [{ on: 'Deployment shop/web', message: 'noMatch' }],
    'fail-other-value': [
      {
        on,
        message: 'noMatch',
        fix: `kubectl get pod/web-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"nodeSelector":{"disk":"SSD"}}}' -o json | kubectl replace --force -f -`,
      },
    ],
    'fail-expressions-hold-together': [
      {
        on,
        message: 'noMatch',
        look: 'kubectl get nodes --show-labels',
        text: 'is unschedulable: 0/2 Nodes match its nodeSelector and node affinity: disk in (ssd, nvme) and a label zone, or cores > (32)',
        evidence: ['worker-1 has no label zone', 'worker-2 has no label disk'],
      },
    ],
    'fail-selector-and-affinity': [{ on, message: 'noMatch' }],
    'fail-empty-term': [
      { on, message: 'noMatch', evidence: ['worker-1 has the required labels, but the node affinity matches nothing'] },
    ],
    'fail-label-of-old': [
      {
        on,
        message: 'noMatch',
        fix: 'kubectl label nodes <NODE> node-role.kubernetes.io/master=',
        look: 'kubectl get nodes --show-labels',
        text: 'is unschedulable: 0/1 Nodes match its nodeSelector and node affinity: node-role.kubernetes.io/master= (deprecated)',
      },
    ],
    'fail-node-gone': [
      {
        on,
        message: 'noMatch',
        text: 'is unschedulable: 0/1 Nodes match its nodeSelector and node affinity: metadata.name=worker-9',
        evidence: ['worker-1 has another name'],
      },
    ],
    'fail-no-node': [{ on, message: 'noMatch' }],
    'fail-node-label-missing': [{ on: 'Deployment node-label-missing/db', message: 'noMatch' }],
    'fail-no-term': [{ on, message: 'noMatch' }],
    'fail-label-removed': [
      { on: 'Deployment shop/cart', message: 'noMatch', fix: 'kubectl label nodes worker-1 disk=ssd' },
    ],
    'fail-key-misspelt': [
      {
        on: 'Deployment shop/cart',
        message: 'noMatch',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"template":{"spec":{"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"disktype","operator":"In","values":["ssd"]}]}]}}}}}}}'`,
      },
    ],
    'fail-zone-without-nodes': [
      { on: 'Deployment shop/cart', message: 'noMatch', fix: null, look: 'kubectl get nodes --show-labels' },
    ],
  },
  notApplicable: ['na-no-wish', 'na-preference', 'na-scheduled-by-name', 'na-gated', 'na-deleted', 'na-finished'],
  inconclusive: ['inconclusive-within-grace', 'inconclusive-not-looked-at'],
  healthyWithout: {
    'Pod spec.nodeSelector.**': 'a Pod without requirements may run on every Node',
    'Pod spec.affinity.**': 'a Pod without requirements may run on every Node',
  },
});
