import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node cp-1';
/** A fixture shows one moment, and no object records when a Pod disappeared. */
const atOnce = { grace: '0s' };

export default defineContract(check, {
  pass: [
    'pass-all-run',
    'pass-external-etcd',
    'pass-etcd-on-other-nodes',
    'pass-etcd-as-unit',
    'pass-no-etcd-and-no-flags',
  ],
  fail: {
    'fail-scheduler-missing': [
      {
        on,
        message: 'missingEverywhere',
        text: 'does not run kube-scheduler, and no other Node has a Ready kube-scheduler',
        evidence: [
          'etcd runs on this Node',
          'kube-apiserver runs on this Node',
          'kube-controller-manager runs on this Node',
        ],
        fix: null,
        look: 'journalctl -u kubelet -n 100 --no-pager',
      },
    ],
    'fail-one-of-two': [{ on, message: 'missing', text: 'does not run kube-controller-manager' }],
    'fail-etcd-missing': [{ on, message: 'missing', text: 'does not run etcd' }],
    'fail-nothing-runs': [
      { on, message: 'none', text: 'runs no component of the control plane, although other control plane Nodes do' },
    ],
    'fail-api-server-missing': [{ on, message: 'missingEverywhere' }],
    'fail-etcd-missing-at-localhost': [
      { on, message: 'missing' },
      { on: 'Node cp-2', message: 'missing' },
    ],
    'fail-scheduler-missing-with-kubeadm': [
      {
        on: 'Node cp-1',
        message: 'missingEverywhere',
        fix: 'cp -r --backup=numbered /etc/kubernetes/manifests /root/ && kubectl --kubeconfig /etc/kubernetes/admin.conf get configmap kubeadm-config -n kube-system -o \'go-template={{.data.ClusterConfiguration}}{{"\\n---\\n"}}{"apiVersion":"kubeadm.k8s.io/v1beta4","kind":"InitConfiguration","localAPIEndpoint":{"advertiseAddress":"10.0.0.1","bindPort":6443},"nodeRegistration":{"name":"cp-1"}}\' | kubeadm init phase control-plane scheduler --config /dev/stdin',
      },
    ],
  },
  notApplicable: ['na-no-static-pods', 'na-worker', 'na-not-ready'],
  inconclusive: ['inconclusive-just-vanished', 'inconclusive-node-silent', 'inconclusive-no-command-line'],
  options: {
    'fail-etcd-missing-at-localhost': atOnce,
    'fail-api-server-missing': atOnce,
    'inconclusive-no-command-line': atOnce,
    'inconclusive-node-silent': atOnce,
    'fail-scheduler-missing': atOnce,
    'fail-scheduler-missing-with-kubeadm': atOnce,
    'fail-one-of-two': atOnce,
    'fail-etcd-missing': atOnce,
    'fail-nothing-runs': atOnce,
  },
  healthyWithout: {
    'Node metadata.labels': 'only the label marks a control plane Node',
    'Pod metadata.annotations.**': 'only the mirror annotation marks a static Pod',
    'Pod spec.containers[].command[]': 'an API server without the flag gets its etcd from a file',
  },
});
