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
        evidence: ['2026-01-01T11:58:00Z SyncLoadBalancerFailed: Error syncing load balancer: quota exceeded'],
      },
    ],
    'fail-ingress-without-address': [{ on, message: 'pending', look: 'kubectl describe service/cart -n shop' }],
    'fail-no-pool': [
      {
        on: 'Service shop/web',
        message: 'refused',
        text: 'has no load balancer address, and its controller reports cilium.io/IPAMRequestSatisfied=False: There are no enabled pools',
      },
    ],
    'fail-type-patched': [
      {
        on: 'Service shop/cart',
        message: 'pending',
        fix: `kubectl patch service/cart -n shop -p '{"spec":{"type":"ClusterIP"}}'`,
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
