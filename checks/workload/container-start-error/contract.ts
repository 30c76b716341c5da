import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';
const started = 'container cart cannot be started';
const created = 'container cart cannot be created';

export default defineContract(check, {
  pass: [
    'pass-running',
    'pass-creating',
    'pass-runs-after-start-error',
    'pass-script-calls-what-is-missing',
    'pass-git-ends-with-128',
    'pass-crash',
    'pass-image-after-start-error',
    'pass-completed',
    'pass-ran-or-crashed',
  ],
  fail: {
    'fail-command-not-found': [
      {
        on: 'Deployment shop/cart',
        message: 'notStarted',
        look: 'kubectl describe pod/cart-1 -n shop',
        text: `${started}: its command is not found in its image`,
        evidence: [
          'container cart: image registry.example.com/shop/cart:2, command (default of the image), args ["--color","green"]',
          'RunContainerError: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: exec: "--color": executable file not found in $PATH',
          'on Node worker-1, architecture arm64',
        ],
      },
    ],
    'fail-between-attempts': [{ on, message: 'notStarted', text: `${started}: its command is not found in its image` }],
    'fail-just-ended': [{ on, message: 'notStarted', text: `${started}: its command is not found in its image` }],
    'fail-docker': [{ on, message: 'notStarted', text: `${started}: its command is not found in its image` }],
    'fail-shell-finds-no-command': [
      { on, message: 'notStarted', text: `${started}: its command is not found in its image` },
    ],
    'fail-not-executable': [{ on, message: 'notStarted', text: `${started}: its command is not executable` }],
    'fail-run-as-root': [
      {
        on,
        message: 'notCreated',
        fix: `kubectl get pod/cart-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"containers":[{"name":"cart","securityContext":{"runAsUser":'<UID>'}}]}}' -o json | kubectl replace --force -f -`,
        text: `${created}: runAsNonRoot is set, and its image runs as root`,
      },
    ],
    'fail-user-by-name': [
      { on, message: 'notCreated', text: `${created}: runAsNonRoot is set, and its image has a non-numeric user` },
    ],
    'fail-other-architecture': [
      { on, message: 'notStarted', text: `${started}: its image is for another CPU architecture (exec format error)` },
    ],
    'fail-mount': [
      { on, message: 'notCreated', text: `${created}: a volume mount does not fit the file system of its image` },
    ],
    'fail-hook-before-start': [
      { on, message: 'notStarted', text: `${started}: the kubelet reports only PreStartHookError` },
    ],
    'fail-init-container': [{ on, message: 'notStarted' }],
    'fail-one-of-two': [{ on, message: 'notStarted' }],
    'fail-root-not-allowed': [
      {
        on: 'Deployment root-not-allowed/cart',
        message: 'notCreated',
        fix: `kubectl patch deployment/cart -n root-not-allowed -p '{"spec":{"template":{"spec":{"containers":[{"name":"cart","securityContext":{"runAsUser":'<UID>'}}]}}}}'`,
      },
    ],
    'fail-command-misspelt': [{ on: 'Deployment command-misspelt/cart', message: 'notStarted' }],
    'fail-never-ran': [
      { on, message: 'notStarted' },
      { on: 'Pod shop-2/cart-1', message: 'notStarted' },
      { on: 'Pod shop-3/cart-1', message: 'notStarted' },
      { on: 'Pod shop-4/cart-1', message: 'notStarted' },
    ],
    'fail-hook-before-create': [{ on, message: 'notCreated' }],
    'fail-sidecar-after-initialized': [{ on, message: 'notStarted' }],
    'fail-cron-job-changed': [
      {
        on: 'CronJob shop/report',
        message: 'notStarted',
        fix: `kubectl patch cronjob/report -n shop -p '{"spec":{"jobTemplate":{"spec":{"template":{"spec":{"containers":[{"name":"report","command":["report"]}]}}}}}}' && kubectl delete job/report-29454420 -n shop`,
        look: 'kubectl describe pod/report-29454420-b -n shop',
      },
    ],
    'fail-runtime-timed-out': [
      { on: 'Pod shop/cart-1', message: 'notCreated', fix: null, look: 'kubectl describe pod/cart-1 -n shop' },
    ],
  },
  notApplicable: [
    'na-deleted',
    'na-finished',
    'na-config-map-missing',
    'na-key-of-config-map-missing',
    'na-secret-missing',
    'na-other-keys-missing',
  ],
  inconclusive: [
    'inconclusive-just-now',
    'inconclusive-initialized-just-now',
    'inconclusive-waiting-without-reason',
    'inconclusive-no-last-state',
    'inconclusive-no-exit-code',
  ],
  healthyWithout: {
    'Pod status': 'a Pod that no kubelet has acknowledged has started nothing',
  },
});
