import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod kube-system/coredns-1';

export default defineContract(check, {
  pass: ['pass-running', 'pass-running-and-not-ready'],
  fail: {
    'fail-no-node-tolerated': [
      {
        on,
        message: 'pendingNoneReady',
        fix: null,
        look: 'kubectl describe pod/coredns-1 -n kube-system',
        text: 'is Pending, and no cluster DNS Pod is Ready: the Pod is unschedulable: 0/2 nodes are available: 2 node(s) had untolerated taint(s). no new claims to deallocate, preemption: 0/2 nodes are available.',
      },
    ],
    'fail-pod-alone': [
      {
        on,
        message: 'pendingNoneReady',
        text: 'is Pending, and no cluster DNS Pod is Ready: no scheduler has tried to schedule the Pod',
      },
    ],
    'fail-one-of-two': [
      {
        on: 'Deployment kube-system/coredns',
        message: 'pending',
        text: 'is Pending: the Pod is unschedulable: 0/2 nodes are available: 2 node(s) had untolerated taint(s). no new claims to deallocate, preemption: 0/2 nodes are available.',
      },
    ],
    'fail-both': [
      { on, message: 'pendingNoneReady' },
      { on: 'Pod kube-system/coredns-2', message: 'pendingNoneReady' },
    ],
    'fail-other-one-not-ready': [{ on, message: 'pendingNoneReady' }],
    'fail-before-any-network': [
      {
        on,
        message: 'pendingNoneReady',
        text: 'is Pending, and no cluster DNS Pod is Ready: its Node worker-1 is NotReady: container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized',
      },
    ],
    'fail-sandbox': [
      {
        on,
        message: 'pendingNoneReady',
        text: 'is Pending, and no cluster DNS Pod is Ready: on Node worker-1, container coredns is in ContainerCreating',
        evidence: [
          '2026-01-01T11:58:00Z FailedCreatePodSandBox: Failed to create pod sandbox: plugin type="loopback" failed',
        ],
      },
    ],
    'fail-config-map-missing': [{ on, message: 'pending' }],
    'fail-node-gone': [
      {
        on,
        message: 'pendingNoneReady',
        text: 'is Pending, and no cluster DNS Pod is Ready: its Node worker-9 does not exist',
      },
    ],
    'fail-other-labels': [{ on: 'Pod openshift-dns/coredns-1', message: 'pendingNoneReady' }],
    'fail-openshift': [{ on: 'Pod openshift-dns/coredns-1', message: 'pendingNoneReady' }],
  },
  notApplicable: ['na-other-pod', 'na-other-namespace', 'na-being-deleted', 'na-evicted'],
  inconclusive: [
    'inconclusive-created-just-now',
    'inconclusive-taint-set-just-now',
    'inconclusive-scheduled-just-now',
    'inconclusive-no-phase',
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
