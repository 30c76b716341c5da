import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const [cart, cluster] = ['ReplicaSet shop/cart', 'Cluster cluster'];
const loss = { rehearsal: { action: 'loss', nodes: ['worker-1'] } } as const;

const pass = ['pass-everything-in-place'] as const;
const inconclusive = ['inconclusive-unknown-node', 'inconclusive-other-scheduler'] as const;
const fail = {
  'fail-no-room': [{ on: cart, message: 'staysShort' }],
  'fail-room-for-one-of-two': [
    { on: cart, message: 'mayStayShort' },
    { on: 'ReplicaSet shop/web', message: 'mayStayShort' },
  ],
  'fail-preempted': [
    { on: 'ReplicaSet shop/urgent', message: 'interrupted' },
    { on: cart, message: 'down' },
  ],
  'fail-placeholder': [{ on: 'ReplicaSet shop/spare', message: 'yields' }],
  'fail-only-pod': [
    { on: cart, message: 'interrupted', text: 'has no Ready Pod for about 6 minutes after the loss of worker-1' },
  ],
  'fail-stateful-set': [{ on: 'StatefulSet shop/db', message: 'down' }],
  'fail-etcd-quorum': [
    {
      on: cluster,
      message: 'etcdQuorum',
      text: 'loses the quorum of etcd with worker-1: 1 of 2 members left, 2 needed',
    },
  ],
  'fail-only-api-server': [{ on: cluster, message: 'noApiServer' }],
  'fail-dns': [{ on: 'ReplicaSet kube-system/coredns', message: 'dnsInterrupted' }],
  'fail-webhook': [
    { on: cart, message: 'interrupted' },
    { on: 'ValidatingWebhookConfiguration check', message: 'webhookDown' },
  ],
} as const;

export default defineContract(check, {
  pass,
  fail,
  inconclusive,
  notApplicable: ['na-no-rehearsal'],
  settings: Object.fromEntries([...pass, ...inconclusive, ...Object.keys(fail)].map(fixture => [fixture, loss])),
  healthyWithout: {
    'Pod spec.nodeName': 'a Pod without a Node is not lost, and takes up no room',
    'Pod spec.containers.**': 'a Pod without requests fits on every Node',
    'Pod status.**': 'a Pod that is not Ready is no loss',
    'Node metadata.labels.**': 'a Node without the label of a role runs no part of the control plane',
  },
  noScenario:
    'A run does not select this check. test/e2e/rehearsal.test.ts stops a Node of a kind cluster, and compares.',
});
