import { APIService, Cluster, Node, Pod } from 'kubefault/resources';
import { defineCheck, isEksAutoMode, later, notWaiting, plural, toRef } from 'kubefault/sdk';
import { countReasons, isMadeOnDemand, refusalOf } from './facts.ts';
import { openNodes } from './repair.ts';

const onDemand = 'gets new Nodes when Pods need them';

export default defineCheck({
  version: 3,
  title: 'A Node is schedulable for ordinary Pods',
  severity: 'critical',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/',
  subject: Cluster,
  reads: [Node],
  enriches: [APIService, Pod],
  options: {
    minSchedulable: { description: 'Minimum number of schedulable Nodes', type: 'integer', minimum: 1, default: 1 },
    ignoreTaints: {
      description: 'Taints that ordinary Pods of this cluster tolerate, as key or key=value',
      type: 'array',
      items: { type: 'string' },
      default: [] as readonly string[],
    },
  },
  messages: {
    noNode: {
      text: 'has no Node',
      repair: 'Add a Node to the cluster.',
    },
    none: 'has no schedulable Node for ordinary Pods: {reasons}',
    tooFew: 'has only {open} of {wanted} required schedulable Nodes: {reasons}',
  },
  repair: 'Repair the Nodes, or add a Node.',
  causedBy: {
    'node/cloud-provider-uninitialized': 'related',
    'node/not-ready': 'related',
    'node/heartbeat-lost': 'related',
    'maintenance/node-left-cordoned': 'related',
    'network/cni-not-initialized': 'related',
    'node/disk-pressure': 'related',
    'node/memory-pressure': 'related',
    'node/pid-pressure': 'related',
    'network/node-network-unavailable': 'related',
  },

  examine(_, { list, options, report, skip }) {
    const nodes = list(Node);
    const refusing = nodes.flatMap(node => refusalOf(node, options.ignoreTaints) ?? []);
    const open = nodes.length - refusing.length;
    if (nodes.length === 0)
      return report(
        'noNode',
        {},
        { unless: reader => (isEksAutoMode(reader.list(APIService)) ? onDemand : undefined) },
      );
    if (open >= options.minSchedulable) return;
    if (refusing.length === nodes.length && refusing.every(isMadeOnDemand)) return skip(onDemand);
    const reasons = countReasons(refusing) || 'no other Node exists';
    // The problem began when the last of these Nodes became unschedulable.
    const since = refusing.length > 0 ? later(...refusing.map(({ since }) => since)) : undefined;
    const repairable = refusing.filter(({ isOfCondition }) => isOfCondition);
    const mayRecover = open + refusing.filter(refusal => refusal.mayRecover).length >= options.minSchedulable;
    // The check node/cloud-provider-uninitialized names the cause, and has the same grace.
    const related = repairable.map(({ node }) => toRef(node));
    const at = { since, grace: mayRecover ? '5m' : '0s', related, repair: () => openNodes(refusing) } as const;
    if (open === 0) report('none', { reasons }, at);
    else report('tooFew', { open, wanted: options.minSchedulable, reasons }, at);
  },

  *evidence(_, { list }, options) {
    const refusing = list(Node).flatMap(node => refusalOf(node, options.ignoreTaints) ?? []);
    yield* refusing.slice(0, 10).map(({ node, reason }) => `${node.metadata.name} ${reason}`);
    yield plural(list(Pod).filter(pod => notWaiting(pod) === undefined).length, 'unscheduled Pod');
  },
});
