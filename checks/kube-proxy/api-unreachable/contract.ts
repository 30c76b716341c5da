import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod kube-system/kube-proxy-x7k2p';

export default defineContract(check, {
  pass: ['pass-quiet', 'pass-failed-at-start', 'pass-failed-earlier'],
  fail: {
    'fail-endpoint-down': [
      {
        on: 'Pod kube-system/kube-proxy-x7k2p',
        message: 'unreachable',
        fix: null,
        look: 'kubectl logs pod/kube-proxy-x7k2p -n kube-system -c kube-proxy --tail=50',
      },
    ],
    'fail-port-of-server': [
      {
        on: 'Pod kube-system/kube-proxy-x7k2p',
        message: 'unreachable',
        fix: "kubectl get configmap/kube-proxy -n kube-system -o json | sed 's|https://cp-1:6444|https://cp-1:6443|' | kubectl replace -f - && kubectl rollout restart daemonset/kube-proxy -n kube-system",
      },
    ],
    'fail-refused': [
      {
        on,
        message: 'unreachable',
        fix: null,
        look: 'kubectl logs pod/kube-proxy-x7k2p -n kube-system -c kube-proxy --tail=50',
        text: 'cannot list Services from the API server: Get "https://cp-1:6444/api/v1/services": dial tcp 10.0.0.10:6444: connect: connection refused',
      },
    ],
    'fail-forbidden': [{ on, message: 'unreachable' }],
    'fail-started-long-ago': [{ on, message: 'unreachable' }],
  },
  notApplicable: ['na-started-long-ago', 'na-crashed', 'na-not-ready', 'na-other-pod'],
  inconclusive: [
    'inconclusive-just-begun',
    'inconclusive-no-times',
    'inconclusive-not-recorded',
    'inconclusive-no-state',
  ],
  healthyWithout: { 'Pod spec.(containers[].name)': 'the container name identifies a kube-proxy Pod' },
  options: { 'fail-started-long-ago': { startedWithin: '9000h' } },
});
