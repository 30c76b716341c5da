import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-two-nodes'],
  fail: {
    'fail-deployment': [{ on: 'Service shop/cart', message: 'oneNode', fix: 'kubectl delete pod/cart-1 -n shop' }],
    'fail-template-names-node': [
      {
        on: 'Service shop/cart',
        message: 'oneNode',
        fix: 'kubectl patch deployment/cart -n shop -p \'{"spec":{"template":{"spec":{"nodeName":null}}}}\'',
      },
    ],
    'fail-one-node': [
      {
        on: 'Service shop/cart',
        message: 'oneNode',
        text: 'has all 2 Ready Pods on Node worker-1, so a drain or failure of that Node causes an outage',
      },
    ],
    'fail-new-pods-on-one-node': [{ on: 'Service shop/cart', message: 'oneNode' }],
    'fail-dns': [
      {
        on: 'Service kube-system/kube-dns',
        message: 'dnsOnOneNode',
        text: 'has all 2 Ready Pods of cluster DNS on Node worker-1, so a drain or failure of that Node causes an outage',
      },
    ],
    'fail-dns-on-control-plane': [{ on: 'Service kube-system/kube-dns', message: 'dnsOnOneNode' }],
  },
  notApplicable: [
    'na-single-replica',
    'na-no-other-node',
    'na-new-pod',
    'na-new-pods-of-two-workloads',
    'na-dns-on-control-plane',
    'na-headless',
    'na-external',
    'na-being-deleted',
    'na-other-node-ready-too-late',
  ],
  inconclusive: ['inconclusive-no-creation-time', 'inconclusive-no-node-name'],
  options: { 'fail-dns-on-control-plane': { includeControlPlane: true } },
  healthyWithout: {
    'Pod metadata.ownerReferences.**': 'new Pods of several workloads can share a Node by chance',
    'Service spec.selector.**': 'a Service without a selector selects no Pods',
    'Pod metadata.labels.**': 'the Service does not select a Pod without the label',
    'Pod status.**': 'only Ready Pods get traffic',
    'Node status.**': 'only a Ready Node accepts Pods',
  },
});
