import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod kube-system/etcd-cp-1';

export default defineContract(check, {
  pass: [
    'pass-kubeadm',
    'pass-only-local',
    'pass-shell-variables',
    'pass-api-server',
    'pass-api-server-ready',
    'pass-auto-tls',
  ],
  fail: {
    'fail-auto-tls-off': [{ on: 'Pod kube-system/etcd-cp-1', message: 'incomplete', fix: null }],
    'fail-no-tls': [{ on, message: 'plain', text: 'serves clients without TLS at http://0.0.0.0:2379' }],
    'fail-no-authority': [
      {
        on,
        message: 'anyone',
        text: 'serves clients at https://10.0.0.1:2379 without verifying client certificates: --trusted-ca-file is not set',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/etcd.yaml /root/ && sed -i 's|^\\( *\\)- etcd$|&\\n\\1- --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt|; s|^\\( *\\)- etcd$|&\\n\\1- --client-cert-auth=true|' /etc/kubernetes/manifests/etcd.yaml",
      },
    ],
    'fail-no-authority-for-members': [
      {
        on,
        message: 'anyone',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/etcd.yaml /root/ && sed -i 's|^\\( *\\)- etcd$|&\\n\\1- --peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt|' /etc/kubernetes/manifests/etcd.yaml",
      },
    ],
    'fail-no-key': [
      {
        on,
        message: 'incomplete',
        text: 'cannot serve peers at https://10.0.0.1:2380: --peer-key-file is not set',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/etcd.yaml /root/ && sed -i 's|^\\( *\\)- etcd$|&\\n\\1- --peer-key-file=/etc/kubernetes/pki/etcd/peer.key|' /etc/kubernetes/manifests/etcd.yaml",
      },
    ],
    'fail-api-server-without-certificate': [
      {
        on: 'Pod kube-system/kube-apiserver-cp-1',
        message: 'noCertificate',
        text: 'is not Ready, and has no client certificate for etcd: --etcd-certfile is not set',
      },
    ],
    'fail-half-of-a-pair': [
      { on, message: 'incomplete' },
      { on: 'Pod kube-system/kube-apiserver-cp-1', message: 'noCertificate' },
    ],
    'fail-api-server-of-kubeadm-without-certificate': [
      {
        on: 'Pod kube-system/kube-apiserver-cp-1',
        message: 'noCertificate',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-apiserver.yaml /root/ && sed -i 's|^\\( *\\)- kube-apiserver$|&\\n\\1- --etcd-certfile=/etc/kubernetes/pki/apiserver-etcd-client.crt|; s|^\\( *\\)- kube-apiserver$|&\\n\\1- --etcd-keyfile=/etc/kubernetes/pki/apiserver-etcd-client.key|' /etc/kubernetes/manifests/kube-apiserver.yaml",
      },
    ],
  },
  notApplicable: ['na-configuration-file', 'na-scheduler'],
  inconclusive: ['inconclusive-no-command-line'],
  healthyWithout: {
    'Pod metadata.annotations.**': 'only the mirror annotation marks a static Pod',
    'Pod spec.containers[].command[]': 'without an address, etcd listens only on its own machine',
  },
});
