import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Service shop/cart';

export default defineContract(check, {
  pass: ['pass-ip', 'pass-host-name'],
  fail: {
    'fail-no-address': [
      {
        on,
        message: 'pending',
        text: 'has no load balancer address: EXTERNAL-IP is <pending>',
        evidence: ['(not seen: events: events Service shop/cart was not recorded)'],
      },
    ],
  },
  notApplicable: ['na-cluster-ip', 'na-own-addresses', 'na-class-of-nobody', 'na-being-deleted'],
  inconclusive: ['inconclusive-created-just-now'],
  options: { 'na-class-of-nobody': { unmanagedClasses: ['example.com/later'] } },
  healthyWithout: {
    'Service spec.type': 'other Services need no external address',
  },
});
