import { DaemonSet, Node } from 'kubefault/resources';
import { command, defineCheck, groupBy, isVirtualNode, later, type Reader, type Repair, toRef } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'Every Node has a unique podCIDR, if its CNI agent needs a podCIDR',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/#pod-network',
  subject: Node,
  ignores: ['being-deleted'],
  reads: [DaemonSet],
  grace: '1m',
  options: {
    agents: {
      description: 'Names of the DaemonSets of CNI agents that read podCIDR. Other agents have their own IPAM',
      type: 'array',
      items: { type: 'string' },
      default: ['canal', 'kindnet', 'kube-flannel', 'kube-flannel-ds'] as readonly string[],
    },
  },
  messages: {
    missing: {
      text: 'has no podCIDR, which its CNI agent {agent} needs',
      repair:
        'Start kube-controller-manager with --allocate-node-cidrs=true and a --cluster-cidr that has a free range for {object.name}.',
    },
    shared: {
      text: 'has the same podCIDR {range} as Node {other}, so two Pods can get the same IP address',
      repair:
        'Drain and delete Node {object.name}, because podCIDR is immutable. Then restart its kubelet, so that the Node gets a new podCIDR.',
    },
  },
  causedBy: { 'control-plane/controller-manager-inactive': 'cluster-wide' },

  examine(node, { derive, list, options, report, skip }) {
    if (isVirtualNode(node)) return skip('is a virtual Node');
    const agent = list(DaemonSet).find(({ metadata }) => options.agents.includes(metadata.name));
    if (!agent) return skip('no known CNI agent needs a podCIDR');
    const { creationTimestamp: since, name } = node.metadata;
    const ranges = rangesOf(node);
    if (ranges.length === 0)
      return report('missing', { agent: agent.metadata.name }, { since, related: [toRef(agent)], repair });
    for (const range of ranges) {
      // The older Node keeps its range, so only the younger Nodes have a finding.
      const oldest = derive(nodesByRange).get(range)?.[0];
      if (!oldest || oldest.metadata.name === name) continue;
      const at = {
        key: range,
        since: later(since, oldest.metadata.creationTimestamp),
        related: [toRef(oldest)],
        repair,
      };
      report('shared', { range, other: oldest.metadata.name }, at);
    }
  },
});

const repair = (): Repair => ({
  look: command`kubectl get nodes -o custom-columns=NAME:.metadata.name,RANGES:.spec.podCIDRs`,
});

/** The ranges of a Node: one for each address family. */
const rangesOf = ({ spec }: Node): readonly string[] =>
  spec?.podCIDRs?.length ? spec.podCIDRs : [spec?.podCIDR ?? ''].filter(Boolean);

/** A fact for `derive`: the Nodes that have a range, the oldest first. */
const nodesByRange = ({ list }: Reader<typeof Node>): ReadonlyMap<string, readonly Node[]> => {
  const ageOf = ({ metadata }: Node): number => Date.parse(metadata.creationTimestamp ?? '') || 0;
  const nodes = list(Node).toSorted((a, b) => ageOf(a) - ageOf(b) || (a.metadata.name < b.metadata.name ? -1 : 1));
  const owned = nodes.flatMap(node => rangesOf(node).map(range => ({ node, range })));
  return new Map(
    [...groupBy(owned, ({ range }) => range)].map(([range, same]) => [range, same.map(({ node }) => node)]),
  );
};
