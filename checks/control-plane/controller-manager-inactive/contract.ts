import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Lease kube-system/kube-controller-manager';

export default defineContract(check, {
  pass: [
    'pass-renewed',
    'pass-longer-age',
    'pass-no-lease-and-all-handled',
    'pass-lease-of-another-name',
    'pass-what-is-being-deleted',
  ],
  fail: {
    'fail-not-renewed': [
      {
        on,
        message: 'stale',
        text: 'was last renewed at 2026-01-01T11:50:00.000000Z, by cp-1_6f1c',
        evidence: [
          'the holder has changed 2 times',
          'Pod kube-system/kube-controller-manager-cp-1 is Running, Ready False',
          'Deployment shop/web is not reconciled',
        ],
        fix: null,
        look: 'kubectl logs -n kube-system -l component=kube-controller-manager --tail=30 --prefix --ignore-errors',
      },
    ],
    'fail-lease-alone': [{ on, message: 'stale' }],
    'fail-no-holder': [
      { on, message: 'noHolder', text: 'has no holderIdentity, so no kube-controller-manager is the leader' },
    ],
    'fail-never-renewed': [{ on, message: 'neverRenewed', text: 'has no renewTime' }],
    'fail-deployment-not-observed': [
      {
        on,
        message: 'notHandled',
        text: 'does not exist, and no kube-controller-manager has reconciled 2 Deployments since 2026-01-01T11:00:00Z',
      },
    ],
    'fail-namespace-without-account': [
      {
        on,
        message: 'notHandled',
        text: 'does not exist, and no kube-controller-manager has reconciled 1 Namespace since 2026-01-01T09:00:00Z',
      },
    ],
    'fail-lease-in-other-namespace': [{ on, message: 'notHandled' }],
    'fail-controller-manager-removed': [{ on: 'Lease kube-system/kube-controller-manager', message: 'stale' }],
  },
  inconclusive: [
    'inconclusive-just-stale',
    'inconclusive-no-lease-no-deployment',
    'inconclusive-changed-just-now',
    'inconclusive-namespace-made-just-now',
    'inconclusive-scaled-without-a-time',
  ],
  options: { 'pass-longer-age': { maxAge: '2m' } },
});
