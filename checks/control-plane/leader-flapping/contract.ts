import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Lease kube-system/kube-scheduler';

export default defineContract(check, {
  pass: [
    'pass-young-cluster',
    'pass-never-changed',
    'pass-held-for-days',
    'pass-rolling-upgrade',
    'pass-few-since-yesterday',
    'pass-more-are-allowed',
    'pass-unchanged-since-yesterday',
  ],
  fail: {
    'fail-flapping': [
      {
        on,
        message: 'flapping',
        text: 'has changed its leader 7 times since 2026-01-01T11:20:00Z; up to 3 in 1h are normal',
        evidence: [
          'now held by cp-1_6f1c since 2026-01-01T11:50:00.000000Z, transitions 57; at 2026-01-01T11:20:04Z held by cp-2_91aa since 2025-12-24T09:00:00.000000Z, transitions 50',
          '2026-01-01T11:50:00Z cp-1_6f1c became leader',
        ],
        fix: null,
        look: 'kubectl logs -n kube-system -l component=kube-scheduler --tail=30 --prefix --ignore-errors --previous',
      },
    ],
    'fail-lock-of-controller-manager': [
      {
        on: 'Lease kube-system/kube-controller-manager',
        message: 'flapping',
        fix: null,
        look: 'kubectl logs -n kube-system -l component=kube-controller-manager --tail=30 --prefix --ignore-errors --previous',
      },
    ],
    'fail-one-more-than-allowed': [{ on, message: 'flapping' }],
    'fail-on-average': [
      {
        on,
        message: 'flapping',
        text: 'has changed its leader 100 times since 2025-12-31T12:00:00Z; up to 3 in 1h are normal',
      },
    ],
    'fail-made-anew': [
      {
        on,
        message: 'flapping',
        text: 'has changed its leader 5 times since 2026-01-01T11:30:00Z; up to 3 in 1h are normal',
      },
    ],
    'fail-made-anew-and-counted-on': [
      {
        on,
        message: 'flapping',
        text: 'has changed its leader 55 times since 2026-01-01T02:00:00Z; up to 3 in 1h are normal',
      },
    ],
    'fail-did-not-exist': [{ on, message: 'flapping' }],
    'fail-counter-not-set-before': [{ on, message: 'flapping' }],
    'fail-no-acquire-time': [{ on, message: 'flapping' }],
  },
  notApplicable: ['na-other-lease'],
  inconclusive: [
    'inconclusive-not-recorded',
    'inconclusive-some-in-a-month',
    'inconclusive-recorded-just-now',
    'inconclusive-unreadable-time',
    'inconclusive-just-below-average',
  ],
  options: { 'pass-more-are-allowed': { maxTransitions: 7 } },
  healthyWithout: {
    'Lease spec.leaseTransitions': 'a counter that is not set is 0: the leader has never changed',
  },
});
