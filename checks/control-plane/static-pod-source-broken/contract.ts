import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node cp-1';

export default defineContract(check, {
  pass: ['pass-read', 'pass-folder-in-flag'],
  fail: {
    'fail-folder': [
      {
        on,
        message: 'otherFolder',
        text: 'has staticPodPath /etc/kubernetes/manifest, but kubeadm writes static Pod manifests to /etc/kubernetes/manifests',
        fix: "cp --backup=numbered /var/lib/kubelet/config.yaml /root/ && sed -i '/^staticPodPath:/d; /^kind:/a staticPodPath: /etc/kubernetes/manifests' /var/lib/kubelet/config.yaml && systemctl restart kubelet",
      },
    ],
    'fail-no-folder': [{ on, message: 'otherFolder' }],
    'fail-unreadable': [
      {
        on,
        message: 'unreadable',
        text: 'has a static Pod manifest that the kubelet cannot read: E0101 file.go:187] "Could not process manifest file" err="/etc/kubernetes/manifests/kube-scheduler.yaml: couldn\'t parse as pod"',
        fix: null,
        look: 'cat -n /etc/kubernetes/manifests/kube-scheduler.yaml',
      },
    ],
    'fail-copy': [
      {
        on,
        message: 'copies',
        text: 'has etcd.yaml.bak among its static Pod manifests, and the kubelet may start this copy',
        fix: 'mv --backup=numbered /etc/kubernetes/manifests/etcd.yaml.bak /root/',
      },
    ],
    'fail-path-unreadable-and-json-copy': [
      { on, message: 'unreadable', fix: null, look: 'journalctl -u kubelet -n 100 --no-pager' },
      { on, message: 'copies' },
    ],
    'fail-folder-of-other-name': [{ on: 'Node cp-1', message: 'otherFolder', fix: null }],
  },
  notApplicable: ['na-no-manifests', 'na-worker', 'na-no-machine', 'na-no-config'],
  inconclusive: ['inconclusive-no-machine', 'inconclusive-not-recorded'],
  healthyWithout: {
    'Document json.(kubeletConfig)': 'a kubelet that is a part of another program does not read this folder',
    'Node metadata.(labels.node-role.kubernetes.io/control-plane)': 'a worker runs no component of the control plane',
    'Document json.(manifests)': 'a Node without manifests runs no static Pod',
    'Document json.(kubeletErrors)': 'a kubelet without an error reads its manifests',
  },
});
