import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Deployment shop/cart';

export default defineContract(check, {
  pass: [
    'pass-image-set',
    'pass-patched-after-rollback',
    'pass-change-undone',
    'pass-applied-again',
    'pass-scaled',
    'pass-labelled',
    'pass-edited-in-same-second',
  ],
  fail: {
    'fail-rolled-back': [
      {
        on,
        message: 'changed',
        look: 'kubectl rollout history deployment/cart -n shop --revision=2',
        text: 'was changed by hand after its manifest was applied: the next apply restores revision 2',
        evidence: ['revision 3: lab/box:1', 'revision 2: lab/box:2'],
      },
    ],
    'fail-restarted-after-rollback': [{ on, message: 'changed' }],
    'fail-edited-after-server-side-apply': [{ on, message: 'changed' }],
    'fail-image-set': [{ on, message: 'changed' }],
    'fail-edited-seconds-after-sync': [{ on, message: 'changed' }],
  },
  notApplicable: [
    'na-alone',
    'na-not-applied',
    'na-template-not-applied',
    'na-being-deleted',
    'na-only-created',
    'na-replica-set-created-later',
  ],
  inconclusive: ['inconclusive-no-managed-fields', 'inconclusive-no-revision'],
  options: { 'fail-image-set': { byHand: ['kubectl-set'] } },
  healthyWithout: {
    'Deployment metadata.managedFields[].**': 'the API server writes the manager and the time of every change',
    'ReplicaSet metadata.ownerReferences.**': 'a ReplicaSet without this owner belongs to another workload',
    'ReplicaSet metadata.creationTimestamp': 'the API server gives every object a creation time',
  },
});
