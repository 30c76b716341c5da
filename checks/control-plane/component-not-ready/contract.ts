import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod kube-system/kube-scheduler-cp-1';

export default defineContract(check, {
  pass: [
    'pass-ready',
    'pass-restarted-a-few-times',
    'pass-restarted-hours-ago',
    'pass-end-not-recorded-and-runs-for-hours',
    'pass-restarted-more-than-a-longer-window',
    'pass-node-reports-not-ready',
  ],
  fail: {
    'fail-only-scheduler-crash-looping': [
      {
        on,
        message: 'noneReady',
        text: 'is not Ready, and no other kube-scheduler is Ready: container kube-scheduler is in CrashLoopBackOff after 9 restarts',
        evidence: [
          'on Node cp-1',
          'log of kube-scheduler: 2026-01-01T11:58:00Z E0101 11:58:00.100000 1 run.go:72] "command failed" err="stat /etc/kubernetes/nope.conf: no such file or directory"',
        ],
        fix: null,
        look: 'kubectl logs pod/kube-scheduler-cp-1 -n kube-system -c kube-scheduler --tail=50',
      },
    ],
    'fail-one-of-two': [
      {
        on,
        message: 'notReady',
        text: 'is not Ready: container kube-scheduler is in CrashLoopBackOff after 9 restarts',
      },
    ],
    'fail-both-of-two': [
      { on, message: 'noneReady' },
      { on: 'Pod kube-system/kube-scheduler-cp-2', message: 'noneReady' },
    ],
    'fail-other-one-is-being-deleted': [{ on, message: 'noneReady' }],
    'fail-runs-and-is-not-ready': [
      {
        on: 'Pod kube-system/kube-apiserver-cp-1',
        message: 'noneReady',
        text: 'is not Ready, and no other kube-apiserver is Ready: container kube-apiserver is running but not ready',
        fix: null,
        look: 'kubectl logs pod/kube-apiserver-cp-1 -n kube-system -c kube-apiserver --tail=50',
      },
    ],
    'fail-failed': [
      {
        on,
        message: 'noneReady',
        text: 'is not Ready, and no other kube-scheduler is Ready: container kube-scheduler terminated with exit code 137',
      },
    ],
    'fail-never-started': [
      {
        on,
        message: 'noneReady',
        text: 'is not Ready, and no other kube-scheduler is Ready: it is Pending',
        fix: null,
        look: 'kubectl describe pod/kube-scheduler-cp-1 -n kube-system',
      },
    ],
    'fail-known-by-its-name': [{ on, message: 'noneReady' }],
    'fail-proxy-of-a-worker': [
      {
        on: 'Pod kube-system/nginx-proxy-worker-1',
        message: 'noneReady',
        fix: null,
        look: 'kubectl logs pod/nginx-proxy-worker-1 -n kube-system -c kube-scheduler --tail=50',
      },
    ],
    'fail-restarts-often': [
      {
        on,
        message: 'restarts',
        text: 'container kube-scheduler has restarted 4 times; it last terminated at 2026-01-01T11:01:00Z with exit code 1',
        fix: null,
        look: 'kubectl logs pod/kube-scheduler-cp-1 -n kube-system -c kube-scheduler --tail=50 --previous',
      },
    ],
    'fail-restarts-twice-allowed-one': [{ on, message: 'restarts' }],
    'fail-on-a-lost-node': [{ on, message: 'notReady' }],
    'fail-scheduler-kubeconfig-missing': [
      { on: 'Pod kube-system/kube-scheduler-kind-control-plane', message: 'noneReady' },
    ],
    'fail-stuck-beside-a-ready-condition': [{ on, message: 'noneReady' }],
    'fail-other-proxies': [
      {
        on: 'Pod kube-system/haproxy-cp-1',
        message: 'noneReady',
        fix: null,
        look: 'kubectl describe pod/haproxy-cp-1 -n kube-system',
      },
      { on: 'Pod kube-system/kube-vip-cp-1', message: 'noneReady' },
      { on: 'Pod kube-system/keepalived-cp-1', message: 'noneReady' },
    ],
    'fail-flag-misspelt': [
      {
        on: 'Pod kube-system/kube-scheduler-cp-1',
        message: 'noneReady',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-scheduler.yaml /root/ && sed -i 's|--leader-elct|--leader-elect|' /etc/kubernetes/manifests/kube-scheduler.yaml",
      },
    ],
    'fail-flag-unknown': [
      {
        on: 'Pod kube-system/kube-scheduler-cp-1',
        message: 'noneReady',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-scheduler.yaml /root/ && sed -i '/^ *- --fast$/d' /etc/kubernetes/manifests/kube-scheduler.yaml",
      },
    ],
    'fail-flag-unknown-on-rke2': [
      {
        on: 'Pod kube-system/kube-scheduler-cp-1',
        message: 'noneReady',
        fix: null,
        look: 'kubectl logs pod/kube-scheduler-cp-1 -n kube-system -c kube-scheduler --tail=50',
      },
    ],
  },
  notApplicable: [
    'na-etcd',
    'na-being-deleted',
    'na-deployment-of-that-name',
    'na-other-namespace',
    'na-finished-job-of-a-proxy',
  ],
  inconclusive: [
    'inconclusive-not-ready-for-a-minute',
    'inconclusive-node-silent',
    'inconclusive-end-not-recorded',
    'inconclusive-stuck-beside-a-ready-condition',
    'inconclusive-container-not-reported',
  ],
  options: {
    'fail-stuck-beside-a-ready-condition': { grace: '0s' },
    'fail-restarts-twice-allowed-one': { maxRestarts: 1 },
    'pass-restarted-more-than-a-longer-window': { window: '30m' },
  },
  healthyWithout: {
    'Pod metadata.annotations': 'a Pod without the mirror annotation is not a static Pod',
    'Pod metadata.annotations.kubernetes.io/config.mirror': 'a Pod without the mirror annotation is not a static Pod',
  },
});
