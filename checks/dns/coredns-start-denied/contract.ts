import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod kube-system/coredns-1';

export default defineContract(check, {
  pass: ['pass-ready', 'pass-other-crash', 'pass-program-missing', 'pass-image-missing', 'pass-exited-normally'],
  fail: {
    'fail-capability-dropped': [
      {
        on,
        message: 'denied',
        fix: 'kubectl get pod/coredns-1 -n kube-system -o json | kubectl patch --local -f - -p \'{"spec":{"nodeName":null,"ephemeralContainers":null,"containers":[{"name":"coredns","securityContext":{"capabilities":{"add":["NET_BIND_SERVICE"],"drop":["ALL"]}}}]}}\' -o json | kubectl replace --force -f -',
        text: 'container coredns is not permitted to start: exec /coredns: operation not permitted',
        evidence: ['container coredns: adds no capability, drops ALL, allowPrivilegeEscalation: false'],
      },
    ],
    'fail-none-ready': [
      {
        on,
        message: 'deniedNoneReady',
        text: 'container coredns is not permitted to start, and no cluster DNS Pod is Ready: exec /coredns: operation not permitted',
      },
    ],
    'fail-port-denied': [{ on, message: 'denied', fix: null, look: 'kubectl describe pod/coredns-1 -n kube-system' }],
    'fail-old-runtime': [{ on, message: 'denied' }],
    'fail-first-exit': [{ on, message: 'deniedNoneReady' }],
    'fail-last-state-lost': [{ on, message: 'deniedNoneReady' }],
  },
  notApplicable: ['na-other-pod', 'na-evicted', 'na-being-deleted'],
  inconclusive: ['inconclusive-log-gone', 'inconclusive-no-log', 'inconclusive-no-status'],
  healthyWithout: {
    'Pod metadata.labels.**': 'a Pod without the label is not a cluster DNS Pod',
    'Pod metadata.labels': 'a Pod without the label is not a cluster DNS Pod',
  },
});
