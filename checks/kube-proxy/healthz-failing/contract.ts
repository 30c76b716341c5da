import { defineContract } from 'kubefault/testing';
import check from './check.ts';

/** A fixture shows one moment. So a problem in a fixture fails at once, or never. */
const atOnce = { grace: '0s' };
const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-ok'],
  fail: {
    'fail-bound-to-loopback': [
      {
        on: 'Node worker-1',
        message: 'refused',
        fix: 'kubectl get configmap/kube-proxy -n kube-system -o json | sed \'s|healthzBindAddress: 127\\.0\\.0\\.1:10256|healthzBindAddress: \\\\"\\\\"|\' | kubectl replace -f - && kubectl rollout restart daemonset/kube-proxy -n kube-system',
      },
    ],
    'fail-stale': [
      {
        on,
        message: 'unhealthy',
        fix: null,
        look: 'kubectl logs pod/kube-proxy-x -n kube-system -c kube-proxy --tail=50',
        text: 'has an unhealthy kube-proxy that does not sync its rules: {"lastUpdated": "2026-01-01 11:20:00 +0000 UTC","currentTime": "2026-01-01 12:00:00 +0000 UTC"}',
      },
    ],
    'fail-refused': [
      {
        on,
        message: 'refused',
        text: 'has a kube-proxy that does not listen on its healthz port 10256, which load balancers probe',
      },
    ],
  },
  notApplicable: ['na-no-proxy', 'na-not-ready', 'na-node-alone', 'na-firewall'],
  inconclusive: ['inconclusive-not-recorded'],
  options: { 'fail-stale': atOnce, 'fail-refused': atOnce, 'fail-bound-to-loopback': atOnce },
  healthyWithout: {
    'Pod metadata.**': 'a Pod without the label is not a kube-proxy Pod',
    'Pod spec.**': 'a Pod without a Node does not run',
  },
});
