import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-api-server-works', 'pass-one-cut-off', 'pass-no-member-runs'],
  fail: {
    'fail-two-of-three-down': [
      {
        on: 'Cluster cluster',
        message: 'noLeader',
        text: 'its etcd has no quorum: etcd runs on Node cp-1, but cannot elect a leader',
        evidence: ['cp-1: prober detected unhealthy status: connection refused'],
        fix: null,
        look: 'tail -n 20 /var/log/pods/kube-system_etcd-*/*/*.log',
      },
    ],
  },
  inconclusive: ['inconclusive-no-machine', 'inconclusive-not-root', 'inconclusive-no-log'],
  healthyWithout: {
    'Cluster outage': 'the API server works',
    'Document json.(machines[].etcd.process)': 'control-plane/static-pod-down reports an etcd that does not run',
    'Document json.machines[].etcd.log.lacksLeader': 'the member has a leader',
  },
});
