import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod kube-system/kube-apiserver-cp-3';

export default defineContract(check, {
  pass: [
    'pass-equal',
    'pass-own-addresses',
    'pass-all-differ',
    'pass-two-etcd-clusters',
    'pass-no-majority',
    'pass-single-member-for-events',
    'pass-ipv6',
  ],
  fail: {
    'fail-other-file': [
      {
        on,
        message: 'differs',
        text: 'sets --client-ca-file to /etc/kubernetes/old/ca.crt, but all 2 peers set /etc/kubernetes/pki/ca.crt',
        fix: null,
      },
    ],
    'fail-other-port': [
      {
        on: 'Pod kube-system/etcd-cp-3',
        message: 'differs',
        text: 'sets --listen-client-urls to https://127.0.0.1:4001,https://OWN-ADDRESS:4001, but all 2 peers set https://127.0.0.1:2379,https://OWN-ADDRESS:2379',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/etcd.yaml /root/ && sed -i 's|--listen-client-urls=https://127\\.0\\.0\\.1:4001,https://10\\.0\\.0\\.3:4001|--listen-client-urls=https://127.0.0.1:2379,https://10.0.0.3:2379|' /etc/kubernetes/manifests/etcd.yaml",
      },
    ],
    'fail-other-address': [
      {
        on,
        message: 'differs',
        text: 'sets --advertise-address to 10.0.0.9, but all 2 peers set OWN-ADDRESS',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-apiserver.yaml /root/ && sed -i 's|--advertise-address=10\\.0\\.0\\.9|--advertise-address=10.0.0.3|' /etc/kubernetes/manifests/kube-apiserver.yaml",
      },
    ],
    'fail-flag-missing': [
      { on, message: 'missing', text: 'does not set --client-ca-file, but all 2 peers set /etc/kubernetes/pki/ca.crt' },
    ],
    'fail-flag-added': [
      {
        on,
        message: 'added',
        text: 'sets --audit-policy-file to /etc/kubernetes/audit.yaml, but none of its 2 peers sets this flag',
      },
    ],
    'fail-many-flags-added': Array.from({ length: 11 }, () => ({ on, message: 'added' })),
    'fail-controller-manager': [
      {
        on: 'Pod kube-system/kube-controller-manager-cp-3',
        message: 'differs',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-controller-manager.yaml /root/ && sed -i 's|--cluster-cidr=10\\.245\\.0\\.0/16|--cluster-cidr=10.244.0.0/16|' /etc/kubernetes/manifests/kube-controller-manager.yaml",
      },
      { on: 'Pod kube-system/kube-controller-manager-cp-3', message: 'differs' },
    ],
  },
  notApplicable: ['na-two-members', 'na-no-static-pod'],
  inconclusive: ['inconclusive-no-command-line', 'inconclusive-no-address', 'inconclusive-just-changed'],
  healthyWithout: {
    'Pod metadata.annotations.**': 'only the mirror annotation marks a static Pod',
    'Pod spec.containers[].command[]': 'if the peers do not agree, no majority shows the right value',
  },
});
