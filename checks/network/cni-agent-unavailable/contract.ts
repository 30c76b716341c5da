import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: [
    'pass-kind-cluster',
    'pass-single-node',
    'pass-updated-by-now',
    'pass-known-by-its-mounts',
    'pass-old-pod-failed',
    'pass-nodes-of-both-kinds',
  ],
  fail: {
    'fail-one-node': [
      {
        on,
        message: 'notReady',
        text: 'has no Ready Pod of its CNI agent kube-system/calico-node: calico-node-x1 is Running and not Ready',
        evidence: [
          'Pod kube-system/calico-node-x1 is Running, Ready False',
          '2026-01-01T11:59:00Z Unhealthy: Readiness probe failed: BIRD is not ready',
        ],
      },
    ],
    'fail-openshift-sdn': [{ on, message: 'notReady' }],
    'fail-crash-loop': [
      {
        on,
        message: 'notReady',
        text: 'has no Ready Pod of its CNI agent kube-system/calico-node: container calico-node of calico-node-x1 is waiting: CrashLoopBackOff',
      },
    ],
    'fail-no-node': [
      {
        on,
        message: 'noneReady',
        text: 'has no Ready Pod of its CNI agent kube-system/calico-node, and neither has any other Node: calico-node-x1 is Running and not Ready',
      },
      { on: 'Node worker-2', message: 'noneReady' },
    ],
    'fail-stuck-in-deletion': [
      {
        on,
        message: 'notReady',
        text: 'has no Ready Pod of its CNI agent kube-system/calico-node: calico-node-x1 is Terminating',
      },
    ],
    'fail-second-agent': [
      {
        on,
        message: 'notReady',
        text: 'has no Ready Pod of its CNI agent kube-system/multus: multus-x1 is Running and not Ready',
      },
    ],
    'fail-cordoned-node': [{ on, message: 'notReady', look: 'kubectl describe pod/calico-node-x1 -n kube-system' }],
    'fail-own-name': [
      {
        on,
        message: 'notReady',
        evidence: [
          'Pod kube-system/our-network-x1 is Running, Ready False',
          '(not seen: events: events Pod kube-system/our-network-x1 was not recorded)',
        ],
      },
    ],
    'fail-only-a-plugin-added': [
      { on, message: 'notCovered', text: 'is not covered by any CNI agent: kube-system/kindnet' },
    ],
    'fail-not-covered': [
      {
        on,
        message: 'notCovered',
        look: 'kubectl get daemonsets -A',
        text: 'is not covered by any CNI agent: kube-system/kindnet',
      },
    ],
  },
  notApplicable: [
    'na-windows',
    'na-virtual-nodes',
    'na-deleted',
    'na-built-in',
    'na-k3s-of-old',
    'na-network-of-routes',
    'na-eks-auto-mode',
    'na-removed-by-autoscaler',
  ],
  inconclusive: [
    'inconclusive-no-agent',
    'inconclusive-only-a-plugin-elsewhere',
    'inconclusive-starting',
    'inconclusive-being-updated',
    'inconclusive-no-pod',
    'inconclusive-daemon-set-deleted',
    'inconclusive-agent-deleted-beside-a-plugin',
    'inconclusive-flannel-deleted',
    'inconclusive-agent-was-there',
    'inconclusive-agent-being-deleted',
    'inconclusive-own-name-missing',
    'inconclusive-host-network-alone',
    'inconclusive-node-not-ready',
    'inconclusive-calico-deleted',
    'inconclusive-ovn-deleted',
    'inconclusive-flannel-was-there',
  ],
  options: {
    'fail-own-name': { agents: ['our-network'] },
    'inconclusive-own-name-missing': { agents: ['our-network'] },
  },
  healthyWithout: {
    'Pod metadata.deletionTimestamp': 'a Ready Pod that is not Terminating is healthy',
    'DaemonSet spec.template.**': 'a DaemonSet without a known name or a CNI directory is not a CNI agent',
  },
});
