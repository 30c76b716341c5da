import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod kube-system/coredns-1';

export default defineContract(check, {
  pass: ['pass-ready', 'pass-waited-at-start', 'pass-other-plugin', 'pass-crashing'],
  fail: {
    'fail-forbidden': [
      {
        on,
        message: 'waits',
        fix: null,
        look: 'kubectl logs pod/coredns-1 -n kube-system -c coredns --tail=50',
        text: 'cannot sync Services from the Kubernetes API, and is not Ready: endpointslices.discovery.k8s.io is forbidden: User "system:serviceaccount:kube-system:coredns" cannot list resource "endpointslices"',
      },
    ],
    'fail-none-ready': [
      {
        on,
        message: 'waitsNoneReady',
        text: 'cannot sync Services from the Kubernetes API, and no cluster DNS Pod is Ready: endpointslices.discovery.k8s.io is forbidden: User "system:serviceaccount:kube-system:coredns" cannot list resource "endpointslices"',
      },
    ],
    'fail-no-reason': [
      {
        on,
        message: 'waits',
        text: 'cannot sync Services from the Kubernetes API, and is not Ready: Failed to watch',
      },
    ],
    'fail-timeout': [
      {
        on,
        message: 'waits',
        text: 'cannot sync Services from the Kubernetes API, and is not Ready: Get "https://10.96.0.1:443/version": dial tcp 10.96.0.1:443: i/o timeout',
      },
    ],
  },
  notApplicable: ['na-other-pod', 'na-being-deleted'],
  inconclusive: ['inconclusive-just-started', 'inconclusive-no-log', 'inconclusive-log-gone', 'inconclusive-no-status'],
  healthyWithout: {
    'Pod metadata.labels.**': 'a Pod without the label is not a cluster DNS Pod',
    'Pod metadata.labels': 'a Pod without the label is not a cluster DNS Pod',
  },
});
