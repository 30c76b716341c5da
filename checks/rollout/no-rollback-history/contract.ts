import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-default', 'pass-one-revision'],
  fail: {
    'fail-deployment': [
      {
        on: 'Deployment shop/cart',
        message: 'none',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"revisionHistoryLimit":10}}'`,
        text: 'has revisionHistoryLimit 0, so kubectl rollout undo finds no earlier revision',
      },
    ],
    'fail-daemon-set': [
      { on: 'DaemonSet shop/cart', message: 'none' },
      { on: 'StatefulSet shop/cart', message: 'none' },
    ],
  },
  notApplicable: ['na-helm', 'na-argo-cd', 'na-operator', 'na-being-deleted', 'na-other-tools', 'na-managed-by-helm'],
  healthyWithout: { '* spec.revisionHistoryLimit': 'the default keeps ten revisions' },
});
