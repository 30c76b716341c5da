import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod kube-system/kube-controller-manager-cp-1';

export default defineContract(check, {
  pass: ['pass-mounted', 'pass-ready', 'pass-created-at-start', 'pass-no-path'],
  fail: {
    'fail-directory-typo': [
      {
        on,
        message: 'notMounted',
        text: 'is not Ready, and does not mount the files in these flags: --client-ca-file=/etc/kubernetes/pkii/ca.crt',
        evidence: ['mounts /etc/kubernetes/pki', 'mounts /etc/kubernetes/controller-manager.conf'],
        fix: "cp --backup=numbered /etc/kubernetes/manifests/kube-controller-manager.yaml /root/ && sed -i 's|--client-ca-file=/etc/kubernetes/pkii/ca\\.crt|--client-ca-file=/etc/kubernetes/pki/ca.crt|' /etc/kubernetes/manifests/kube-controller-manager.yaml",
      },
    ],
    'fail-two-words': [{ on, message: 'notMounted', fix: null }],
    'fail-no-mounts': [
      {
        on,
        message: 'notMounted',
        text: 'is not Ready, and does not mount the files in these flags: --kubeconfig=/etc/kubernetes/controller-manager.conf, --client-ca-file=/etc/kubernetes/pki/ca.crt',
        fix: null,
        look: 'kubectl describe pod/kube-controller-manager-cp-1 -n kube-system',
      },
    ],
    'fail-api-server-flags': [
      {
        on: 'Pod kube-system/kube-apiserver-cp-1',
        message: 'notMounted',
        text: 'is not Ready, and does not mount the files in these flags: --etcd-cafile=/pki/ca, --etcd-certfile=/pki/crt, --etcd-keyfile=/pki/key, --authentication-config=/auth.yaml, --kubelet-client-certificate=/pki/crt, --kubelet-client-key=/pki/key, --kubelet-certificate-authority=/pki/ca',
        fix: null,
        look: 'kubectl describe pod/kube-apiserver-cp-1 -n kube-system',
      },
    ],
  },
  notApplicable: ['na-no-static-pod', 'na-being-deleted'],
  inconclusive: ['inconclusive-no-command'],
  healthyWithout: {
    'Pod metadata.annotations.**': 'only the mirror annotation marks a static Pod',
    'Pod metadata.annotations': 'only the mirror annotation marks a static Pod',
    'Pod spec.containers[].command[]': 'without the flag, the component needs no file',
  },
});
