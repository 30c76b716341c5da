import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: [
    'pass-never-restarted',
    'pass-static-pod-written-again',
    'pass-killed-by-something-else',
    'pass-killed-long-ago',
    'pass-shorter-window',
    'pass-restarted-long-ago',
    'pass-crashed',
    'pass-started-after-refusal',
    'pass-other-start-error',
    'pass-creating',
    'pass-sandbox-without-network',
  ],
  fail: {
    'fail-runs-again': [
      {
        on: 'Deployment shop/cart',
        message: 'killed',
        fix: 'kubectl set resources deployment/cart -n shop -c cart --limits=memory=<LIMIT>',
        text: 'container cart was OOMKilled at 2026-01-01T11:30:00Z, and its memory limit is 256Mi',
        evidence: [
          'on Node worker-1',
          'container cart terminated at 2026-01-01T11:30:00Z with exit code 137; OOMKilled; SIGKILL: an OOM kill, a failed liveness probe, or killed by hand',
          'memory request 128Mi, 1 restart',
        ],
      },
    ],
    'fail-crash-loop': [
      {
        on,
        message: 'down',
        fix: `kubectl get pod/cart-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"containers":[{"name":"cart","resources":{"limits":{"memory":"'<LIMIT>'"}}}]}}' -o json | kubectl replace --force -f -`,
        text: 'container cart was OOMKilled at 2026-01-01T11:30:00Z and is not running, and its memory limit is 256Mi',
      },
    ],
    'fail-within-window': [
      {
        on,
        message: 'killed',
        text: 'container cart was OOMKilled at 2025-12-31T12:01:00Z, and its memory limit is 256Mi',
      },
    ],
    'fail-just-killed': [{ on, message: 'down' }],
    'fail-killed-twice': [
      {
        on,
        message: 'killedAgain',
        text: 'container cart was OOMKilled again at 2026-01-01T11:50:00Z, and its memory limit is 256Mi',
      },
    ],
    'fail-child-process-killed': [{ on, message: 'killed' }],
    'fail-no-limit': [
      {
        on,
        message: 'killed',
        fix: `kubectl get pod/cart-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"containers":[{"name":"cart","resources":{"requests":{"memory":"'<REQUEST>'"}}}]}}' -o json | kubectl replace --force -f -`,
        text: 'container cart was OOMKilled at 2026-01-01T11:30:00Z, and it has no memory limit: its Node had no memory left',
      },
    ],
    'fail-limit-of-pod': [
      {
        on,
        message: 'killed',
        fix: `kubectl get pod/cart-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"resources":{"limits":{"memory":"'<LIMIT>'"}}}}' -o json | kubectl replace --force -f -`,
        text: 'container cart was OOMKilled at 2026-01-01T11:30:00Z, and the memory limit of its Pod is 1Gi',
      },
    ],
    'fail-init-container-retried': [{ on, message: 'killed' }],
    'fail-no-time': [{ on, message: 'killed' }],
    'fail-sidecar': [{ on, message: 'killed' }],
    'fail-failed-pod-of-job': [
      {
        on: 'Job shop/cart-import',
        message: 'podFailed',
        fix: `kubectl get job/cart-import -n shop -o json | kubectl patch --local -f - -p '{"metadata":{"labels":{"controller-uid":null,"batch.kubernetes.io/controller-uid":null}},"spec":{"selector":null,"template":{"metadata":{"labels":{"controller-uid":null,"batch.kubernetes.io/controller-uid":null}},"spec":{"containers":[{"name":"cart","resources":{"limits":{"memory":"'<LIMIT>'"}}}]}}}}' -o json | kubectl replace --force -f -`,
        text: 'container cart was OOMKilled at 2026-01-01T11:30:00Z, so its Pod failed, and its memory limit is 256Mi',
      },
    ],
    'fail-failed-pod-refused': [{ on, message: 'podFailed' }],
    'fail-start-refused': [
      {
        on,
        message: 'refused',
        text: 'container cart was OOMKilled before it could start, and its memory limit is 4Mi',
      },
    ],
    'fail-start-being-refused': [{ on, message: 'refused' }],
    'fail-sandbox-refused': [{ on, message: 'sandboxRefused' }],
    'fail-memory-limit-too-low': [{ on: 'Deployment memory-limit-too-low/cart', message: 'down' }],
    'fail-cron-job-changed': [
      {
        on: 'CronJob shop/report',
        message: 'down',
        fix: `kubectl patch cronjob/report -n shop -p '{"spec":{"jobTemplate":{"spec":{"template":{"spec":{"containers":[{"name":"report","resources":{"limits":{"cpu":null,"memory":"1Gi"}}}]}}}}}}' && kubectl delete job/report-29454420 -n shop`,
      },
    ],
  },
  notApplicable: ['na-deleted', 'na-failed-otherwise', 'na-failed-days-ago', 'na-succeeded'],
  inconclusive: [
    'inconclusive-end-not-recorded',
    'inconclusive-failed-without-state',
    'inconclusive-end-without-reason',
    'inconclusive-no-status-of-container',
    'inconclusive-events-not-recorded',
  ],
  options: { 'pass-shorter-window': { window: '10m' } },
  healthyWithout: {
    'Pod status': 'a Pod that no kubelet has acknowledged has started nothing',
    'Pod status.(containerStatuses[])': 'a Pod can fail before it has a container',
    'Pod status.containerStatuses[].lastState.terminated.message':
      'without the message, workload/container-start-error reports the container',
    'Pod status.containerStatuses[].state.terminated.message':
      'without the message, workload/pod-failed or workload/job-failed reports the failure',
    'Pod spec.(containers[].resources.limits.memory)': 'without a low limit, there is enough memory for a sandbox',
    'Pod spec.nodeName': 'a Pod without a Node has no sandbox yet',
    'Document json.items[].**': 'without the event, the kubelet has reported no such failure',
  },
});
