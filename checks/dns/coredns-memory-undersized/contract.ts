import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Deployment kube-system/coredns';

export default defineContract(check, {
  pass: ['pass-limit-of-kubeadm', 'pass-exactly-enough'],
  fail: {
    'fail-limit-too-low': [
      {
        on,
        message: 'undersized',
        fix: 'kubectl set resources deployment/coredns -n kube-system -c coredns --limits=memory=170Mi',
        text: 'container coredns has memory limit 40Mi, but 0 Pods and 0 Services need about 65M',
      },
    ],
    'fail-many-services': [{ on, message: 'undersized' }],
    'fail-many-pods': [{ on, message: 'undersized' }],
    'fail-one-pod-too-many': [{ on, message: 'undersized' }],
  },
  notApplicable: ['na-no-limit', 'na-other-program', 'na-not-cluster-dns', 'na-being-deleted'],
  inconclusive: ['inconclusive-no-quantity', 'inconclusive-no-container'],
  options: {
    'fail-many-services': { objectsPerMb: 1 },
    'fail-many-pods': { objectsPerMb: 1 },
    'pass-exactly-enough': { headroom: 1.2036 },
    'fail-one-pod-too-many': { headroom: 1.2036 },
  },
  healthyWithout: {
    'Deployment spec.template.metadata.**': 'a Pod without the label is not a cluster DNS Pod',
    'Deployment spec.template.metadata': 'a Pod without the label is not a cluster DNS Pod',
    'Deployment spec.template.spec.containers[].resources.**': 'a container without a memory limit cannot exceed it',
    'Deployment spec.template.spec.containers[].resources': 'a container without a memory limit cannot exceed it',
    'Deployment spec.template.spec.containers[].image': 'the image identifies the CoreDNS container',
  },
});
