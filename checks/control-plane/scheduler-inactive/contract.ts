import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const lease = 'Lease kube-system/kube-scheduler';

export default defineContract(check, {
  pass: [
    'pass-renewed',
    'pass-openshift',
    'pass-clock-of-scheduler-ahead',
    'pass-longer-age',
    'pass-lease-of-another-component-stale',
    'pass-pod-considered',
  ],
  fail: {
    'fail-not-renewed': [
      {
        on: lease,
        message: 'stale',
        text: 'was last renewed at 2026-01-01T11:50:00.000000Z, by cp-1_6f1c',
        evidence: [
          'the holder has changed 3 times',
          'Pod kube-system/kube-scheduler-cp-1 is Running, Ready False',
          '0 Pods without a Node',
        ],
        fix: null,
        look: 'kubectl logs -n kube-system -l component=kube-scheduler --tail=30 --prefix --ignore-errors',
      },
    ],
    'fail-lease-alone': [{ on: lease, message: 'stale' }],
    'fail-no-holder': [
      { on: lease, message: 'noHolder', text: 'has no holderIdentity, so no kube-scheduler is the leader' },
    ],
    'fail-never-renewed': [{ on: lease, message: 'neverRenewed', text: 'has no renewTime' }],
    'fail-pod-never-considered': [
      {
        on: lease,
        message: 'notConsidered',
        text: 'does not exist, and no scheduler has tried to schedule 2 Pods, Pending since 2026-01-01T11:00:00Z',
      },
    ],
    'fail-openshift': [{ on: 'Lease openshift-kube-scheduler/kube-scheduler', message: 'stale' }],
    'fail-lease-in-other-namespace': [{ on: lease, message: 'notConsidered' }],
    'fail-gates-are-gone': [{ on: lease, message: 'notConsidered' }],
    'fail-scheduler-kubeconfig-missing': [{ on: 'Lease kube-system/kube-scheduler', message: 'noHolder' }],
  },
  notApplicable: ['na-no-leader-election', 'na-leader-election-off', 'na-leader-election-off-with-sidecar'],
  inconclusive: [
    'inconclusive-elects-and-no-lease',
    'inconclusive-just-stale',
    'inconclusive-no-lease',
    'inconclusive-only-gated-pod',
    'inconclusive-only-pod-of-other-scheduler',
    'inconclusive-pod-created-just-now',
    'inconclusive-unreadable-time',
    'inconclusive-flags-unknown',
  ],
  options: { 'pass-longer-age': { maxAge: '2m' } },
});
