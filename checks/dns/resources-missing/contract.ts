import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Service kube-system/kube-dns';

export default defineContract(check, {
  pass: ['pass-kubeadm', 'pass-openshift'],
  fail: {
    'fail-service-deleted': [
      { on, message: 'noService', text: 'does not exist, so no DNS query reaches the 1 Pod of cluster DNS' },
    ],
    'fail-only-other-services': [{ on, message: 'noService' }],
  },
  notApplicable: ['na-other-name', 'na-no-dns'],
  healthyWithout: {
    'Pod metadata.labels.**': 'a Pod without the label is not a cluster DNS Pod',
    'Pod metadata.labels': 'a Pod without the label is not a cluster DNS Pod',
  },
});
