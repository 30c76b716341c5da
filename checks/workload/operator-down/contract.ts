import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-running', 'pass-other-shard-runs'],
  fail: {
    'fail-scaled-to-zero': [
      {
        on: 'Deployment operators/kustomize-controller',
        message: 'down',
        fix: 'kubectl scale deployment/kustomize-controller -n operators --replicas=1',
      },
    ],
    'fail-no-ready-pod': [{ on: 'Deployment operators/flux-kustomize', message: 'down', fix: null }],
    'fail-daemon-set': [{ on: 'DaemonSet longhorn-system/longhorn-manager', message: 'down' }],
    'fail-writer-of-status': [
      { on: 'StatefulSet operators/queue-operator', message: 'mayBeDown' },
      { on: 'Queue shop/cart', message: 'stale' },
    ],
  },
  notApplicable: ['na-outside-of-cluster'],
  inconclusive: ['inconclusive-restarting'],
  healthyWithout: {
    'Queue metadata.managedFields.**': 'nothing else names the operator of a kind without a sheet',
    'Deployment metadata.labels.**': 'a workload with another name is not known as the operator',
  },
});
