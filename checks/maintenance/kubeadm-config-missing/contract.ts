import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const kubeadm = 'ConfigMap kube-system/kubeadm-config';
const kubelet = 'ConfigMap kube-system/kubelet-config';

export default defineContract(check, {
  pass: ['pass-complete'],
  fail: {
    'fail-kubeadm-config-deleted': [
      {
        on: 'ConfigMap kube-system/kubeadm-config',
        message: 'missing',
        fix: 'kubeadm init phase upload-config kubeadm --config <FILE>',
      },
    ],
    'fail-missing': [
      {
        on: kubeadm,
        message: 'missing',
        text: 'does not exist, so kubeadm upgrade and kubeadm join fail',
      },
    ],
    'fail-key-missing': [
      {
        on: kubelet,
        message: 'keyMissing',
        text: 'has no key kubelet, so kubeadm upgrade and kubeadm join fail',
      },
    ],
    'fail-invalid': [
      {
        on: kubeadm,
        message: 'invalid',
        text: 'is not valid YAML, so kubeadm upgrade and kubeadm join fail: bad indent in line 3',
      },
    ],
  },
  notApplicable: ['na-other-installer'],
  healthyWithout: {
    'Pod metadata.annotations.**': 'kubeadm did not create a control plane without its annotations',
    'Pod metadata.annotations': 'the annotation shows that kubeadm created the control plane',
  },
});
