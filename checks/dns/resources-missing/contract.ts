import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Service kube-system/kube-dns';

export default defineContract(check, {
  pass: ['pass-kubeadm', 'pass-openshift'],
  fail: {
    'fail-kubeadm': [
      {
        on: 'Service kube-system/kube-dns',
        message: 'noService',
        fix: 'kubectl --kubeconfig /etc/kubernetes/admin.conf get configmap kubeadm-config -n kube-system -o \'go-template={{.data.ClusterConfiguration}}{{"\\n---\\n"}}{"apiVersion":"kubeadm.k8s.io/v1beta4","kind":"InitConfiguration","localAPIEndpoint":{"advertiseAddress":"10.0.0.10","bindPort":6443},"nodeRegistration":{"name":"cp-1"}}\' | kubeadm init phase addon coredns --config /dev/stdin',
      },
    ],
    'fail-service-deleted': [
      { on, message: 'noService', fix: null, text: 'does not exist, so no DNS query reaches the 1 Pod of cluster DNS' },
    ],
    'fail-only-other-services': [{ on, message: 'noService' }],
  },
  notApplicable: ['na-other-name', 'na-no-dns'],
  healthyWithout: {
    'Pod metadata.labels.**': 'a Pod without the label is not a cluster DNS Pod',
    'Pod metadata.labels': 'a Pod without the label is not a cluster DNS Pod',
  },
});
