import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Namespace shop';
const notRefused = 'a workload whose Pod was rejected reports FailedCreate';

export default defineContract(check, {
  pass: [
    'pass-complete',
    'pass-created-since',
    'pass-admitted-again',
    'pass-other-refusal',
    'pass-other-policy',
    'pass-scaled-to-zero',
    'pass-empty',
  ],
  fail: {
    'fail-restricted-later': [
      {
        on: 'Namespace shop',
        message: 'refused',
        fix: 'kubectl label namespace/shop --overwrite pod-security.kubernetes.io/enforce=baseline pod-security.kubernetes.io/warn=restricted',
      },
    ],
    'fail-deployment': [
      {
        on,
        message: 'refused',
        text: 'enforces PodSecurity restricted:latest, which Pods of Deployment shop/cart violate: allowPrivilegeEscalation != false (container "cart" must set securityContext.allowPrivilegeEscalation=false), runAsNonRoot != true (pod or container "cart" must set securityContext.runAsNonRoot=true)',
      },
    ],
    'fail-two-workloads': [{ on, message: 'refused' }],
    'fail-replica-set': [{ on, message: 'refused' }],
    'fail-stateful-set': [{ on, message: 'refused' }],
    'fail-job': [{ on, message: 'refused' }],
    'fail-daemon-set': [{ on, message: 'refused' }],
  },
  notApplicable: ['na-being-deleted'],
  inconclusive: ['inconclusive-refused-long-ago', 'inconclusive-events-not-recorded'],
  healthyWithout: {
    'Deployment status': notRefused,
    'Deployment status.conditions.**': notRefused,
    'ReplicaSet status': notRefused,
    'ReplicaSet status.conditions.**': notRefused,
    'Document json.items.**': notRefused,
  },
});
