import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-address-in-certificate', 'pass-ipv6'],
  fail: {
    'fail-kubeadm-has-old-range': [{ on: 'Cluster cluster', message: 'otherAddresses', fix: null }],
    'fail-kubeadm': [
      {
        on: 'Cluster cluster',
        message: 'otherAddresses',
        fix: 'test -f /etc/kubernetes/pki/ca.key && kubectl --kubeconfig /etc/kubernetes/admin.conf get configmap kubeadm-config -n kube-system && mv --backup=numbered /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key /root/ && kubectl --kubeconfig /etc/kubernetes/admin.conf get configmap kubeadm-config -n kube-system -o \'go-template={{.data.ClusterConfiguration}}{{"\\n---\\n"}}{"apiVersion":"kubeadm.k8s.io/v1beta4","kind":"InitConfiguration","localAPIEndpoint":{"advertiseAddress":"10.0.0.10","bindPort":6443},"nodeRegistration":{"name":"cp-1"}}\' | kubeadm init phase certs apiserver --config /dev/stdin',
      },
    ],
    'fail-range-of-services-changed': [
      {
        on: 'Cluster cluster',
        message: 'otherAddresses',
        text: 'the API server certificate is not valid for ClusterIP 10.112.0.1, so Pods get an x509 error',
        evidence: [
          'issued by kubernetes for cp-1, kubernetes, kubernetes.default, kubernetes.default.svc, 10.96.0.1, 192.0.2.10',
        ],
      },
    ],
  },
  notApplicable: ['na-load-balancer'],
  inconclusive: ['inconclusive-no-service', 'inconclusive-not-recorded'],
  healthyWithout: { 'Document json.names[]': 'a certificate without the names for Pods belongs to a load balancer' },
});
