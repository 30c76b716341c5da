import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-deployed', 'pass-failed-before'],
  fail: {
    'fail-failed': [
      {
        on: 'Secret shop/sh.helm.release.v1.cart.v2',
        message: 'failed',
        look: 'kubectl get secrets -n shop -l owner=helm,name=cart -L version,status',
        text: 'revision 2 of Helm release cart has failed',
      },
    ],
    'fail-pending': [
      {
        on: 'Secret shop/sh.helm.release.v1.cart.v1',
        message: 'pending',
        text: 'revision 1 of Helm release cart is stuck in pending-install, which blocks upgrades',
      },
    ],
    'fail-uninstalling': [{ on: 'Secret shop/sh.helm.release.v1.web.v2', message: 'pending' }],
    'fail-upgrade-interrupted': [
      {
        on: 'Secret shop/sh.helm.release.v1.cart.v2',
        message: 'pending',
        fix: 'helm rollback cart 1 -n shop',
        look: 'kubectl get secrets -n shop -l owner=helm,name=cart -L version,status',
      },
    ],
  },
  notApplicable: ['na-other-secret'],
  inconclusive: ['inconclusive-just-now', 'inconclusive-no-time-in-labels'],
  healthyWithout: { 'Secret metadata.labels.**': 'without its labels, a Secret belongs to no release' },
});
