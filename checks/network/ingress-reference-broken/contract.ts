import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Ingress shop/shop';

export default defineContract(check, {
  pass: ['pass-port-by-number', 'pass-port-by-name', 'pass-external-name'],
  fail: {
    'fail-service-missing': [
      { on, message: 'noService', text: 'routes shop.example/cart to Service crat, which does not exist' },
    ],
    'fail-ingress-alone': [{ on, message: 'noService' }],
    'fail-default-backend': [
      { on, message: 'noService', text: 'routes other requests to Service gone, which does not exist' },
    ],
    'fail-two-paths': [
      { on, message: 'noService', text: 'routes */ and 1 more to Service gone, which does not exist' },
    ],
    'fail-port-missing': [
      { on, message: 'noPort', text: 'routes shop.example/cart to port 81 of Service cart, which has only http (80)' },
    ],
    'fail-port-name-missing': [{ on, message: 'noPort' }],
    'fail-port-of-pods': [
      {
        on,
        message: 'targetPort',
        text: 'routes shop.example/cart to port 8080, which is a targetPort of Service cart; many ingress controllers reject that',
      },
    ],
  },
  notApplicable: ['na-port-from-annotation', 'na-leads-to-bucket', 'na-being-deleted'],
  inconclusive: ['inconclusive-created-just-now'],
  healthyWithout: {
    'Ingress spec.rules.**': 'an Ingress without a backend routes to no Service',
    'Ingress spec.defaultBackend.**': 'an Ingress without a backend routes to no Service',
  },
});
