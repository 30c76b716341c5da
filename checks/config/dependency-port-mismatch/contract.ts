import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: [
    'pass-no-service',
    'pass-served',
    'pass-headless',
    'pass-without-port',
    'pass-own-service',
    'pass-outside-host',
    'pass-external-name',
    'pass-hosts-outside-of-the-cluster',
  ],
  fail: {
    'fail-variable': [
      {
        on,
        message: 'unserved',
        fix: null,
        text: 'container cart is configured to reach catalog:8082, but Service shop/catalog has no port 8082, only 8080, 9090',
      },
    ],
    'fail-argument': [{ on, message: 'unserved' }],
    'fail-other-namespace': [
      { on, message: 'unserved' },
      { on, message: 'unserved' },
    ],
    'fail-target-port-in-argument': [
      {
        on: 'Deployment shop/cart',
        message: 'unserved',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"cart","args":["--stock-addr=stock:80"]}]}}}}'`,
      },
    ],
  },
  notApplicable: ['na-finished'],
  inconclusive: ['inconclusive-no-container'],
  healthyWithout: {
    'Pod **.(args[])': 'a container that names no Service needs no port',
    'Pod **.(env[])': 'a container that names no Service needs no port',
    'Service spec.ports': 'only a headless Service can be without ports',
  },
});
