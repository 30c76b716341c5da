import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Cluster cluster';

export default defineContract(check, {
  pass: ['pass-small', 'pass-larger-quota', 'pass-at-ratio'],
  fail: {
    'fail-quota-in-option': [{ on, message: 'nearQuota', fix: null }],
    'fail-near': [
      {
        on,
        message: 'nearQuota',
        text: 'has an etcd database of 1.62Gi, and at its quota of 2Gi writes fail with NOSPACE',
        fix: 'kubectl exec -n kube-system etcd-cp-1 -c etcd -- etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/pki/ca.crt --cert=/pki/server.crt --key=/pki/server.key defrag --cluster --command-timeout=5m',
      },
    ],
  },
  notApplicable: ['na-managed', 'na-no-live-member', 'na-quota-in-variable', 'na-quota-in-file'],
  inconclusive: ['inconclusive-no-size'],
  healthyWithout: { 'Pod metadata.**': 'a managed control plane has no Pods of etcd' },
  options: {
    'fail-quota-in-option': { quotaBytes: 2_000_000_000 },
  },
});
