import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const pod = 'Pod kube-system/coredns-1';

export default defineContract(check, {
  pass: [
    'pass-ready',
    'pass-restarted-hours-ago',
    'pass-another-crash',
    'pass-killed-without-the-plugin',
    'pass-talk-of-loops',
    'pass-waiting-to-start',
    'pass-starts-slowly',
    'pass-exited-while-ready',
  ],
  fail: {
    'fail-forwards-to-loopback': [
      {
        on: 'Deployment kube-system/coredns',
        message: 'loopedNoneReady',
        fix: "kubectl get configmap/coredns -n kube-system -o json | sed 's|forward \\. 127\\.0\\.0\\.1 192\\.0\\.2\\.53|forward . 192.0.2.53|' | kubectl replace -f - && kubectl rollout restart deployment/coredns -n kube-system",
      },
    ],
    'fail-uses-cluster-dns': [
      {
        on: 'Deployment kube-system/coredns',
        message: 'loopedNoneReady',
        fix: 'kubectl patch deployment/coredns -n kube-system -p \'{"spec":{"template":{"spec":{"dnsPolicy":"Default"}}}}\'',
      },
    ],
    'fail-crash-looping': [
      {
        on: pod,
        message: 'looped',
        text: 'container coredns exited because of a DNS forwarding loop: Loop (127.0.0.1:54114 -> :53) detected for zone "."',
      },
    ],
    'fail-runs-again': [{ on: pod, message: 'looped' }],
    'fail-ready-again': [{ on: pod, message: 'looped' }],
    'fail-ready-for-a-moment': [{ on: pod, message: 'looped' }],
    'fail-first-end': [{ on: pod, message: 'looped' }],
    'fail-none-ready': [
      {
        on: 'Deployment kube-system/coredns',
        message: 'loopedNoneReady',
        fix: "kubectl get configmap/coredns -n kube-system -o json | sed 's|forward \\. /etc/resolv\\.conf|forward . '<NAMESERVER>'|' | kubectl replace -f - && kubectl rollout restart deployment/coredns -n kube-system",
        text: 'container coredns exited because of a DNS forwarding loop, and no cluster DNS Pod is Ready: Loop (127.0.0.1:54114 -> :53) detected for zone "."',
        evidence: [
          'on Node cp-1, dnsPolicy Default',
          'forward . /etc/resolv.conf {',
          'resolvConf of its kubelet: /etc/resolv.conf',
        ],
      },
    ],
    'fail-older-releases': [
      {
        on: pod,
        message: 'looped',
        text: 'container coredns exited because of a DNS forwarding loop: Forwarding loop detected in "." zone',
      },
      {
        on: 'Pod kube-system/coredns-3',
        message: 'looped',
        text: 'container coredns exited because of a DNS forwarding loop: Seen "HINFO IN 1.2." more than twice',
      },
    ],
    'fail-other-labels': [{ on: 'Pod openshift-dns/dns-default-1', message: 'loopedNoneReady' }],
    'fail-openshift': [{ on: 'Pod openshift-dns/dns-default-1', message: 'loopedNoneReady' }],
    'fail-corefile-forwards-to-itself': [{ on: 'Deployment kube-system/coredns', message: 'loopedNoneReady' }],
  },
  notApplicable: ['na-other-pod', 'na-deleted', 'na-finished'],
  inconclusive: [
    'inconclusive-no-log',
    'inconclusive-previous-log-gone',
    'inconclusive-just-started',
    'inconclusive-just-ready',
    'inconclusive-no-container',
    'inconclusive-first-log-gone',
  ],
  settings: {
    'fail-other-labels': {
      dns: {
        namespace: 'openshift-dns',
        service: 'dns-default',
        labels: { 'dns.operator.openshift.io/daemonset-dns': 'default' },
      },
    },
  },
  healthyWithout: {
    'Service spec.**': 'without its ClusterIP, ports or selector, it is not the cluster DNS Service',
    'Pod metadata.labels.**': 'a Pod without the label is not a cluster DNS Pod',
  },
});
