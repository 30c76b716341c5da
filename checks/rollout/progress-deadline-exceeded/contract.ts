import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Deployment shop/web';

export default defineContract(check, {
  pass: ['pass-complete', 'pass-complete-without-deadline', 'pass-scaled-down'],
  fail: {
    'fail-deadline-exceeded': [
      {
        on,
        message: 'exceeded',
        look: 'kubectl describe deployment/web -n shop',
        text: 'reports ProgressDeadlineExceeded after 10m without progress: 1 of 3 Pods are updated',
        evidence: [
          'Progressing is False: ProgressDeadlineExceeded: ',
          'revision 2, web-6f7: 0 of 1 Pods available; web=lab/bxo:1',
          'Pod shop/web-6f7-x is Pending, Ready unknown',
        ],
      },
    ],
    'fail-stalled': [{ on, message: 'unfinished' }],
    'fail-old-pods-remain': [
      { on, message: 'unfinished', text: 'has not finished its rollout: 3 of 4 existing Pods are updated' },
    ],
    'fail-new-ones-not-available': [
      { on, message: 'unfinished', text: 'has not finished its rollout: 2 of 3 new Pods are available' },
    ],
    'fail-counts-not-set': [{ on, message: 'unfinished' }],
    'fail-not-observed': [
      {
        on,
        message: 'unfinished',
        text: 'has not finished its rollout: its controller has not observed the latest generation',
      },
    ],
    'fail-no-status': [{ on, message: 'unfinished' }],
    'fail-scale-up-blocked': [{ on, message: 'unfinished' }],
    'fail-rollback-blocked': [{ on, message: 'unfinished' }],
    'fail-image-tag-missing': [{ on: 'Deployment image-tag-missing/cart', message: 'exceeded' }],
    'fail-pod-security-restricted': [{ on: 'Deployment pod-security-restricted/cart', message: 'unfinished' }],
    'fail-old-pod-beside-complete-rollout': [{ on, message: 'unfinished' }],
    'fail-standby-cannot-reach-its-lease': [{ on: 'Deployment shop/web', message: 'exceeded' }],
  },
  notApplicable: [
    'na-paused',
    'na-scaled-to-zero',
    'na-deleted',
    'na-pods-fail-later',
    'na-scaled-since',
    'na-pods-fail-later-in-a-dump',
    'na-standby',
    'na-waits-for-spare-room',
  ],
  inconclusive: [
    'inconclusive-image-set-just-now',
    'inconclusive-not-observed-yet',
    'inconclusive-recreated-just-now',
    'inconclusive-template-set-at-zero',
    'inconclusive-scaled-up-just-now',
    'inconclusive-scaled-and-not-observed',
    'inconclusive-pod-replaced-just-now',
    'inconclusive-slow-with-long-deadline',
    'inconclusive-exceeded-before-last-change',
    'inconclusive-exceeded-and-not-observed',
    'inconclusive-longer-stall-allowed',
    'inconclusive-no-deadline-and-moving',
    'inconclusive-deadline-below-maximum',
  ],
  healthyWithout: {
    'Deployment spec.replicas': 'the default is one replica, and more replicas exist',
  },
  options: { 'inconclusive-longer-stall-allowed': { stallAfter: '2h' } },
});
