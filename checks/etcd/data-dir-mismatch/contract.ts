import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod kube-system/etcd-cp-1';

export default defineContract(check, {
  pass: [
    'pass-kubeadm',
    'pass-host-path-changed',
    'pass-flag-and-mount-changed',
    'pass-below-the-mount',
    'pass-one-dash',
    'pass-started-by-script',
  ],
  fail: {
    'fail-only-the-flag-changed': [
      {
        on,
        message: 'elsewhere',
        text: 'has --data-dir /var/lib/etcd-from-backup outside of any hostPath volume, so a container restart loses the data',
        evidence: [
          '/var/lib/etcd is /var/lib/etcd of the Node (DirectoryOrCreate)',
          '/etc/kubernetes/pki/etcd is /etc/kubernetes/pki/etcd of the Node (DirectoryOrCreate)',
        ],
        fix: null,
        look: 'kubectl describe pod/etcd-cp-1 -n kube-system',
      },
    ],
    'fail-only-the-mount-changed': [{ on, message: 'elsewhere' }],
    'fail-no-data-dir': [{ on, message: 'unset', text: 'has no --data-dir, so a container restart loses the data' }],
    'fail-empty-dir': [{ on, message: 'elsewhere' }],
    'fail-empty-dir-within': [{ on, message: 'elsewhere' }],
    'fail-volume-missing': [{ on, message: 'elsewhere' }],
    'fail-relative': [{ on, message: 'elsewhere' }],
    'fail-begins-alike': [{ on, message: 'elsewhere' }],
    'fail-etcd-data-dir-moved': [{ on: 'Pod kube-system/etcd-kind-control-plane3', message: 'elsewhere' }],
    'fail-only-args': [{ on, message: 'unset' }],
    'fail-member-is-down': [
      {
        on: 'Pod kube-system/etcd-cp-1',
        message: 'elsewhere',
        fix: "cp --backup=numbered /etc/kubernetes/manifests/etcd.yaml /root/ && sed -i 's|--data-dir=/var/lib/etcd-from-backup|--data-dir=/var/lib/etcd|' /etc/kubernetes/manifests/etcd.yaml",
      },
    ],
  },
  notApplicable: [
    'na-no-static-pod',
    'na-other-component',
    'na-being-deleted',
    'na-configuration-file',
    'na-etcd-manager',
    'na-configuration-file-by-variable',
    'na-by-variable',
  ],
  inconclusive: ['inconclusive-no-command-line'],
  healthyWithout: {
    'Pod spec.containers[].command[]': 'another program may start etcd with flags that are not visible',
    'Pod spec.containers[].volumeMounts([].mountPath)': 'without the nested mount, the data is on the hostPath volume',
    'Pod metadata.annotations': 'a Pod without the mirror annotation is not a static Pod',
    'Pod metadata.annotations.kubernetes.io/config.mirror': 'a Pod without the mirror annotation is not a static Pod',
  },
});
