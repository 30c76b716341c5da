import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const coredns = 'ClusterRole system:coredns';
const scheduler = 'ClusterRole system:kube-scheduler';
const noSlices = 'system:serviceaccount:kube-system:coredns is forbidden to list,watch endpointslices.discovery.k8s.io';

export default defineContract(check, {
  pass: [
    'pass-kubeadm',
    'pass-kubernetes-1-19',
    'pass-managed-1-21',
    'pass-lease-by-role',
    'pass-chart-with-own-role',
    'pass-cluster-admin',
    'pass-no-dns-here',
    'pass-other-permissions',
  ],
  fail: {
    'fail-coredns-role-of-kubeadm-absent': [
      {
        on: 'ClusterRole system:coredns',
        message: 'absent',
        fix: 'kubectl --kubeconfig /etc/kubernetes/admin.conf get configmap kubeadm-config -n kube-system -o \'go-template={{.data.ClusterConfiguration}}{{"\\n---\\n"}}{"apiVersion":"kubeadm.k8s.io/v1beta4","kind":"InitConfiguration","localAPIEndpoint":{"advertiseAddress":"10.0.0.10","bindPort":6443},"nodeRegistration":{"name":"cp-2"}}\' | kubeadm init phase addon coredns --config /dev/stdin',
      },
    ],
    'fail-coredns-without-slices': [
      {
        on: 'ClusterRole system:coredns',
        message: 'reduced',
        fix: 'kubectl patch clusterrole/system:coredns --type=json -p \'[{"op":"add","path":"/rules/-","value":{"apiGroups":["discovery.k8s.io"],"resources":["endpointslices"],"verbs":["list","watch"]}}]\'',
        text: 'does not grant enough: system:serviceaccount:kube-system:coredns is forbidden to list,watch endpointslices.discovery.k8s.io',
        evidence: ['bound by system:coredns to ServiceAccount coredns'],
      },
    ],
    'fail-coredns-role-absent': [
      {
        on: coredns,
        message: 'absent',
        text: 'does not exist, and system:serviceaccount:kube-system:coredns is forbidden to list,watch services; list,watch namespaces; list,watch endpointslices.discovery.k8s.io',
      },
    ],
    'fail-old-coredns-without-endpoints': [
      {
        on: coredns,
        message: 'reduced',
        text: 'does not grant enough: system:serviceaccount:kube-system:coredns is forbidden to list,watch endpoints',
      },
    ],
    'fail-account-alone': [
      {
        on: 'ClusterRole system:coredns',
        message: 'probablyAbsent',
        text: 'does not exist, and system:serviceaccount:kube-system:coredns is forbidden to list,watch services; list,watch namespaces; list,watch endpointslices.discovery.k8s.io, unless another authorizer allows it',
      },
    ],
    'fail-workload-without-account': [{ on: coredns, message: 'probablyAbsent' }],
    'fail-binding-to-other-namespace': [
      {
        on: coredns,
        message: 'reduced',
        fix: 'kubectl set subject clusterrolebinding/system:coredns --serviceaccount=kube-system:coredns',
      },
    ],
    'fail-subjects-null': [
      {
        on: 'ClusterRole system:node-proxier',
        message: 'reduced',
        fix: 'kubectl set subject clusterrolebinding/kubeadm:node-proxier --serviceaccount=kube-system:kube-proxy',
        text: 'does not grant enough: system:serviceaccount:kube-system:kube-proxy is forbidden to list,watch services; list,watch endpointslices.discovery.k8s.io; get,list,watch nodes',
      },
    ],
    'fail-list-limited-to-names': [{ on: coredns, message: 'reduced', text: `does not grant enough: ${noSlices}` }],
    'fail-granted-in-a-namespace': [
      {
        on: coredns,
        message: 'reduced',
        fix: 'kubectl create clusterrolebinding system:coredns --clusterrole=system:coredns --serviceaccount=kube-system:coredns',
      },
    ],
    'fail-webhook-may-allow': [
      {
        on: coredns,
        message: 'probablyReduced',
        text: `does not grant enough: ${noSlices}, unless another authorizer allows it`,
      },
    ],
    'fail-second-api-server-without-flag': [{ on: coredns, message: 'probablyReduced' }],
    'fail-scheduler-rules-null': [
      {
        on: scheduler,
        message: 'reduced',
        text: 'does not grant enough: system:kube-scheduler is forbidden to list,watch nodes; list,watch pods; list,watch namespaces; list,watch persistentvolumes; and 8 more',
      },
    ],
    'fail-roles-alone': [
      {
        on: scheduler,
        message: 'probablyReduced',
      },
      { on: 'ClusterRole system:kube-controller-manager', message: 'probablyReduced' },
    ],
    'fail-binding-verb-missing': [
      {
        on: scheduler,
        message: 'reduced',
        text: 'does not grant enough: system:kube-scheduler is forbidden to create pods/binding',
      },
    ],
    'fail-one-server-without-rbac': [
      { on: 'ClusterRole system:kube-scheduler', message: 'probablyAbsent' },
      {
        on: 'ClusterRole system:kube-controller-manager',
        message: 'probablyAbsent',
        text: 'does not exist, and system:kube-controller-manager is forbidden to list,watch nodes; list,watch pods; list,watch namespaces; list,watch serviceaccounts; and 7 more, unless another authorizer allows it',
      },
    ],
    'fail-authorization-config': [
      { on: scheduler, message: 'probablyAbsent' },
      { on: 'ClusterRole system:kube-controller-manager', message: 'probablyAbsent' },
    ],
    'fail-coredns-of-two-versions': [
      {
        on: 'ClusterRole system:coredns',
        message: 'probablyReduced',
        text: 'does not grant enough: system:serviceaccount:kube-system:coredns is forbidden to list,watch endpoints; list,watch endpointslices.discovery.k8s.io, unless another authorizer allows it',
      },
    ],
  },
  notApplicable: ['na-no-rbac'],
  options: { 'pass-other-permissions': { matrix: { 'system:coredns': ['list,watch services'] } } },
  healthyWithout: {
    'ClusterRole rules[].resourceNames': 'a rule without resourceNames applies to all objects',
    'Deployment spec.template.**': 'a workload that does not use the ServiceAccount is not the component',
  },
});
