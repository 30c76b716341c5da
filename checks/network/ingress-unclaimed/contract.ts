import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Ingress shop/shop';

export default defineContract(check, {
  pass: ['pass-class-without-address', 'pass-address-without-class', 'pass-old-annotation', 'pass-default-class'],
  fail: {
    'fail-class-missing': [
      {
        on,
        message: 'classMissing',
        fix: `kubectl patch ingress/shop -n shop -p '{"spec":{"ingressClassName":"nginx"}}'`,
        text: 'has no address, and its IngressClass ngnix does not exist',
        evidence: ['IngressClasses: nginx (k8s.io/ingress-nginx)'],
      },
    ],
    'fail-no-class': [
      {
        on,
        message: 'noClass',
        fix: `kubectl patch ingress/shop -n shop -p '{"spec":{"ingressClassName":"'<CLASS>'"}}'`,
        text: 'has no address and no ingressClassName, and no default IngressClass exists',
      },
    ],
    'fail-address-required': [
      {
        on,
        message: 'noAddress',
        look: 'kubectl describe ingress/shop -n shop',
        text: 'has no address from the controller of its IngressClass nginx',
      },
    ],
    'fail-only-one-class': [
      {
        on: 'Ingress shop/shop',
        message: 'noClass',
        fix: `kubectl patch ingress/shop -n shop -p '{"spec":{"ingressClassName":"nginx"}}'`,
      },
    ],
  },
  notApplicable: ['na-being-deleted'],
  inconclusive: ['inconclusive-new', 'inconclusive-address-pending'],
  options: {
    'inconclusive-address-pending': { requireAddress: true },
    'fail-address-required': { requireAddress: true },
  },
});
