import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-short-hook', 'pass-other-hook', 'pass-agent-without-grace'],
  fail: {
    'fail-shell': [
      {
        on: 'Deployment shop/cart',
        message: 'hookTooLong',
        fix: 'kubectl patch deployment/cart -n shop -p \'{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":45}}}}\'',
        text: 'has terminationGracePeriodSeconds 10, but the preStop hook of container cart sleeps for 15s',
      },
    ],
    'fail-default-grace': [
      {
        on: 'Pod shop/cart',
        message: 'hookTooLong',
        fix: 'kubectl get pod/cart -n shop -o json | kubectl patch --local -f - -p \'{"spec":{"nodeName":null,"ephemeralContainers":null,"terminationGracePeriodSeconds":60}}\' -o json | kubectl replace --force -f -',
      },
    ],
    'fail-sleep-action': [{ on: 'CronJob shop/report', message: 'hookTooLong' }],
    'fail-no-time': [
      {
        on: 'StatefulSet shop/db',
        message: 'none',
        text: 'has terminationGracePeriodSeconds 0, so two Pods with the same name can run at the same time',
      },
    ],
    'fail-shell-operators': [
      { on: 'Pod shop/cart', message: 'hookTooLong' },
      { on: 'Pod shop/cart', message: 'hookTooLong' },
      { on: 'Pod shop/cart', message: 'hookTooLong' },
    ],
    'fail-sidecar-sleeps-a-minute': [
      {
        on: 'Pod shop/web-1',
        message: 'hookTooLong',
        text: 'has terminationGracePeriodSeconds 30, but the preStop hook of container proxy sleeps for 60s',
      },
    ],
  },
  notApplicable: ['na-made-by-others', 'na-scaled-to-zero', 'na-finished'],
  inconclusive: ['inconclusive-no-container'],
  healthyWithout: {
    'Pod spec.initContainers.**': 'a Pod need not have a native sidecar',
    '* **.lifecycle.(preStop.exec.command[])': 'a container without a preStop hook gets SIGTERM at once',
    '* **.lifecycle.(preStop.sleep.seconds)': 'a container without a preStop hook gets SIGTERM at once',
    '* **.lifecycle': 'a container without a preStop hook gets SIGTERM at once',
    '* **.terminationGracePeriodSeconds': 'the default is 30 seconds',
  },
});
