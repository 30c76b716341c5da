import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: [
    'pass-never-restarted',
    'pass-crashes-by-itself',
    'pass-below-crash-loop',
    'pass-stopped',
    'pass-killed-long-ago',
    'pass-killed-once',
    'pass-kills-spread-over-days',
    'pass-more-kills-allowed',
    'pass-earlier-pod',
    'pass-other-container',
    'pass-kills-without-restarts',
    'pass-recovered',
  ],
  fail: {
    'fail-startup-probe': [
      {
        on: 'Deployment shop/cart',
        message: 'startup',
        look: 'kubectl describe pod/cart-1 -n shop',
        text: 'container cart was killed 3 times within 1h, because its startup probe failed',
        evidence: [
          'on Node worker-1',
          'startup probe of container cart: GET :8080/healthz, every 10s, timeout 1s, 30 failures',
          'container cart terminated at 2026-01-01T11:58:00Z with exit code 137; Error; SIGKILL: an OOM kill, a failed liveness probe, or killed by hand',
          '2026-01-01T11:58:00Z (90 times) Startup probe failed: Get "http://10.0.0.7:8080/healthz": connection refused',
        ],
      },
    ],
    'fail-startup-probe-in-crash-loop': [
      { on, message: 'startup', text: 'container cart was killed 2 times within 1h, because its startup probe failed' },
    ],
    'fail-liveness-probe': [
      {
        on,
        message: 'liveness',
        text: 'container cart is in a crash loop: it was killed 5 times within 1h, because its liveness probe failed',
      },
    ],
    'fail-liveness-between-attempts': [{ on, message: 'liveness' }],
    'fail-last-end-not-recorded': [{ on, message: 'liveness' }],
    'fail-started-at-last': [
      {
        on,
        message: 'startedAtLast',
        text: 'container cart has started now, but was killed 3 times within 1h, because its startup probe failed',
      },
    ],
    'fail-sidecar': [{ on, message: 'startup' }],
    'fail-first-kill-counts': [{ on, message: 'startup' }],
    'fail-event-without-time': [{ on, message: 'startup' }],
    'fail-static-pod': [{ on: 'Pod shop/kube-apiserver-cp', message: 'startup' }],
    'fail-liveness-asks-backend': [{ on: 'Deployment liveness-asks-backend/cart', message: 'liveness' }],
    'fail-starts-too-slowly': [{ on: 'Deployment starts-too-slowly/cart', message: 'startup' }],
    'fail-port-name-misspelt': [
      {
        on: 'Deployment shop/cart',
        message: 'startup',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"cart","startupProbe":{"httpGet":{"port":"admin"}}}]}}}}'`,
      },
    ],
  },
  notApplicable: ['na-deleted', 'na-finished', 'na-no-probe'],
  inconclusive: ['inconclusive-waiting-without-reason'],
  healthyWithout: {
    'Pod spec.containers.**': 'a container without a startup or liveness probe cannot fail such a probe',
    'Pod spec.initContainers.**': 'a sidecar without a startup or liveness probe cannot fail such a probe',
    'Event (involvedObject.name)': 'an event that names no Pod is not about this Pod',
    'Event reason': 'events of other reasons are about something else',
    'Event message': 'a container is also killed for a deletion or a preemption: only the message names the probe',
    'Event count': 'an event without a count happened once',
  },
  options: { 'pass-more-kills-allowed': { minKills: 5 }, 'fail-first-kill-counts': { minKills: 1 } },
});
