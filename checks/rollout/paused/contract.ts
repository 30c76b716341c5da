import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Deployment shop/web';
const pending = 'is paused, and its last change is not rolled out:';

export default defineContract(check, {
  pass: ['pass-nothing-pending', 'pass-scaled-while-paused', 'pass-not-paused'],
  fail: {
    'fail-image-set': [
      {
        on,
        message: 'pending',
        fix: 'kubectl rollout resume deployment/web -n shop',
        text: `${pending} 0 of 3 Pods are up to date`,
      },
    ],
    'fail-environment-set': [{ on, message: 'pending' }],
    'fail-half-way': [{ on, message: 'pending', text: `${pending} 2 of 4 Pods are up to date` }],
    'fail-no-controller': [
      {
        on,
        message: 'pending',
        text: `${pending} container web runs lab/web:1 instead of lab/web:2`,
        evidence: [
          'container web runs lab/web:1 instead of lab/web:2',
          'last changed by kubectl-set at 2026-01-01T11:00:00Z',
          'web-2: 3 Pods',
        ],
      },
    ],
    'fail-deployment-alone': [{ on, message: 'pending', text: `${pending} no Pod was created from its template` }],
    'fail-no-condition': [{ on, message: 'pending' }],
    'fail-rollout-paused': [{ on: 'Deployment rollout-paused/cart', message: 'pending' }],
    'fail-count-not-set': [{ on, message: 'pending' }],
  },
  notApplicable: ['na-scaled-to-zero', 'na-being-deleted'],
  inconclusive: [
    'inconclusive-changed-just-now',
    'inconclusive-paused-just-now',
    'inconclusive-not-observed',
    'inconclusive-age-unknown',
    'inconclusive-no-revision',
  ],
  healthyWithout: {
    'ReplicaSet (status.replicas)': 'if no status counts a Pod, no Pod has an old template',
    'Deployment spec.paused': 'a Deployment that is not paused rolls its changes out',
  },
});
