import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-observed'],
  fail: {
    'fail-deployment': [
      {
        on: 'Deployment shop/cart',
        message: 'behind',
        look: 'kubectl logs -n kube-system -l component=kube-controller-manager --tail=50',
        text: 'is at generation 3, but its observedGeneration is 2',
      },
    ],
    'fail-new-deployment': [{ on: 'Deployment shop/cart', message: 'behind' }],
    'fail-disruption-budget': [{ on: 'PodDisruptionBudget shop/cart', message: 'behind' }],
    'fail-other-workloads': [
      { on: 'StatefulSet shop/cart', message: 'behind' },
      { on: 'DaemonSet shop/cart', message: 'behind' },
      { on: 'ReplicaSet shop/cart', message: 'behind' },
      { on: 'ReplicationController shop/cart', message: 'behind' },
    ],
  },
  notApplicable: ['na-being-deleted', 'na-budget-cannot-be-counted'],
  inconclusive: ['inconclusive-changed-just-now', 'inconclusive-no-generation', 'inconclusive-scaled-at-unknown-time'],
});
