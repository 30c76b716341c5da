import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod kube-system/kube-apiserver-cp-1';

export default defineContract(check, {
  pass: ['pass-restarted-too', 'pass-only-etcd-restarted', 'pass-same-time', 'pass-new-member', 'pass-flag-added'],
  fail: {
    'fail-kubeadm': [
      {
        on: 'Pod kube-system/kube-apiserver-cp-1',
        message: 'stale',
        fix: "pkill -f '^(kube-apiserver) .*/etc/kubernetes/'",
      },
    ],
    'fail-folder-changed': [
      {
        on,
        message: 'stale',
        text: 'has been running since 2026-01-01T07:00:00Z, but etcd started with another data directory at 2026-01-01T11:50:00Z',
      },
    ],
    'fail-flag-and-mount-changed': [{ on, message: 'stale' }],
    'fail-two-members': [
      { on: 'Pod kube-system/kube-scheduler-cp-1', message: 'stale' },
      { on: 'Pod kube-system/kube-controller-manager-cp-1', message: 'stale' },
    ],
  },
  notApplicable: ['na-external-etcd', 'na-configuration-file', 'na-no-static-pod', 'na-one-member-without-flag'],
  inconclusive: [
    'inconclusive-not-recorded',
    'inconclusive-no-start',
    'inconclusive-volume-unknown',
    'inconclusive-no-command',
  ],
  healthyWithout: {
    'Document json.object': 'a new etcd member has no earlier data',
    'Document json.object.spec.containers[].command[]': 'without the flag, the data directory cannot be compared',
    'Pod metadata.annotations.**': 'the annotation marks a static Pod',
    'Pod spec.containers[].command[]': 'without the flag, the data directory cannot be compared',
  },
});
