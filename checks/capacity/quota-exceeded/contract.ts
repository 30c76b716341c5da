import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'ResourceQuota shop/team';
const exhausted = [{ on, message: 'exhausted' }] as const;
const notRefused = 'a workload reports each rejected Pod';

export default defineContract(check, {
  pass: [
    'pass-room',
    'pass-forbids-on-purpose',
    'pass-other-quota-refuses',
    'pass-condition-false',
    'pass-scaled-to-zero',
    'pass-other-namespace',
    'pass-created-since',
    'pass-lacking-and-not-refused',
    'pass-complete',
    'pass-higher-ratio',
  ],
  fail: {
    'fail-deployment': [
      {
        on,
        message: 'exhausted',
        fix: `kubectl patch resourcequota/team -n shop -p '{"spec":{"hard":{"pods":"15"}}}'`,
        text: 'has no room for Pods of Deployment shop/cart (FailedCreate): pods "cart-5d9c7b-x2x4z" is forbidden: exceeded quota: team, requested: pods=1, used: pods=10, limited: pods=10',
        evidence: ['pods: 10 of 10 used', 'requests.cpu: 1 of 4 used'],
      },
    ],
    'fail-surge': exhausted,
    'fail-two-workloads': [
      {
        on,
        message: 'exhausted',
        text: 'has no room for Pods of Deployment shop/cart and 1 other workload (FailedCreate): pods "cart-5d9c7b-x2x4z" is forbidden: exceeded quota: team, requested: pods=1, used: pods=10, limited: pods=10',
      },
    ],
    'fail-stateful-set': exhausted,
    'fail-daemon-set': exhausted,
    'fail-job': exhausted,
    'fail-two-of-a-kind': exhausted,
    'fail-demands-limits': [
      {
        on,
        message: 'demanding',
        look: 'kubectl describe resourcequota/team -n shop',
        text: 'rejects Pods of Deployment shop/cart, which lack required requests or limits: pods "cart-5d9c7b-x2x4z" is forbidden: failed quota: team: must specify limits.cpu for: cart',
      },
    ],
    'fail-both': [
      { on, message: 'exhausted' },
      { on, message: 'demanding' },
    ],
    'fail-nearly-used': [
      { on, message: 'nearlyUsed', text: 'is at or near its limit: 9 of 10 pods, 1000Mi of 1Gi requests.memory' },
    ],
    'fail-not-counted': [
      {
        on,
        message: 'notCounted',
        look: 'kubectl api-resources --namespaced -o name',
        text: 'limits count/deployments.extensions, which this cluster does not count: the limit has no effect',
      },
    ],
    'fail-more-than-allowed': [{ on, message: 'nearlyUsed', text: 'is at or near its limit: 5 of 3 pods' }],
    'fail-quota-used-up': [{ on: 'ResourceQuota quota-used-up/team', message: 'exhausted' }],
    'fail-demand-patched-in': [
      {
        on: 'ResourceQuota shop/team',
        message: 'demanding',
        fix: `kubectl patch resourcequota/team -n shop -p '{"spec":{"hard":{"limits.cpu":null}}}'`,
      },
    ],
    'fail-demands-limits-of-template': [
      {
        on: 'ResourceQuota shop/team',
        message: 'demanding',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"main","resources":{"limits":{"cpu":"'<CPU_LIMIT>'"}}}]}}}}'`,
      },
    ],
    'fail-quota-lowered': [
      {
        on: 'ResourceQuota shop/team',
        message: 'exhausted',
        fix: `kubectl patch resourcequota/team -n shop -p '{"spec":{"hard":{"pods":"20"}}}'`,
      },
    ],
    'fail-scaled-far-beyond': [
      {
        on: 'ResourceQuota shop/team',
        message: 'exhausted',
        fix: 'kubectl scale deployment/cart -n shop --replicas=1',
      },
    ],
    'fail-second-limit-follows': [
      {
        on: 'ResourceQuota shop/team',
        message: 'exhausted',
        fix: `kubectl patch resourcequota/team -n shop -p '{"spec":{"hard":{"pods":"15","requests.cpu":"6250m"}}}'`,
      },
    ],
  },
  notApplicable: ['na-deleted'],
  inconclusive: [
    'inconclusive-not-counted',
    'inconclusive-count-not-noted',
    'inconclusive-refused-long-ago',
    'inconclusive-no-quantity',
    'inconclusive-daemon-set-without-status',
    'inconclusive-events-not-recorded',
    'inconclusive-limit-no-quantity',
    'inconclusive-changed-just-now',
  ],
  options: { 'pass-higher-ratio': { warnRatio: 0.95 } },
  healthyWithout: {
    'Deployment status': notRefused,
    'Deployment status.conditions.**': notRefused,
    'Document json.items.**': notRefused,
  },
});
