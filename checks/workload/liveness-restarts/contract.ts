import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: [
    'pass-no-failure',
    'pass-one-failure',
    'pass-more-failures-allowed',
    'pass-failures-spread-over-days',
    'pass-failed-long-ago',
    'pass-readiness-fails',
    'pass-out-of-memory',
    'pass-stopped-by-hand',
    'pass-crash-loop',
    'pass-failed-after-restart',
    'pass-earlier-pod',
    'pass-restarted-without-failure',
    'pass-two-failures',
    'pass-between-two-crashes',
    'pass-other-probes-fail',
    'pass-crashed-after-failure',
  ],
  fail: {
    'fail-killed': [
      {
        on: 'Deployment shop/cart',
        message: 'killed',
        look: 'kubectl describe pod/cart-1 -n shop',
        text: 'container cart was restarted 1 time within 1h, because its liveness probe failed',
        evidence: [
          'on Node worker-1',
          'liveness probe of container cart: GET :8080/healthz, every 10s, timeout 1s, 3 failures',
          'container cart terminated at 2026-01-01T11:40:00Z with exit code 137; Error; SIGKILL: an OOM kill, a failed liveness probe, or killed by hand',
          '2026-01-01T11:39:55Z (3 times) Liveness probe failed: HTTP probe failed with statuscode: 500',
        ],
      },
    ],
    'fail-killed-and-clock-of-node-behind': [{ on: 'Deployment shop/cart', message: 'killed' }],
    'fail-killed-and-exited-well': [{ on, message: 'killed' }],
    'fail-killed-often': [
      {
        on,
        message: 'killedOften',
        text: 'container cart keeps restarting, 3 times within 1h, because its liveness probe fails',
      },
    ],
    'fail-killed-over-days': [
      {
        on,
        message: 'killed',
        text: 'container cart was restarted 1 time within 1h, because its liveness probe failed',
      },
    ],
    'fail-killed-and-not-ready': [
      {
        on,
        message: 'killedNotReady',
        text: 'container cart is not ready, and was restarted 1 time within 1h, because its liveness probe failed',
      },
    ],
    'fail-kill-not-recorded': [{ on, message: 'killed' }],
    'fail-failures-without-restart': [
      {
        on,
        message: 'failing',
        text: 'the liveness probe of container cart failed 3 times within 1h, without a restart so far',
      },
    ],
    'fail-failures-and-not-ready': [
      {
        on,
        message: 'failingNotReady',
        text: 'the liveness probe of container cart failed 3 times within 1h, and the container is not ready',
      },
    ],
    'fail-errors': [{ on, message: 'failing' }],
    'fail-series': [
      {
        on,
        message: 'failing',
        text: 'the liveness probe of container cart failed 6 times within 1h, without a restart so far',
      },
    ],
    'fail-sidecar': [{ on, message: 'killed' }],
    'fail-liveness-failed-once': [{ on: 'Deployment liveness-failed-once/cart', message: 'killed' }],
    'fail-event-without-time': [{ on, message: 'failing' }],
    'fail-sigkill-not-recorded': [{ on, message: 'killed' }],
    'fail-wrong-port': [
      {
        on: 'Deployment shop/cart',
        message: 'killed',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"cart","livenessProbe":{"httpGet":{"port":80}}}]}}}}'`,
      },
    ],
    'fail-undeclared-port-answers': [
      { on: 'Deployment shop/cart', message: 'killed', fix: null, look: 'kubectl describe pod/cart-1 -n shop' },
    ],
  },
  notApplicable: ['na-deleted', 'na-finished', 'na-no-liveness-probe'],
  inconclusive: ['inconclusive-end-not-recorded', 'inconclusive-no-status-of-container'],
  options: { 'pass-more-failures-allowed': { minFailures: 5 } },
  healthyWithout: {
    'Pod status.containerStatuses[].state.running.startedAt':
      'a container without a start time counts as in a crash loop, which has its own check',
    'Pod spec.containers.**': 'a container without a liveness probe cannot fail that probe',
    'Pod spec.initContainers.**': 'a sidecar without a liveness probe cannot fail that probe',
    'Event (involvedObject.name)': 'an event that names no Pod is not about this Pod',
    'Event reason': 'events of other reasons are about something else',
    'Event message':
      'only the message names the probe: deletions and readiness probes cause events with the same reasons',
    'Pod status.containerStatuses[].restartCount': 'an unknown count may mean a crash loop, which has its own check',
    'Event count': 'an event without a count happened once',
    'Event series.**': 'without a series the event has happened once',
  },
});
