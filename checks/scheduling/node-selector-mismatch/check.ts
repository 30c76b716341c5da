import { Node, Pod } from 'kubefault/resources';
import { defineCheck, excerpt, notWaiting, schedulable, toRef, unscheduledSince } from 'kubefault/sdk';
import { closestNodes, deprecatedLabels, formatTerms, lineOfNode, missingLabel, requirementsOf } from './facts.ts';
import { repairOf } from './repair.ts';

/** Labels that a cloud controller manager sets on a Node. */
const ofCloud =
  /^(topology\.kubernetes\.io|failure-domain\.beta\.kubernetes\.io)\/|^(node|beta)\.kubernetes\.io\/instance-type$/;

export default defineCheck({
  version: 1,
  title: 'Every unscheduled Pod has a nodeSelector and node affinity that match some Node',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/',
  subject: Pod,
  reads: [Node],
  grace: '2m',
  options: {
    deprecatedLabels: {
      description: 'Labels that findings mark as deprecated',
      type: 'array',
      items: { type: 'string' },
      default: deprecatedLabels,
    },
  },
  messages: {
    noMatch: {
      text: 'is unschedulable: 0/{nodes} Nodes match its nodeSelector and node affinity: {wishes}',
      repair: 'Correct the nodeSelector or the node affinity, or give a suitable Node the label {label}.',
    },
  },
  fields: ['nodeSelector', 'nodeAffinity'],
  causedBy: {
    'scheduling/legacy-control-plane-label': ['owner', 'same-pod'],
    'node/cloud-provider-uninitialized': 'related',
    'node/expected-node-missing': 'cluster-wide',
  },

  examine(pod, { derive, options, report, skip }) {
    const reason = notWaiting(pod);
    if (reason) return skip(reason);
    if (requirementsOf(pod).length === 0) return skip('has no nodeSelector or required node affinity');
    const { nodes, suitableFor } = derive(schedulable);
    if (suitableFor(pod).length > 0) return;
    const near = derive(closestNodes).to(pod);
    const data = {
      nodes: nodes.length,
      wishes: excerpt(formatTerms(pod, options.deprecatedLabels), 300),
      label: missingLabel(near[0]?.unmet[0] ?? requirementsOf(pod)[0]?.[0]),
    };
    const lacksCloud = near.some(({ unmet }) => unmet.every(({ key }) => ofCloud.test(key)));
    const notCausedBy = lacksCloud ? [] : ['node/cloud-provider-uninitialized'];
    report('noMatch', data, {
      since: unscheduledSince(pod),
      related: near.map(({ node }) => toRef(node)),
      notCausedBy,
      repair: reader => repairOf(pod, near, reader),
    });
  },

  evidence: (pod, { derive }) => derive(closestNodes).to(pod).slice(0, 5).map(lineOfNode),
});
