import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod kube-system/etcd-cp-1';

export default defineContract(check, {
  pass: [
    'pass-ready',
    'pass-node-reports-not-ready',
    'pass-restarted-a-few-times',
    'pass-restarted-hours-ago',
    'pass-restarted-before-a-shorter-window',
  ],
  fail: {
    'fail-one-of-three': [
      {
        on,
        message: 'notReady',
        text: 'is not Ready: container etcd is in CrashLoopBackOff after 9 restarts',
        evidence: [
          'on Node cp-1, at https://10.0.0.1:2379',
          'log of etcd: 2026-01-01T11:58:00Z {"level":"fatal","ts":"2026-01-01T11:58:00.1Z","caller":"etcdmain/etcd.go:204","msg":"discovery failed","error":"member cp-1 has already been bootstrapped"}',
        ],
        fix: null,
        look: 'kubectl logs pod/etcd-cp-1 -n kube-system -c etcd --tail=50',
      },
    ],
    'fail-two-of-three': [
      {
        on,
        message: 'noQuorum',
        text: 'is not Ready, and etcd has no quorum (1 of 3 members Ready, 2 needed): container etcd is in CrashLoopBackOff after 9 restarts',
      },
      { on: 'Pod kube-system/etcd-cp-2', message: 'noQuorum' },
    ],
    'fail-one-of-two-clusters': [
      {
        on: 'Pod kube-system/etcd-manager-main-cp-1',
        message: 'noQuorum',
        fix: null,
        look: 'kubectl logs pod/etcd-manager-main-cp-1 -n kube-system -c etcd --tail=50',
      },
      { on: 'Pod kube-system/etcd-manager-main-cp-2', message: 'noQuorum' },
    ],
    'fail-one-of-two': [{ on, message: 'noQuorum' }],
    'fail-only-member': [{ on, message: 'noQuorum' }],
    'fail-no-quorum-seen-by-all': [
      { on, message: 'noQuorum' },
      { on: 'Pod kube-system/etcd-cp-2', message: 'noQuorum' },
      {
        on: 'Pod kube-system/etcd-cp-3',
        message: 'noQuorum',
        text: 'is not Ready, and etcd has no quorum (0 of 3 members Ready, 2 needed): container etcd is running but not ready',
      },
    ],
    'fail-crashed-before-node-went-silent': [{ on, message: 'noQuorum' }],
    'fail-one-beside-a-silent-node': [{ on, message: 'noQuorum' }],
    'fail-restarts-often': [
      {
        on,
        message: 'restarts',
        text: 'container etcd has restarted 4 times; it last terminated at 2026-01-01T11:01:00Z with exit code 2',
        fix: null,
        look: 'kubectl logs pod/etcd-cp-1 -n kube-system -c etcd --tail=50 --previous',
      },
    ],
    'fail-one-restart-allowed': [{ on, message: 'restarts' }],
    'fail-without-label': [{ on, message: 'noQuorum' }],
  },
  notApplicable: ['na-etcd-of-an-application', 'na-being-deleted', 'na-other-component'],
  inconclusive: [
    'inconclusive-pod-alone',
    'inconclusive-node-silent',
    'inconclusive-node-silent-and-ready',
    'inconclusive-not-ready-for-a-minute',
    'inconclusive-end-not-recorded',
    'inconclusive-container-not-reported',
  ],
  options: {
    'fail-one-restart-allowed': { maxRestarts: 1 },
    'pass-restarted-before-a-shorter-window': { window: '10m' },
  },
  healthyWithout: {
    'Pod metadata.annotations': 'a Pod without the mirror annotation is not a static Pod',
    'Pod metadata.annotations.kubernetes.io/config.mirror': 'a Pod without the mirror annotation is not a static Pod',
  },
});
