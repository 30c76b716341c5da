import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: ['pass-search-domain', 'pass-full-name', 'pass-no-service', 'pass-host-alias'],
  fail: {
    'fail-daemon-set': [
      {
        on: 'DaemonSet shop/cart',
        message: 'notSearched',
        fix: 'kubectl patch daemonset/cart -n shop -p \'{"spec":{"template":{"spec":{"dnsConfig":{"searches":["example.com","shop.svc.cluster.local"]}}}}}\'',
      },
    ],
    'fail-short-name': [
      {
        on,
        message: 'notSearched',
        text: 'container cart is configured to reach db, but no search domain of the Pod expands this name to db.shop.svc.cluster.local',
      },
    ],
    'fail-with-namespace': [{ on, message: 'notSearched' }],
  },
  notApplicable: ['na-cluster-first', 'na-finished'],
  inconclusive: ['inconclusive-no-container'],
  healthyWithout: {
    'Pod spec.dnsPolicy': 'the default dnsPolicy has the search domains of the cluster',
    'Pod **.(env[])': 'a container that refers to no Service needs no search domain',
    'Pod spec.(initContainers[])': 'a container that refers to no Service needs no search domain',
  },
});
