import { Cluster, Node } from 'kubefault/resources';
import { command, defineCheck, earliest, isBeingDeleted, isLeaving, toRef } from 'kubefault/sdk';
import { isSilent, lostTogether, nodesByZone, silentSince } from './facts.ts';

export default defineCheck({
  version: 2,
  title: 'No zone has lost contact with most of its Nodes at once',
  severity: 'critical',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/architecture/nodes/#rate-limits-on-eviction',
  subject: Cluster,
  reads: [Node],
  options: {
    minFraction: {
      description: "Fraction of a zone's Nodes that counts as an outage. The node controller has the same default",
      type: 'number',
      minimum: 0,
      maximum: 1,
      default: 0.55,
    },
    minNodes: { description: 'Minimum number of lost Nodes', type: 'integer', minimum: 1, default: 2 },
    within: { description: 'Nodes lost within this time count', type: 'string', format: 'duration', default: '5m' },
  },
  messages: {
    zoneLost: {
      text: '{lost} of the {nodes} Nodes {place} became NotReady and unreachable at about the same time: {names}',
      repair: 'Restore the power or the network of these Nodes. Do not delete them: their Pods may still run.',
    },
    allLost: {
      text: 'all {nodes} Nodes became NotReady and unreachable at about the same time: check the API server and the controller manager first',
      repair:
        'Restore the network between the Nodes and the API server. Do not delete Nodes: their Pods may still run.',
    },
  },

  examine(_, { list, older, options, report, skip }) {
    const nodes = list(Node).filter(node => !isBeingDeleted(node) && !isLeaving(node, older));
    if (nodes.length < 3) return skip('has fewer than 3 Nodes');
    const { minFraction, minNodes, within } = options;
    const about = (lost: readonly Node[]) => ({
      since: earliest(lost.flatMap(node => silentSince(node) ?? [])),
      related: lost.map(toRef),
      repair: () => ({ look: command`kubectl get nodes -o wide -L topology.kubernetes.io/zone` }),
    });
    const all = lostTogether(nodes.filter(isSilent), within);
    if (all.length === nodes.length && all.length >= minNodes)
      return report('allLost', { nodes: nodes.length }, about(all));
    for (const [zone, inZone] of nodesByZone(nodes)) {
      const lost = lostTogether(inZone.filter(isSilent), within);
      if (lost.length < minNodes || lost.length < minFraction * inZone.length) continue;
      const place = zone ? `of zone ${zone}` : 'without a zone';
      const names = [...lost.slice(0, 10).map(({ metadata }) => metadata.name), ...(lost.length > 10 ? ['...'] : [])];
      const data = { lost: lost.length, nodes: inZone.length, place, names: names.join(', ') };
      report('zoneLost', data, { key: zone, ...about(lost) });
    }
  },
});
