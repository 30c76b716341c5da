import { Node, Pod } from 'kubefault/resources';
import {
  condition,
  defineCheck,
  distributionOf,
  formatTaint,
  isControlPlaneNode,
  later,
  notWaiting,
  schedulable,
  toRef,
  untolerated,
} from 'kubefault/sdk';
import { blockedSince } from './facts.ts';
import { repairOf } from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'Every unscheduled Pod tolerates the taints of some matching Node',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/',
  subject: Pod,
  reads: [Node],
  grace: '2m',
  messages: {
    allTainted: {
      text: 'is unschedulable: every matching Node ({suitable}) has an untolerated taint: {taints}',
      repair: 'Let the Pod tolerate {taint}, or remove the taint from Node {node}.',
    },
    onlyFargate: {
      text: 'is unschedulable: every matching Node belongs to Fargate, and Fargate has made no Node for the Pod',
      repair:
        'Let a Fargate profile select the Pod, then recreate the Pod. If a profile selects the Pod, read its events.',
    },
  },
  fields: ['tolerations', 'nodeSelector', 'nodeAffinity'],
  causedBy: {
    'node/cloud-provider-uninitialized': 'related',
    'node/not-ready': 'related',
    'node/heartbeat-lost': 'related',
    'node/memory-pressure': 'related',
    'node/disk-pressure': 'related',
    'node/pid-pressure': 'related',
    'network/node-network-unavailable': 'related',
    'maintenance/node-left-cordoned': 'related',
    // If all Nodes are tainted, all waiting workloads have this one cause.
    'scheduling/no-schedulable-nodes': 'cluster-wide',
    'scheduling/legacy-control-plane-label': ['owner', 'same-pod'],
  },

  examine(pod, { derive, report, skip }) {
    const reason = notWaiting(pod);
    if (reason) return skip(reason);
    const { nodes, suitableFor } = derive(schedulable);
    const suitable = suitableFor(pod);
    if (suitable.length === 0) return skip('no Node matches its nodeSelector and node affinity');
    if (suitable.some(node => untolerated(pod, node).length === 0)) return;
    const blocked = suitable.map(node => ({ node, taints: untolerated(pod, node) }));
    const taints = [...new Set(blocked.flatMap(({ taints }) => taints.map(formatTaint)))].toSorted().join(', ');
    const since = later(
      condition(pod, 'PodScheduled')?.lastTransitionTime,
      ...blocked.map(({ node, taints }) => blockedSince(node, taints)),
    );
    // If only some Nodes match, the Pod stays Pending even if other Nodes accept Pods again.
    const notCausedBy = suitable.length < nodes.length ? ['scheduling/no-schedulable-nodes'] : [];
    // Ordinary Pods do not belong on the control plane.
    const worker = blocked.find(({ node }) => !isControlPlaneNode(node)) ?? blocked[0];
    const { name: node = 'NODE' } = worker?.node.metadata ?? {};
    const taint = worker?.taints.map(formatTaint)[0] ?? 'TAINT';
    const data = { suitable: suitable.length, taints, node, taint };
    const isFargate = suitable.every(found => distributionOf(found).name === 'EKS Fargate');
    report(isFargate ? 'onlyFargate' : 'allTainted', data, {
      since,
      related: suitable.map(toRef),
      notCausedBy,
      repair: isFargate ? undefined : reader => repairOf(pod, suitable, nodes, reader),
    });
  },
});
