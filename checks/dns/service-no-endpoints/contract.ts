import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-one-ready-of-two', 'pass-readiness-unset', 'pass-other-target-port', 'pass-protocols-in-two-slices'],
  fail: {
    'fail-deployment-deleted': [
      {
        on: 'Service kube-system/kube-dns',
        message: 'tooFewReady',
        fix: 'kubectl --kubeconfig /etc/kubernetes/admin.conf get configmap kubeadm-config -n kube-system -o \'go-template={{.data.ClusterConfiguration}}{{"\\n---\\n"}}{"apiVersion":"kubeadm.k8s.io/v1beta4","kind":"InitConfiguration","localAPIEndpoint":{"advertiseAddress":"10.0.0.10","bindPort":6443},"nodeRegistration":{"name":"cp-1"}}\' | kubeadm init phase addon coredns --config /dev/stdin',
      },
    ],
    'fail-scaled-to-zero': [
      {
        on: 'Service kube-system/kube-dns',
        message: 'tooFewReady',
        fix: 'kubectl scale deployment/coredns -n kube-system --replicas=2',
      },
    ],
    'fail-none-ready': [
      {
        on: 'Service kube-system/kube-dns',
        message: 'tooFewReady',
        fix: null,
        look: 'kubectl get deployments,pods -n kube-system -l k8s-app=kube-dns -o wide',
        text: 'has too few ready endpoints: 0 for UDP 53, 0 for TCP 53; each protocol needs 1',
        evidence: [
          'Pod kube-system/coredns-7c65d6cfc9-abcde is Running, Ready False',
          'Pod kube-system/coredns-7c65d6cfc9-fghij is Running, Ready False',
        ],
      },
    ],
    'fail-service-alone': [{ on: 'Service kube-system/kube-dns', message: 'tooFewReady' }],
    'fail-endpoints-null': [{ on: 'Service kube-system/kube-dns', message: 'tooFewReady' }],
    'fail-no-tcp': [
      {
        on: 'Service kube-system/kube-dns',
        message: 'tooFewReady',
        text: 'has too few ready endpoints: 1 for UDP 53, 0 for TCP 53; each protocol needs 1',
      },
    ],
    'fail-ports-empty': [{ on: 'Service kube-system/kube-dns', message: 'tooFewReady' }],
    'fail-service-without-udp': [{ on: 'Service kube-system/kube-dns', message: 'tooFewReady' }],
    'fail-name-differs': [{ on: 'Service kube-system/kube-dns', message: 'tooFewReady' }],
    'fail-one-pod-in-two-families': [{ on: 'Service kube-system/kube-dns', message: 'tooFewReady' }],
    'fail-openshift': [
      {
        on: 'Service openshift-dns/dns-default',
        message: 'tooFewReady',
        fix: null,
        look: 'kubectl get deployments,pods -n openshift-dns -l dns.operator.openshift.io/daemonset-dns=default -o wide',
      },
    ],
    'fail-nodes-tainted-dns-gone': [{ on: 'Service kube-system/kube-dns', message: 'tooFewReady' }],
  },
  notApplicable: ['na-other-service', 'na-same-name-other-namespace', 'na-absent'],
  options: { 'fail-one-pod-in-two-families': { minReady: 2 } },
  healthyWithout: {
    'Service spec.clusterIP': 'a Service with another ClusterIP is not the cluster DNS Service',
    'Service spec.ports.**': 'a Service without port 53 is not the cluster DNS Service',
    'EndpointSlice endpoints[].(conditions.ready)': 'an endpoint without the ready condition counts as ready',
  },
});
