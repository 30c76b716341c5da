import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Deployment shop/web';

export default defineContract(check, {
  pass: [
    'pass-may-spare-one',
    'pass-both-round-to-none',
    'pass-deployment-alone',
    'pass-new-pod-scheduled',
    'pass-first-rollout',
    'pass-old-pod-refused',
    'pass-other-failure',
    'pass-gated',
    'pass-node-to-spare',
    'pass-preferred-anti-affinity',
    'pass-anti-affinity-to-others',
    'pass-anti-affinity-by-zone',
    'pass-anti-affinity-by-revision',
    'pass-claim-for-one-node',
    'pass-not-asked-for',
    'pass-no-pod-waits',
    'pass-quota-raised',
    'pass-no-eligible-node',
    'pass-anti-affinity-excludes-own-pods',
  ],
  fail: {
    'fail-new-pod-finds-no-node': [
      {
        on,
        message: 'noNode',
        fix: null,
        text: 'has a stuck rollout: no Pod may be unavailable, and new Pod web-2-x is unschedulable: 0/2 nodes are available: 2 Insufficient cpu.',
        evidence: ['maxSurge 1, maxUnavailable 0 of 2'],
      },
    ],
    'fail-quota': [
      {
        on,
        message: 'quota',
        fix: `kubectl patch deployment/web -n shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'`,
        text: 'has a stuck rollout: no Pod may be unavailable, and a ResourceQuota forbids the new Pod: pods "web-2-x" is forbidden: exceeded quota: compute, requested: cpu=1, used: cpu=4, limited: cpu=4',
      },
    ],
    'fail-rounds-down-to-none': [{ on, message: 'noNode' }],
    'fail-host-port': [
      {
        on,
        message: 'noRoom',
        text: 'cannot be updated: no Pod may be unavailable, and each Pod needs hostPort 80: 2 Pods for 2 eligible Nodes',
      },
    ],
    'fail-host-port-on-one-node': [{ on, message: 'noRoom' }],
    'fail-host-port-other-nodes-unsuitable': [{ on, message: 'noRoom' }],
    'fail-anti-affinity': [
      {
        on,
        message: 'noRoom',
        text: 'cannot be updated: no Pod may be unavailable, and its podAntiAffinity allows one Pod per Node: 2 Pods for 2 eligible Nodes',
      },
    ],
    'fail-anti-affinity-of-all-namespaces': [{ on, message: 'noRoom' }],
    'fail-claim-for-one-pod': [
      {
        on,
        message: 'noRoom',
        text: 'cannot be updated: no Pod may be unavailable, and PersistentVolumeClaim data is ReadWriteOncePod',
      },
    ],
    'fail-one-pod-a-node': [{ on: 'Deployment one-pod-a-node/cart', message: 'noRoom' }],
    'fail-quota-without-surge': [{ on: 'Deployment quota-without-surge/cart', message: 'quota' }],
    'fail-rollout-needs-free-node': [{ on: 'Deployment rollout-needs-free-node/cart', message: 'noNode' }],
    'fail-second-pod-is-unschedulable': [
      {
        on: 'Deployment shop/web',
        message: 'noNode',
        text: 'has a stuck rollout: no Pod may be unavailable, and new Pod web-b-3 is unschedulable: 0/2 nodes are available: 2 Insufficient cpu.',
      },
    ],
  },
  notApplicable: ['na-recreate', 'na-paused', 'na-scaled-to-zero', 'na-being-deleted'],
  inconclusive: ['inconclusive-refused-just-now', 'inconclusive-no-revision'],
  healthyWithout: {
    'Node metadata.labels.**': 'without its label, the Node matches the node affinity',
    'Node metadata.deletionTimestamp': 'a Node that is not being deleted has room for the surge Pod',
    'Deployment spec.replicas': 'the default is one replica, which leaves a Node free',
    'Deployment spec.template.**':
      'Pods without the hostPort, the podAntiAffinity or the PersistentVolumeClaim can run side by side',
    'PersistentVolumeClaim spec.(accessModes[])': 'two Pods can use a PersistentVolumeClaim with another access mode',
    'Node spec.taints': 'an untainted Node has room for the surge Pod',
    'Node spec.taints[]': 'without its only taint, the Node has room for the surge Pod',
    'Node spec.unschedulable': 'a Node that is not cordoned has room for the surge Pod',
    'ReplicaSet metadata.ownerReferences.**': 'a ReplicaSet without an owner is not a revision of the Deployment',
    'ReplicaSet (status.replicas)': 'an old ReplicaSet that has no Pods left has been replaced',
    'ReplicaSet status.conditions.**': 'without ReplicaFailure, no Pod was rejected',
    'Pod metadata.ownerReferences.**': 'a Pod without an owner is not part of the rollout',
    'Pod status': 'a Pod without the condition PodScheduled may still be scheduled',
    'Pod status.conditions.**': 'a Pod without the condition PodScheduled may still be scheduled',
  },
  options: { 'pass-not-asked-for': { static: false } },
});
