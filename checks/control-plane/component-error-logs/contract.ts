import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod kube-system/kube-scheduler-cp-1';

export default defineContract(check, {
  pass: ['pass-no-error', 'pass-error-is-over', 'pass-machine-of-etcd-is-lost'],
  fail: {
    'fail-etcd-refuses-peers': [
      {
        on: 'Pod kube-system/etcd-cp-1',
        message: 'refusesPeers',
        text: 'does not listen, and its kubelet is silent: etcd-cp-2 logs "connection refused" for 10.0.0.1:2380',
        fix: null,
        look: 'tail -n 20 /var/log/pods/kube-system_etcd-*/*/*.log',
      },
    ],
    'fail-wording-of-v1-35': [
      {
        on,
        message: 'noAccess',
        text: 'cannot use the API server: Unauthorized',
        fix: null,
        look: 'kubectl logs pod/kube-scheduler-cp-1 -n kube-system -c kube-scheduler --tail=50',
      },
    ],
    'fail-certificate-expired': [{ on, message: 'noAccess', text: 'cannot use the API server: Unauthorized' }],
    'fail-not-ready': [{ on, message: 'noAccess' }],
    'fail-just-beyond-grace': [{ on, message: 'noAccess' }],
  },
  notApplicable: ['na-works', 'na-no-lease', 'na-crashed', 'na-other-component'],
  inconclusive: [
    'inconclusive-not-recorded',
    'inconclusive-no-times',
    'inconclusive-etcd-without-peer',
    'inconclusive-no-state',
    'inconclusive-within-grace',
  ],
  healthyWithout: { 'Pod metadata.annotations.**': 'only the mirror annotation marks a static Pod' },
});
