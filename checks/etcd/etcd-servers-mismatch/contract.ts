import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod kube-system/kube-apiserver-cp-1';
/** A fixture shows one moment, and a flag has no timestamp. */
const atOnce = { grace: '0s' };

export default defineContract(check, {
  pass: ['pass-local-member', 'pass-all-members', 'pass-load-balancer', 'pass-external', 'pass-ipv6'],
  fail: {
    'fail-port': [
      {
        on,
        message: 'noMember',
        text: 'has https://127.0.0.1:2397 in --etcd-servers, but no etcd member listens there',
        evidence: [
          '--etcd-servers=https://127.0.0.1:2397',
          'etcd-cp-1 listens on https://127.0.0.1:2379,https://10.0.0.1:2379',
        ],
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-apiserver.yaml /root/ && sed -i 's|--etcd-servers=https://127\\.0\\.0\\.1:2397|--etcd-servers=https://127.0.0.1:2379|' /etc/kubernetes/manifests/kube-apiserver.yaml",
      },
    ],
    'fail-no-local-member': [{ on, message: 'noMember', fix: null }],
    'fail-scheme': [
      {
        on,
        message: 'noMember',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-apiserver.yaml /root/ && sed -i 's|--etcd-servers=http://127\\.0\\.0\\.1:2379|--etcd-servers=https://127.0.0.1:2379|' /etc/kubernetes/manifests/kube-apiserver.yaml",
      },
    ],
    'fail-external': [
      {
        on,
        message: 'noMember',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-apiserver.yaml /root/ && sed -i 's|--etcd-servers=https://10\\.0\\.1\\.1:2379,https://10\\.0\\.1\\.2:2379,https://10\\.0\\.1\\.4:2379|--etcd-servers=https://10.0.1.1:2379,https://10.0.1.2:2379,https://10.0.1.3:2379|' /etc/kubernetes/manifests/kube-apiserver.yaml",
      },
      {
        on,
        message: 'notUsed',
        text: 'lacks the etcd member https://10.0.1.3:2379 in --etcd-servers, so it cannot fail over to that member',
      },
    ],
    'fail-loopback-names': [
      { on, message: 'noMember' },
      { on, message: 'noMember' },
    ],
  },
  notApplicable: ['na-other-component', 'na-no-flag', 'na-members-unknown', 'na-urls-unknown'],
  healthyWithout: {
    'Pod metadata.annotations.**': 'only the mirror annotation marks a static Pod',
    'Pod spec.containers.**': 'the command line shows which etcd the API server uses',
    'ConfigMap data.**': 'the endpoints of an external etcd are known only from kubeadm-config',
  },
  inconclusive: ['inconclusive-node-silent', 'inconclusive-just-now'],
  options: {
    'fail-loopback-names': atOnce,
    'inconclusive-node-silent': atOnce,
    'fail-port': atOnce,
    'fail-no-local-member': atOnce,
    'fail-scheme': atOnce,
    'fail-external': atOnce,
    'pass-load-balancer': { allowedEndpoints: ['https://etcd.example.com:443'] },
  },
});
