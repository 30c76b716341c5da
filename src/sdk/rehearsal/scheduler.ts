import type { CSINode, Labels, PersistentVolume, Pod } from '../../resources/index.ts';
import { isStaticPod } from '../pods.ts';
import { type ClusterModel, lackingColumn, type NodeInfo, type PodInfo, type Requests } from './model.ts';
import {
  attachLimitFilter,
  type Filter,
  hostPortFilters,
  jsonOf,
  type Obstacle,
  obstacleOn,
  reachOf,
  toleratesCordon,
} from './node-rules.ts';
import { Topology } from './topology.ts';

/** What the scheduler looks up beside Nodes and Pods. */
export interface SchedulerLookups {
  /** The volumes that a replacement of the Pod uses too. */
  readonly volumesOf: (pod: Pod) => readonly PersistentVolume[];
  readonly csiNodeOf?: (node: NodeInfo) => CSINode | undefined;
  readonly labelsOfNamespace?: (name: string) => Labels | undefined;
}

/** A Pod that needs a Node. */
export interface NewPod {
  readonly pod: Pod;
  readonly requests: Requests;
  readonly volumes: readonly PersistentVolume[];
  readonly shape: Shape;
  /** True if other Pods matter only by the room that they take. */
  readonly isPlain: boolean;
}

/** What Pods with the same requests and the same rules for Nodes share. */
interface Shape {
  /** The Nodes that suited such a Pod and had room before any change. The list grows as far as it is read. */
  readonly open: NodeInfo[];
  searched: number;
  readonly toleratesCordon: boolean;
}

/** A Node, and the Pods that have to leave it first. */
interface Preemption {
  readonly node: NodeInfo;
  readonly victims: readonly PodInfo[];
}

const closed = {
  cordoned: { rule: 'closed', text: 'drained' },
  lost: { rule: 'closed', text: 'lost' },
} as const satisfies Record<string, Obstacle>;

/** How many Nodes are compared for a preemption. */
const preemptionSample = 10;

/**
 * The filters and the preemption of kube-scheduler.
 * https://kubernetes.io/docs/reference/scheduling/config/#scheduling-plugins
 */
export class Scheduler {
  readonly model: ClusterModel;
  readonly #lookups: SchedulerLookups;
  readonly #topology: Topology;
  readonly #shapes = new Map<Requests, Map<string, Shape>>();
  readonly #numbers = new Map<string, number>();
  readonly #lowestPriority: number;

  constructor(model: ClusterModel, lookups: SchedulerLookups) {
    this.model = model;
    this.#lookups = lookups;
    const byName = (name: string): Labels => ({ 'kubernetes.io/metadata.name': name });
    this.#topology = new Topology(model, name => lookups.labelsOfNamespace?.(name) ?? byName(name));
    this.#lowestPriority = model.pods.reduce((lowest, pod) => Math.min(lowest, pod.priority), Infinity);
  }

  /** Prepares a Pod that replaces `old`. */
  prepare(old: PodInfo, pod: Pod = old.pod): NewPod {
    const requests = pod === old.pod ? old.requests : this.model.requestsOf(pod, old.home.node);
    const volumes = this.#lookups.volumesOf(pod);
    const { nodeSelector, affinity, tolerations } = pod.spec ?? {};
    const parts = [nodeSelector, affinity?.nodeAffinity, tolerations].map(part => part && this.#numberOf(jsonOf(part)));
    const key = `${parts} ${volumes.map(reachOf)}`;
    const shapes = this.#shapes.get(requests) ?? new Map<string, Shape>();
    const shape = shapes.get(key) ?? { open: [], searched: 0, toleratesCordon: toleratesCordon(pod) };
    this.#shapes.set(requests, shapes.set(key, shape));
    const isPlain = volumes.length === 0 && !this.#topology.concerns(pod) && hostPortFilters(pod).length === 0;
    return { pod, requests, volumes, shape, isPlain };
  }

  /** A short name for a long text. */
  #numberOf(text: string): number {
    const number = this.#numbers.get(text) ?? this.#numbers.size;
    this.#numbers.set(text, number);
    return number;
  }

  /** At most `most` Nodes that pass all filters now. The work does not grow with Nodes that were full from the start. */
  feasibleNodes(wanted: NewPod, most: number): readonly NodeInfo[] {
    const { withNewRoom } = this.model;
    const filters = this.#filtersFor(wanted);
    const found: NodeInfo[] = [];
    for (const node of withNewRoom)
      if (found.length < most && passes(wanted, node, filters) && !obstacleOn(node.node, wanted.pod, wanted.volumes))
        found.push(node);
    for (let i = 0; found.length < most; i++) {
      const node = wanted.shape.open[i] ?? this.#nextOpen(wanted);
      if (!node) break;
      if (passes(wanted, node, filters) && !withNewRoom.has(node)) found.push(node);
    }
    return found;
  }

  #nextOpen({ pod, requests, shape, volumes }: NewPod): NodeInfo | undefined {
    const { nodes } = this.model;
    for (let node = nodes[shape.searched]; node && !node.copyOf; node = nodes[shape.searched]) {
      shape.searched++;
      if (lackingColumn(requests, node.freeAtFirst) !== undefined || obstacleOn(node.node, pod, volumes)) continue;
      shape.open.push(node);
      return node;
    }
    return undefined;
  }

  /** Returns a function that says why a Node does not take the Pod now. Room is tested last. */
  obstaclesFor(wanted: NewPod): Filter {
    const filters = this.#filtersFor(wanted);
    return node => {
      let obstacle = closedFor(wanted, node) ?? obstacleOn(node.node, wanted.pod, wanted.volumes);
      for (const filter of filters) obstacle ??= filter(node);
      const column = obstacle ? undefined : lackingColumn(wanted.requests, node.free);
      return column === undefined ? obstacle : { rule: 'room', text: `insufficient ${this.model.resources[column]}` };
    };
  }

  #filtersFor({ pod, volumes, isPlain }: NewPod): readonly Filter[] {
    if (isPlain) return [];
    const { csiNodeOf, volumesOf } = this.#lookups;
    const ofVolumes = csiNodeOf && volumes.length > 0 ? [attachLimitFilter(volumes, volumesOf, csiNodeOf)] : [];
    return [...this.#topology.filtersFor(pod), ...hostPortFilters(pod), ...ofVolumes];
  }

  /**
   * Finds a Node on which the Pod fits without Pods of lower priority. The scheduler prefers victims that no budget
   * protects, then victims of low priority, then few victims.
   * https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/#preemption
   */
  preemptionFor(wanted: NewPod, isProtected: (pod: PodInfo) => boolean): Preemption | undefined {
    const { priority = 0, preemptionPolicy } = wanted.pod.spec ?? {};
    if (priority <= this.#lowestPriority || preemptionPolicy === 'Never') return undefined;
    const found: Preemption[] = [];
    for (const node of this.model.nodes) {
      if (found.length === preemptionSample) break;
      const lower = [...node.pods].filter(other => other.priority < priority && !isStaticPod(other.pod));
      if (lower.length === 0 || closedFor(wanted, node)) continue;
      const started = ({ pod }: PodInfo): number => Date.parse(pod.status?.startTime ?? '') || 0;
      const mostImportantFirst = lower.toSorted(
        (a, b) => Number(isProtected(b)) - Number(isProtected(a)) || b.priority - a.priority || started(a) - started(b),
      );
      const victims = this.model.attempt(() => this.#victimsAmong(mostImportantFirst, wanted, node));
      if (victims) found.push({ node, victims });
    }
    const highest = ({ victims }: Preemption): number => Math.max(...victims.map(victim => victim.priority));
    const violations = ({ victims }: Preemption): number => victims.filter(isProtected).length;
    return found.toSorted(
      (a, b) => violations(a) - violations(b) || highest(a) - highest(b) || a.victims.length - b.victims.length,
    )[0];
  }

  /** Removes all candidates, and puts each back that may stay. Undefined: the Pod does not fit even without them. */
  #victimsAmong(candidates: readonly PodInfo[], wanted: NewPod, node: NodeInfo): readonly PodInfo[] | undefined {
    const fits = (): boolean => !this.obstaclesFor(wanted)(node);
    for (const candidate of candidates) this.model.remove(candidate);
    if (!fits()) return undefined;
    return candidates.filter(candidate => {
      this.model.bind(candidate, node, candidate.requests);
      if (fits()) return false;
      this.model.remove(candidate);
      return true;
    });
  }
}

function passes(wanted: NewPod, node: NodeInfo, filters: readonly Filter[]): boolean {
  if (closedFor(wanted, node) || lackingColumn(wanted.requests, node.free) !== undefined) return false;
  for (const filter of filters) if (filter(node)) return false;
  return true;
}

const closedFor = ({ shape }: NewPod, { change }: NodeInfo): Obstacle | undefined =>
  change && !(change === 'cordoned' && shape.toleratesCordon) ? closed[change] : undefined;
