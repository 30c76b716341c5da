import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: [
    'pass-defined',
    'pass-escaped',
    'pass-command-substitution',
    'pass-shell-variables',
    'pass-from-config-map',
    'pass-of-service',
    'pass-each-shell',
    'pass-in-value',
  ],
  fail: {
    'fail-argument': [
      {
        on,
        message: 'undefined',
        fix: `kubectl get pod/cart-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"containers":[{"name":"cart","env":[{"name":"PORT","value":"'<VALUE>'"}]}]}}' -o json | kubectl replace --force -f -`,
        text: 'container cart has an unexpanded $(PORT): no such environment variable',
      },
    ],
    'fail-in-value': [
      {
        on,
        message: 'undefinedInValue',
        fix: null,
        text: 'container cart has an unexpanded $(DB_HOST) in the value of DB_URL: no such environment variable is defined before DB_URL',
      },
    ],
    'fail-defined-after-value': [{ on, message: 'undefinedInValue' }],
    'fail-lower-case': [{ on, message: 'undefined' }],
    'fail-script': [{ on, message: 'undefined' }],
    'fail-escaped-dollar-before': [{ on, message: 'undefined' }],
    'fail-without-prefix': [{ on, message: 'undefined' }],
    'fail-variable-of-other-container': [{ on, message: 'undefined' }],
    'fail-without-service-links': [{ on, message: 'undefined' }],
    'fail-deployment-without-pods': [
      {
        on: 'Deployment shop/cart',
        message: 'undefined',
        fix: 'kubectl set env deployment/cart -n shop -c cart PORT=<VALUE>',
      },
    ],
    'fail-not-of-service': [
      { on, message: 'undefined' },
      { on, message: 'undefined' },
    ],
    'fail-misspelt': [
      {
        on: 'Deployment shop/cart',
        message: 'undefined',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"cart","args":["$(PORT)","$$(PROT)"]}]}}}}'`,
      },
    ],
  },
  notApplicable: ['na-being-deleted', 'na-deployment-at-zero'],
  inconclusive: ['inconclusive-secret', 'inconclusive-no-container'],
  healthyWithout: {
    'Pod spec.containers[].(env[])': 'a container without environment variables has no reference in their values',
    '* **.containers[].(command[])': 'a container without arguments refers to no environment variable',
    '* **.containers[].(args[])': 'a container without arguments refers to no environment variable',
    'Pod spec.containers[].envFrom[].prefix': 'without a prefix, the keys are the names of the environment variables',
    'Pod spec.containers[]': 'a container that does not exist needs no environment variable',
    'Pod spec.enableServiceLinks': 'by default, a container has the environment variables of all Services',
  },
});
