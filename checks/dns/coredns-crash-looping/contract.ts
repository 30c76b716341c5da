import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod kube-system/coredns-1';

export default defineContract(check, {
  pass: [
    'pass-running',
    'pass-restarted-while-the-api-came-up',
    'pass-restarted-hours-ago',
    'pass-restarted-before-a-shorter-window',
    'pass-waiting-for-its-image',
    'pass-restarted-before-the-window',
  ],
  fail: {
    'fail-one-of-two': [
      {
        on,
        message: 'crashes',
        fix: null,
        look: 'kubectl logs pod/coredns-1 -n kube-system -c coredns --tail=50',
        text: 'keeps crashing: container coredns is in CrashLoopBackOff after 6 restarts, last exit code 1',
        evidence: [
          'on Node worker-1; 2 Pods with its labels on worker-1, worker-2',
          "log of coredns: 2026-01-01T11:58:10Z /etc/coredns/Corefile:4 - Error during parsing: Unknown directive 'kubernets'",
        ],
      },
    ],
    'fail-both': [{ on: 'Deployment kube-system/coredns', message: 'crashesNoneReady' }],
    'fail-alone': [
      {
        on,
        message: 'crashesNoneReady',
        text: 'keeps crashing, and no cluster DNS Pod is Ready: container coredns is in CrashLoopBackOff after 6 restarts, last exit code 1',
      },
    ],
    'fail-restarts-often': [
      {
        on,
        message: 'crashes',
        fix: null,
        look: 'kubectl logs pod/coredns-1 -n kube-system -c coredns --tail=50 --previous',
        text: 'keeps crashing: container coredns has restarted 4 times, most recently at 2026-01-01T11:31:00Z with exit code 137',
      },
    ],
    'fail-just-ended-again': [{ on, message: 'crashes' }],
    'fail-failed': [
      {
        on,
        message: 'crashes',
        fix: null,
        look: 'kubectl describe pod/coredns-1 -n kube-system',
        text: 'keeps crashing: the Pod is in phase Failed',
      },
    ],
    'fail-fewer-restarts-allowed': [{ on, message: 'crashes' }],
    'fail-other-labels': [{ on: 'Pod openshift-dns/coredns-1', message: 'crashesNoneReady' }],
    'fail-openshift': [{ on: 'Pod openshift-dns/coredns-1', message: 'crashesNoneReady' }],
    'fail-corefile-forwards-to-itself': [{ on: 'Deployment kube-system/coredns', message: 'crashesNoneReady' }],
  },
  notApplicable: ['na-evicted', 'na-being-deleted', 'na-other-pod'],
  inconclusive: ['inconclusive-end-not-recorded', 'inconclusive-container-not-reported', 'inconclusive-no-phase'],
  options: {
    'fail-fewer-restarts-allowed': { maxRestarts: 1 },
    'pass-restarted-before-a-shorter-window': { window: '10m' },
  },
  settings: {
    'fail-other-labels': {
      dns: {
        namespace: 'openshift-dns',
        service: 'dns-default',
        labels: { 'dns.operator.openshift.io/daemonset-dns': 'default' },
      },
    },
  },
  healthyWithout: {
    'Service spec.**': 'without its ClusterIP, ports or selector, it is not the cluster DNS Service',
    'Pod metadata.labels.**': 'a Pod without the label is not a cluster DNS Pod',
  },
});
