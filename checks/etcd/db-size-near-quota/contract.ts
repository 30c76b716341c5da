import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Cluster cluster';

export default defineContract(check, {
  pass: ['pass-small', 'pass-larger-quota'],
  fail: {
    'fail-near': [
      {
        on,
        message: 'nearQuota',
        text: 'has an etcd database of 1.86Gi, and at its quota of 2Gi writes fail with NOSPACE',
      },
    ],
  },
  notApplicable: ['na-managed'],
  inconclusive: ['inconclusive-no-size'],
  healthyWithout: { 'Pod metadata.**': 'a managed control plane has no Pods of etcd' },
});
