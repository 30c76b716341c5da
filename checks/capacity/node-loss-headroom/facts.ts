import { Node, type PersistentVolume, type PersistentVolumeClaim, Pod } from 'kubefault/resources';
import { isFinished, isVirtualNode, type Reader, roomOn } from 'kubefault/sdk';
import {
  ClusterModel,
  keptVolumes,
  mustLeave,
  type NewPod,
  type NodeInfo,
  type PodInfo,
  Scheduler,
} from 'kubefault/sdk/rehearsal';

type Evidence = Pick<
  Reader<typeof Node | typeof Pod | typeof PersistentVolumeClaim | typeof PersistentVolume>,
  'get' | 'list'
>;

/** The outcome if these Nodes are lost at the same time. */
interface Loss {
  readonly nodes: readonly string[];
  /** The number of Pods that need another Node. */
  readonly pods: number;
  /** Pods that could run on another Node, but no such Node has room. */
  readonly homeless: readonly Pod[];
  /** Pods that may not run on any other Node, even if that Node has room. */
  readonly pinned: readonly Pod[];
}

interface Leaving {
  readonly info: PodInfo;
  readonly wanted: NewPod;
  /** The largest request, as a share of what all Nodes together have of that resource. */
  readonly share: number;
}

/** A Pod with this many feasible Nodes need not be placed before other Pods. */
const enoughChoices = 3;

/**
 * Simulates the loss of each Node, and finds another Node for its Pods. Pods with the fewest feasible Nodes come first,
 * then the largest Pods. Each Pod gets the first feasible Node, so a better placement may exist. Nodes that are not Ready
 * are lost too, because their Pods also need a Node. Virtual Nodes are never lost, because each Pod brings a new one.
 */
export function lossesOf(
  { get, list }: Evidence,
  { lostNodes, ignoreBelowPriority }: { readonly lostNodes: number; readonly ignoreBelowPriority: number },
): readonly Loss[] {
  const pods = list(Pod).filter(pod => !isFinished(pod) && (pod.spec?.priority ?? 0) >= ignoreBelowPriority);
  const model = new ClusterModel(list(Node), pods);
  const scheduler = new Scheduler(model, { volumesOf: pod => keptVolumes(pod, { get }) });
  const totals = model.resources.map((_, i) => model.nodes.reduce((sum, node) => sum + (node.allocatable[i] ?? 0), 0));
  const shareOf = ({ requests }: PodInfo): number =>
    requests.reduce((most, [column, amount]) => Math.max(most, amount / (totals[column] || amount)), 0);
  const leaving = ({ pods }: NodeInfo): readonly Leaving[] =>
    [...pods].filter(mustLeave).map(info => ({ info, wanted: scheduler.prepare(info), share: shareOf(info) }));

  const nodes = model.nodes.filter(({ node }) => !isVirtualNode(node));
  const weightOf = (node: NodeInfo): number => leaving(node).reduce((total, { share }) => total + share, 0);
  const weights = new Map(lostNodes > 1 ? nodes.map(node => [node, weightOf(node)]) : []);
  const heaviest = [...weights].toSorted(([, a], [, b]) => b - a).map(([node]) => node);
  return nodes.map(node => {
    const lost = [node, ...heaviest.filter(other => other !== node).slice(0, lostNodes - 1)];
    return model.attempt(() => lose(lost, lost.flatMap(leaving), scheduler));
  });
}

function lose(lost: readonly NodeInfo[], pods: readonly Leaving[], scheduler: Scheduler): Loss {
  const { model } = scheduler;
  for (const node of lost) model.set(node, 'change', 'lost');
  for (const { info } of pods) model.remove(info);
  const ordered = pods
    .map(pod => ({ pod, choices: scheduler.feasibleNodes(pod.wanted, enoughChoices).length }))
    .toSorted((a, b) => a.choices - b.choices || b.pod.share - a.pod.share);
  const [homeless, pinned]: [Pod[], Pod[]] = [[], []];
  for (const { pod } of ordered) {
    const [node] = scheduler.feasibleNodes(pod.wanted, 1);
    if (node) model.bind(pod.info, node, pod.wanted.requests);
    else ({ homeless, pinned, apart: [] as Pod[] })[plightOf(pod.wanted, scheduler)].push(pod.info.pod);
  }
  return { nodes: lost.map(({ name }) => name), pods: pods.length, homeless, pinned };
}

/** `apart`: only rules about other Pods keep the Pod away, such as one replica on each Node. That is no lack of room. */
function plightOf(wanted: NewPod, scheduler: Scheduler): 'homeless' | 'pinned' | 'apart' {
  const obstacleOf = scheduler.obstaclesFor(wanted);
  const rules = new Set<string | undefined>();
  for (const node of scheduler.model.nodes) {
    if (node.change) continue;
    rules.add(obstacleOf(node)?.rule);
    if (rules.has('room')) return 'homeless';
  }
  if (['affinity', 'anti-affinity', 'spread', 'host-port'].some(rule => rules.has(rule))) return 'apart';
  return rules.has('taint') || rules.has('closed') ? 'homeless' : 'pinned';
}

/** The ten fullest Nodes, as lines of evidence: `worker-1: cpu 75%, memory 20%, pods 10% requested`. */
export const useOfNodes = (nodes: readonly Node[], pods: readonly Pod[]): readonly string[] =>
  [...roomOn(nodes, pods)]
    .map(([name, { allocatable, free }]) => {
      const uses = ['cpu', 'memory', 'pods'].map(resource => {
        const all = Number(allocatable.get(resource) ?? 0n);
        return { resource, percent: all > 0 ? Math.round(100 * (1 - Number(free.get(resource) ?? 0n) / all)) : 0 };
      });
      const text = uses.map(({ resource, percent }) => `${resource} ${percent}%`).join(', ');
      return { line: `${name}: ${text} requested`, fullest: Math.max(...uses.map(({ percent }) => percent)) };
    })
    .toSorted((a, b) => b.fullest - a.fullest)
    .slice(0, 10)
    .map(({ line }) => line);
