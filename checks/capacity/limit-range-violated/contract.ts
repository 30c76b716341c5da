import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'LimitRange shop/sizes';
const notRefused = 'a workload reports each rejected Pod';

export default defineContract(check, {
  pass: ['pass-other-limit-range', 'pass-other-refusal', 'pass-admitted-again', 'pass-created-since', 'pass-unused'],
  fail: {
    'fail-deployment': [
      {
        on,
        message: 'refused',
        text: 'rejects Pods of Deployment shop/cart (FailedCreate): pods "cart-5d9c7b-x2x4z" is forbidden: maximum memory usage per Container is 64Mi, but limit is 128Mi',
      },
    ],
    'fail-replica-set': [{ on, message: 'refused' }],
    'fail-no-limit-given': [{ on, message: 'refused' }],
    'fail-several-rules': [{ on, message: 'refused' }],
    'fail-ratio': [{ on, message: 'refused' }],
    'fail-stateful-set': [{ on, message: 'refused' }],
    'fail-daemon-set': [{ on, message: 'refused', look: 'kubectl describe limitrange/sizes -n shop' }],
    'fail-job': [{ on, message: 'refused' }],
    'fail-request-above-default-limit': [{ on: 'LimitRange shop/limits', message: 'refused' }],
    'fail-above-maximum': [
      {
        on: 'LimitRange shop/sizes',
        message: 'refused',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"main","resources":{"limits":{"memory":"64Mi"},"requests":{"memory":"64Mi"}}}]}}}}'`,
      },
    ],
    'fail-maximum-lowered': [
      {
        on: 'LimitRange shop/sizes',
        message: 'refused',
        fix: `kubectl patch limitrange/sizes -n shop --type=json -p '[{"op":"replace","path":"/spec","value":{"limits":[{"type":"Container","max":{"memory":"1Gi"}}]}}]'`,
      },
    ],
    'fail-ratio-of-template': [
      {
        on: 'LimitRange shop/sizes',
        message: 'refused',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"main","resources":{"requests":{"cpu":"200m"}}}]}}}}'`,
      },
    ],
    'fail-template-without-limit': [
      {
        on: 'LimitRange shop/limits',
        message: 'refused',
        fix: `kubectl patch deployment/web -n shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"main","resources":{"limits":{"cpu":"700m"}}}]}}}}'`,
      },
    ],
  },
  notApplicable: ['na-being-deleted'],
  inconclusive: ['inconclusive-refused-long-ago', 'inconclusive-events-not-recorded'],
  healthyWithout: {
    'LimitRange spec.**': 'a LimitRange without the rule refuses nothing',
    'Deployment status': notRefused,
    'Deployment status.conditions.**': notRefused,
    'ReplicaSet status': notRefused,
    'ReplicaSet status.conditions.**': notRefused,
    'Document json.items.**': notRefused,
  },
});
