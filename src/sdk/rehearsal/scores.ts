import type { Pod } from '../../resources/index.ts';
import type { NodeInfo, PodInfo } from './model.ts';
import type { NewPod } from './scheduler.ts';

/** Points that chance adds to a score. They stand for image locality, and for Pods that request nothing. */
const usualChance = 12;
/** The same, if the Pod or a Node has preferences. The model does not weigh preferences. */
const chanceWithPreferences = 400;

/**
 * Chooses a Node as the default profile of kube-scheduler roughly does: much free room, CPU and memory in balance, and
 * few Pods of the same workload.
 * https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/#kube-scheduler-implementation
 */
export function bestNode(
  nodes: readonly NodeInfo[],
  wanted: NewPod,
  siblings: readonly PodInfo[],
  random: () => number,
): NodeInfo | undefined {
  if (nodes.length < 2) return nodes[0];
  const crowding = crowdingOf(nodes, siblings);
  const [least, most] = [Math.min(...crowding), Math.max(...crowding)];
  const chance = hasPreferences(wanted.pod) || nodes.some(isAvoided) ? chanceWithPreferences : usualChance;
  const scores = nodes.map((node, i) => {
    const [cpu, memory] = [usedShare(node, wanted, 0), usedShare(node, wanted, 1)];
    const spread = (most + least - (crowding[i] ?? 0)) / most;
    return 100 * (1 - (cpu + memory) / 2 + (1 - Math.abs(cpu - memory) / 2) + 2 * spread) + chance * random();
  });
  return nodes[scores.indexOf(Math.max(...scores))];
}

function usedShare({ allocatable, free }: NodeInfo, { requests }: NewPod, column: number): number {
  const wanted = requests.find(([other]) => other === column)?.[1] ?? 0;
  return Math.min(1, 1 - ((free[column] ?? 0) - wanted) / (allocatable[column] || 1));
}

export const zoneOf = (info: NodeInfo | undefined): string | undefined =>
  info?.node.metadata.labels?.['topology.kubernetes.io/zone'];

/** https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/#internal-default-constraints */
function crowdingOf(nodes: readonly NodeInfo[], siblings: readonly PodInfo[]): readonly number[] {
  const counts = new Map<NodeInfo | string | undefined, number>();
  for (const { node } of siblings)
    for (const domain of [node, zoneOf(node)]) counts.set(domain, (counts.get(domain) ?? 0) + 1);
  const [perNode, perZone] = [Math.log(nodes.length + 2), Math.log(new Set(nodes.map(zoneOf)).size + 2)];
  return nodes.map(node => {
    const zone = zoneOf(node);
    return (counts.get(node) ?? 0) * perNode + 2 + (zone === undefined ? 0 : (counts.get(zone) ?? 0) * perZone + 4);
  });
}

function hasPreferences({ spec }: Pod): boolean {
  const { nodeAffinity, podAffinity, podAntiAffinity } = spec?.affinity ?? {};
  return (
    (spec?.topologySpreadConstraints ?? []).length > 0 ||
    [nodeAffinity, podAffinity, podAntiAffinity].some(part => part?.preferredDuringSchedulingIgnoredDuringExecution)
  );
}

const isAvoided = ({ node }: NodeInfo): boolean =>
  node.spec?.taints?.some(({ effect }) => effect === 'PreferNoSchedule') ?? false;
