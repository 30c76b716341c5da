import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-steady', 'pass-long-ago', 'pass-three', 'pass-outside-of-sample'],
  fail: {
    'fail-etcd-manager': [
      {
        on: 'Cluster cluster',
        message: 'frequent',
        fix: null,
        look: 'kubectl logs -n kube-system -l component=etcd --tail=30 --prefix --ignore-errors',
      },
    ],
    'fail-five': [
      { on: 'Cluster cluster', message: 'frequent', text: 'has had 5 etcd leader changes since 2026-01-01T11:50:00Z' },
    ],
    'fail-four': [{ on: 'Cluster cluster', message: 'frequent' }],
  },
  notApplicable: ['na-managed', 'na-no-live-member'],
  inconclusive: ['inconclusive-no-times'],
  healthyWithout: {
    'Pod spec.(containers[].name)': 'without etcd-manager, the log of the container etcd counts',
    'Pod metadata.(annotations.kubernetes.io/config.mirror)': 'only static Pods are components of the control plane',
  },
});
