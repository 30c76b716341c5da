import { Node, type PersistentVolume, type PersistentVolumeClaim, Pod } from 'kubefault/resources';
import {
  type Amounts,
  allowsNode,
  fits,
  groupBy,
  isBeingDeleted,
  isFinished,
  isLive,
  isReady,
  isVirtualNode,
  listedAmounts,
  matchesNodeSelector,
  minus,
  ownerOf,
  perPart,
  pinnedVolumes,
  podRequests,
  type Reader,
  type Room,
  roomOn,
  sum,
  untolerated,
} from 'kubefault/sdk';

/** Does the Pod need another Node if its Node is lost? Pods of a DaemonSet and static Pods do not. */
function mustMove(pod: Pod): boolean {
  const isMirror = pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;
  return isLive(pod) && !isMirror && !['DaemonSet', 'Node'].includes(ownerOf(pod)?.kind ?? '');
}

/** Properties that all Pods with the same requests and placement rules share. */
interface Shape {
  readonly requests: Amounts;
  /** The largest request, as a share of what all Nodes together have of that resource. */
  readonly share: number;
  /** Do the node selector, the affinity and the volumes of such a Pod allow the Node? */
  readonly allows: (node: Node) => boolean;
  /** Nodes that accept such a Pod and have room for one. The search stops when there are enough Nodes. */
  readonly open: readonly string[];
}

const textOf = perPart((part: object) => JSON.stringify(part));

/** Finds the shape of a Pod. Pods of one controller share a shape. Each shape lists at most `needed` open Nodes. */
function shapesOf(
  nodes: readonly Node[],
  room: ReadonlyMap<string, Room>,
  needed: number,
  reader: Pick<Reader<typeof PersistentVolumeClaim | typeof PersistentVolume>, 'get'>,
): (pod: Pod) => Shape {
  const all = sum([...room.values()].map(({ allocatable }) => allocatable));
  const readyNodes = nodes.filter(node => isReady(node) && !isBeingDeleted(node));
  const known = new Map<string, Shape>();

  return pod => {
    const { nodeSelector, affinity, tolerations } = pod.spec ?? {};
    const own = room.get(pod.spec?.nodeName ?? '')?.allocatable;
    const requests = own ? listedAmounts(podRequests(pod), own) : podRequests(pod);
    const terms = pinnedVolumes(pod, reader).map(({ affinity }) => affinity);
    const parts = [nodeSelector, affinity?.nodeAffinity, tolerations, ...terms];
    const key = [...parts.map(part => part && textOf(part)), ...requests].join('\n');
    const before = known.get(key);
    if (before) return before;
    const allows = (node: Node): boolean =>
      allowsNode(pod, node) && terms.every(term => matchesNodeSelector(term, node));
    const open: string[] = [];
    for (const node of readyNodes) {
      if (open.length >= needed) break;
      const hasRoom = fits(requests, room.get(node.metadata.name)?.free ?? new Map());
      if (hasRoom && allows(node) && untolerated(pod, node).length === 0) open.push(node.metadata.name);
    }
    const shares = [...requests].map(([name, amount]) => Number(amount) / Number(all.get(name) || amount || 1n));
    const shape = { requests, share: Math.max(0, ...shares), allows, open };
    known.set(key, shape);
    return shape;
  };
}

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
  /** The total requests of the homeless Pods. */
  readonly asked: Amounts;
  /** Pods that may not run on any other Node, even if that Node has room. */
  readonly pinned: readonly Pod[];
}

/**
 * Simulates the loss of each Node, and finds another Node for its Pods. Pods with the fewest possible Nodes come
 * first, then the largest Pods. Each Pod gets the first Node that has room, so a better placement may exist. Nodes that
 * are not Ready are lost too, because their Pods also need a Node. Virtual Nodes are never lost, because each Pod
 * brings a new virtual Node.
 *
 * The work grows with the number of Pods, not with Pods times Nodes, because each shape lists few open Nodes.
 */
export function lossesOf(
  { get, list }: Evidence,
  { lostNodes, ignoreBelowPriority }: { readonly lostNodes: number; readonly ignoreBelowPriority: number },
): readonly Loss[] {
  const nodes = list(Node);
  const pods = list(Pod).filter(pod => !isFinished(pod) && (pod.spec?.priority ?? 0) >= ignoreBelowPriority);
  const room = roomOn(nodes, pods);
  const podsByNode = groupBy(
    pods.filter(pod => pod.spec?.nodeName && mustMove(pod)),
    pod => pod.spec?.nodeName,
  );
  const mostMoved = Math.max(0, ...[...podsByNode.values()].map(({ length }) => length)) * lostNodes;
  const shapeOf = shapesOf(nodes, room, mostMoved + lostNodes, { get });
  const moving = new Map([...podsByNode].map(([node, all]) => [node, all.map(pod => ({ pod, shape: shapeOf(pod) }))]));

  const lose = (lost: readonly string[]): Loss => {
    const evicted = lost
      .flatMap(name => moving.get(name) ?? [])
      .toSorted((a, b) => a.shape.open.length - b.shape.open.length || b.shape.share - a.shape.share);
    const left = new Map<string, Amounts>();
    const leftOn = (name: string): Amounts => left.get(name) ?? room.get(name)?.free ?? new Map();
    const homeless: (typeof evicted)[number][] = [];
    const pinned: Pod[] = [];
    for (const { pod, shape } of evicted) {
      const place = shape.open.find(name => !lost.includes(name) && fits(shape.requests, leftOn(name)));
      if (place !== undefined) left.set(place, minus(leftOn(place), shape.requests));
      else if (nodes.some(node => !lost.includes(node.metadata.name) && shape.allows(node)))
        homeless.push({ pod, shape });
      else pinned.push(pod);
    }
    const asked = sum(homeless.map(({ shape }) => shape.requests));
    return { nodes: lost, pods: evicted.length, homeless: homeless.map(({ pod }) => pod), asked, pinned };
  };

  const names = nodes.filter(node => !isVirtualNode(node)).map(({ metadata }) => metadata.name);
  const weights = new Map(
    names.map(name => [name, (moving.get(name) ?? []).reduce((total, { shape }) => total + shape.share, 0)]),
  );
  const heaviest = names.toSorted((a, b) => (weights.get(b) ?? 0) - (weights.get(a) ?? 0)).slice(0, lostNodes);
  return names.map(name => lose([name, ...heaviest.filter(other => other !== name).slice(0, lostNodes - 1)]));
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
