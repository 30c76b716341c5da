import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod kube-system/kube-scheduler-cp-1';

export default defineContract(check, {
  pass: ['pass-one-behind', 'pass-upgrade-under-way', 'pass-managed-api-server', 'pass-second-node-first'],
  fail: {
    'fail-kubeadm': [
      {
        on: 'Pod kube-system/kube-scheduler-cp-1',
        message: 'tooOld',
        fix: 'cp --backup=numbered /etc/kubernetes/manifests/kube-scheduler.yaml /root/ && kubectl --kubeconfig /etc/kubernetes/admin.conf get configmap kubeadm-config -n kube-system -o \'go-template={{.data.ClusterConfiguration}}{{"\\n---\\n"}}{"apiVersion":"kubeadm.k8s.io/v1beta4","kind":"InitConfiguration","localAPIEndpoint":{"advertiseAddress":"10.0.0.10","bindPort":6443},"nodeRegistration":{"name":"cp-1"}}\' | kubeadm init phase control-plane scheduler --config /dev/stdin',
      },
    ],
    'fail-newer': [
      {
        on,
        message: 'newer',
        text: 'runs kube-scheduler v1.35.0, which is newer than its API server v1.34.0',
        evidence: ['kube-scheduler-cp-1 runs v1.35.0'],
      },
    ],
    'fail-newer-than-any-server-that-answers': [{ on, message: 'newer' }],
    'fail-two-behind': [
      {
        on,
        message: 'tooOld',
        text: 'runs kube-scheduler v1.32.4, 2 minor versions behind its API server v1.34.0; the supported version skew is 1',
      },
    ],
    'fail-servers-apart': [
      {
        on: 'Pod kube-system/kube-apiserver-cp-2',
        message: 'serversApart',
        text: 'runs kube-apiserver v1.32.4, 2 minor versions behind API server v1.34.0; the supported version skew is 1',
      },
    ],
  },
  notApplicable: ['na-ordinary-pod', 'na-own-versions', 'na-openshift'],
  inconclusive: ['inconclusive-image-by-digest', 'inconclusive-cluster-of-unknown-version'],
  healthyWithout: {
    'Pod metadata.annotations': 'only static Pods belong to the control plane',
    'Pod metadata.annotations.kubernetes.io/config.mirror': 'only static Pods belong to the control plane',
    'Pod metadata.labels': 'a Pod without the label is not an API server',
    'Pod metadata.labels.component': 'a Pod without the label is not an API server',
  },
});
