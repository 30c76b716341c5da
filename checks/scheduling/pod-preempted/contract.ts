import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const notPreempted = 'only an event names the preempted Pod';

export default defineContract(check, {
  pass: [
    'pass-waits-for-another-reason',
    'pass-other-workload',
    'pass-other-kind',
    'pass-no-controller',
    'pass-other-events',
  ],
  fail: {
    'fail-replaced': [
      {
        on: 'ReplicaSet shop/web-5d9c7b',
        message: 'preemptedBy',
        look: 'kubectl get priorityclasses',
        text: 'is unschedulable after web-5d9c7b-abcde was preempted by Pod reports/monthly-1, which has a higher priority',
        evidence: ['2026-01-01T11:30:00Z Preempted: Preempted by pod 5f1c2d3e on node worker-1'],
      },
    ],
    'fail-preempted-by-batch': [{ on: 'Deployment preempted-by-batch/cart', message: 'preemptedBy' }],
    'fail-stateful-set': [{ on: 'StatefulSet shop/db', message: 'preempted' }],
    'fail-preemptor-gone': [
      {
        on: 'ReplicaSet shop/web-5d9c7b',
        message: 'preempted',
        text: 'is unschedulable after web-5d9c7b-abcde was preempted',
      },
    ],
  },
  notApplicable: ['na-has-another-node', 'na-waits-for-spare-room'],
  inconclusive: ['inconclusive-just-now'],
  healthyWithout: {
    'Pod metadata.ownerReferences.**': 'a Pod without a controller replaces no other Pod',
    'Event reason': notPreempted,
    'Event involvedObject.**': notPreempted,
  },
});
