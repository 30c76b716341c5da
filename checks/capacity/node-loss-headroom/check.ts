import { Cluster, ConfigMap, Node, PersistentVolume, PersistentVolumeClaim, Pod } from 'kubefault/resources';
import {
  allowsNode,
  autoscalerReportedAt,
  defineCheck,
  formatAmounts,
  isAutoscaler,
  isReady,
  isTaintOfCondition,
  nameSome,
  plural,
  podRequests,
  sum,
  toRef,
  untolerated,
  workloadsOf,
} from 'kubefault/sdk';
import { lossesOf, useOfNodes } from './facts.ts';

export default defineCheck({
  version: 3,
  title: 'Every Node can fail without leaving its Pods unschedulable',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/setup/best-practices/cluster-large/',
  subject: Cluster,
  reads: [Node, Pod, ConfigMap, PersistentVolumeClaim, PersistentVolume],
  options: {
    lostNodes: {
      description: 'How many Nodes fail at once: each Node, together with the Nodes whose Pods request most',
      type: 'integer',
      minimum: 1,
      default: 1,
    },
    ignoreBelowPriority: {
      description: 'Pods of lower priority need no other Node, and their requests count as free',
      type: 'integer',
      default: 0,
    },
    assumeAutoscaler: {
      description: 'Assume that a running Node autoscaler adds capacity',
      type: 'boolean',
      default: false,
    },
  },
  messages: {
    noRoom:
      'cannot reschedule {homeless} of {pods} after a failure of {node}: {names}, requesting {asked} ({like} at risk)',
    pinned: { text: 'has {pods} that cannot move to another Node after a Node failure: {names}', severity: 'low' },
  },
  repair: 'Add a Node, lower unused requests, or allow the Pods on more Nodes.',
  causedBy: {
    'node/heartbeat-lost': 'related',
    'maintenance/node-left-cordoned': 'related',
    'node/not-ready': 'related',
    'scheduling/no-schedulable-nodes': 'cluster-wide',
  },

  examine(_, { get, list, older, options, report, skip }) {
    const nodes = list(Node);
    if (nodes.length < 2) return skip('has fewer than two Nodes');
    if (!nodes.some(isReady)) return skip('has no Ready Node');
    const idle = nodes.filter(node => node.spec?.unschedulable || !isReady(node));
    if (options.assumeAutoscaler) {
      const reported = autoscalerReportedAt({ get });
      if (list(Pod).some(isAutoscaler) || (reported && !older(reported, '10m'))) return;
    }
    const losses = lossesOf({ get, list }, options);
    const harmful = losses.filter(({ homeless }) => homeless.length > 0);
    const worst = harmful.toSorted((a, b) => b.homeless.length - a.homeless.length)[0];
    if (worst) {
      const [homeless, pods] = [worst.homeless.length, plural(worst.pods, 'Pod')];
      const [names, asked, node] = [
        nameSome(worst.homeless),
        formatAmounts(sum(worst.homeless.map(podRequests))),
        worst.nodes.join(' and '),
      ];
      const like = `${harmful.length} of ${plural(losses.length, 'Node')}`;
      const mayHelp = idle.filter(
        other =>
          !worst.nodes.includes(other.metadata.name) &&
          worst.homeless.some(pod => allowsNode(pod, other) && untolerated(pod, other).every(isTaintOfCondition)),
      );
      const related = [...mayHelp.map(toRef), ...workloadsOf(worst.homeless)];
      report('noRoom', { homeless, pods, node, names, asked, like }, { related, fields: ['resources.requests'] });
    }
    const pinned = [...new Set(losses.flatMap(loss => loss.pinned))];
    const data = { pods: plural(pinned.length, 'Pod'), names: nameSome(pinned) };
    if (pinned.length > 0) report('pinned', data, { notCausedBy: ['scheduling/no-schedulable-nodes'] });
  },

  evidence: (_, { list }) => useOfNodes(list(Node), list(Pod)),
});
