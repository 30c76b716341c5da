import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Deployment kube-system/coredns';

export default defineContract(check, {
  pass: ['pass-limit-of-kubeadm'],
  fail: {
    'fail-limit-too-low': [
      {
        on,
        message: 'undersized',
        text: 'container coredns has a memory limit of 40Mi, but needs about 65M for 0 Pods and 0 Services',
      },
    ],
    'fail-many-services': [{ on, message: 'undersized' }],
    'fail-many-pods': [{ on, message: 'undersized' }],
  },
  notApplicable: ['na-no-limit', 'na-other-program', 'na-not-cluster-dns', 'na-being-deleted'],
  inconclusive: ['inconclusive-no-quantity'],
  options: { 'fail-many-services': { objectsPerMb: 1 }, 'fail-many-pods': { objectsPerMb: 1 } },
  healthyWithout: {
    'Deployment spec.template.metadata.**': 'a Pod without the label is not a cluster DNS Pod',
    'Deployment spec.template.metadata': 'a Pod without the label is not a cluster DNS Pod',
    'Deployment spec.template.spec.containers[].resources.**': 'a container without a memory limit cannot exceed it',
    'Deployment spec.template.spec.containers[].resources': 'a container without a memory limit cannot exceed it',
    'Deployment spec.template.spec.containers[].image': 'the image identifies the CoreDNS container',
  },
});
