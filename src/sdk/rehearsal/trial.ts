import { groupBy } from '../../group-by.ts';
import { ownerOf } from '../../resources/owner-of.ts';
import { plural } from '../../text/plural.ts';
import { isControlPlaneNode } from '../nodes.ts';
import { isLive, isReady, staysOnNode } from '../pods.ts';
import { allowsDisruption, mayEvict } from './budgets.ts';
import type { NodeInfo, PodInfo } from './model.ts';
import { repairOfUnschedulable } from './placement-repair.ts';
import { QuotaUsage } from './quotas.ts';
import { jobFailureOf, ordinalOf, statefulSetOf } from './replacement.ts';
import type { NewPod } from './scheduler.ts';
import { bestNode, zoneOf } from './scores.ts';
import type { Setback } from './setback.ts';
import type { Stage } from './stage.ts';
import { webhookRefusal } from './webhooks.ts';

/** One of the ways in which the same change can go. */
export interface Course {
  /** Sorts the Pods in the order of their deletion. */
  readonly order: (pods: readonly PodInfo[]) => readonly PodInfo[];
  /** True: each replacement is Ready before the next Pod is deleted. */
  readonly isOneByOne: boolean;
  /** How many feasible Nodes are compared. */
  readonly sample: number;
  readonly random: () => number;
}

/** What became of a Pod that had to leave its Node. */
export interface Fate {
  /** The Node of the replacement. */
  to?: NodeInfo | undefined;
  setback?: Setback | undefined;
  /** The Pod whose replacement has preempted this Pod. */
  preemptedBy?: PodInfo;
  /** Set if the eviction is refused for ever. */
  isHeld?: true;
  /** Set if the replacement finds a Node once the Nodes are uncordoned. */
  isHealedByUncordon?: boolean;
  /** Set if the workload had no Ready Pod after the deletion. */
  wasLastReady?: boolean;
}

/** Cluster Autoscaler adds no Node for Pods below this priority. */
const lowestForAutoscaler = -10;

export const mustLeave = ({ pod }: PodInfo): boolean => isLive(pod) && !staysOnNode(pod);

/** Drains or loses Nodes in the model, and replaces their Pods until nothing changes. Use it within an attempt. */
export class Trial {
  readonly fates = new Map<PodInfo, Fate>();
  /** Did a Pod have few Nodes to choose from? Another course may then end differently. */
  isTight = false;
  readonly #stage: Stage;
  readonly #nodes: readonly NodeInfo[];
  readonly #course: Course;
  readonly #quotas: QuotaUsage;
  /** Pods that are deleted, and whose replacement has no Node. */
  readonly #pending = new Set<PodInfo>();
  readonly #admitted = new Set<PodInfo>();

  constructor(stage: Stage, nodes: readonly NodeInfo[], course: Course) {
    this.#stage = stage;
    this.#nodes = nodes;
    this.#course = course;
    this.#quotas = new QuotaUsage(stage.quotasIn);
    const { model, change } = stage;
    for (const node of nodes) model.set(node, 'change', change.action === 'loss' ? 'lost' : 'cordoned');
    if (change.surge) for (const node of this.#originals()) model.addCopyOf(node);
    const waiting = new Set(course.order(nodes.flatMap(({ pods }) => [...pods].filter(mustLeave))));
    if (change.action === 'loss')
      for (const pod of nodes.flatMap(({ pods }) => [...pods].filter(each => !waiting.has(each)))) model.remove(pod);
    this.#moveAll(waiting);
    for (const pod of waiting) this.#fateOf(pod).isHeld = true;
    for (const pod of this.#pending) this.#fateOf(pod).setback ??= this.#unschedulable(pod);
    if (change.action !== 'loss') this.#tryUncordon();
  }

  /** kubectl repeats a refused eviction, so that a budget lets the next Pod go once a replacement is Ready. */
  #moveAll(waiting: Set<PodInfo>): void {
    const isDrain = this.#stage.change.action !== 'loss';
    for (let hasChanged = true; hasChanged; ) {
      hasChanged = false;
      for (const pod of waiting) {
        // A Pod that was preempted in the meantime has left already.
        if (isDrain && !this.fates.has(pod) && !mayEvict(pod, this.#stage.budgetsOf(pod))) continue;
        waiting.delete(pod);
        if (!this.fates.has(pod)) this.#delete(pod);
        if (this.#course.isOneByOne) this.#replace([pod]);
        hasChanged = true;
      }
      while (this.#replace(this.#pending)) hasChanged = true;
    }
  }

  #fateOf(pod: PodInfo): Fate {
    const fate = this.fates.get(pod) ?? {};
    this.fates.set(pod, fate);
    return fate;
  }

  #delete(pod: PodInfo): Fate {
    const { model } = this.#stage;
    const [fate, wasReady] = [this.#fateOf(pod), pod.isReady];
    this.#quotas.charge(this.#admitted.delete(pod) ? this.#stage.prospectOf(pod).wanted.pod : pod.pod, -1n);
    model.remove(pod);
    fate.to = undefined;
    fate.wasLastReady ||= wasReady && !model.siblingsOf(pod).some(sibling => sibling.isReady);
    this.#pending.add(pod);
    return fate;
  }

  /** Creates and schedules replacements, and then makes them Ready. Returns true if a Pod has found a Node. */
  #replace(pods: Iterable<PodInfo>): boolean {
    const placed: PodInfo[] = [];
    for (const pod of pods) if (this.#pending.has(pod) && this.#create(pod) && this.#schedule(pod)) placed.push(pod);
    for (const pod of placed.filter(each => !this.#pending.has(each)))
      this.#stage.model.set(pod, 'isReady', isReady(pod.pod) && !this.#fateOf(pod).setback);
    return placed.length > 0;
  }

  /** Returns true if the replacement exists. */
  #create(pod: PodInfo): boolean {
    if (this.#admitted.has(pod)) return true;
    const { refusal, wanted, webhooks } = this.#stage.prospectOf(pod);
    const setback =
      this.#jobFailure(pod) ??
      this.#earlierOrdinal(pod) ??
      refusal ??
      webhooks.map(webhookRefusal).find(Boolean) ??
      this.#quotas.refusalOf(wanted.pod);
    this.#fateOf(pod).setback = setback;
    if (setback) return false;
    this.#quotas.charge(wanted.pod, 1n);
    this.#admitted.add(pod);
    return true;
  }

  #jobFailure(pod: PodInfo): Setback | undefined {
    const owner = ownerOf(pod.pod);
    if (owner?.kind !== 'Job') return undefined;
    const siblings = this.#stage.model.siblingsOf(pod);
    const deleted = siblings.filter(other => this.fates.has(other) && ownerOf(other.pod)?.name === owner.name);
    return jobFailureOf(pod.pod, deleted.length, this.#stage.reader);
  }

  /** With OrderedReady, a StatefulSet creates a Pod only if all Pods with a lower ordinal are Ready. */
  #earlierOrdinal(pod: PodInfo): Setback | undefined {
    const set = statefulSetOf(pod.pod, this.#stage.reader);
    if (!set || set.spec?.podManagementPolicy === 'Parallel') return undefined;
    const ready = this.#stage.model.siblingsOf(pod).filter(sibling => sibling.isReady);
    const ordinals = new Set(ready.map(sibling => ordinalOf(sibling.pod)));
    for (let ordinal = set.spec?.ordinals?.start ?? 0; ordinal < ordinalOf(pod.pod); ordinal++) {
      if (ordinals.has(ordinal)) continue;
      const cause = { kind: 'Pod', namespace: set.metadata.namespace, name: `${set.metadata.name}-${ordinal}` };
      const repair = { advice: `Make Pod ${cause.name} Ready first.` };
      return { reason: `is not created until Pod ${cause.name} is Ready`, cause, repair, isWaiting: true };
    }
    return undefined;
  }

  /** Returns true if the Pod is no longer pending. */
  #schedule(pod: PodInfo): boolean {
    const stage = this.#stage;
    const { wanted, nodeName, startFailure, unknown } = stage.prospectOf(pod);
    const named = nodeName ? stage.model.nodes.find(({ name }) => name === nodeName) : undefined;
    if (nodeName && (!named || named.change === 'lost')) return false;
    const node = named ?? (unknown ? undefined : (this.#choose(pod, wanted) ?? this.#makeRoom(pod, wanted)));
    if (!node && !unknown) return false;
    this.#pending.delete(pod);
    if (node) stage.model.bind(pod, node, wanted.requests);
    stage.model.set(pod, 'priority', wanted.pod.spec?.priority ?? 0);
    const driver = node && stage.driverMissingOn(node, pod, wanted.volumes);
    const fate = this.#fateOf(pod);
    fate.to = node;
    fate.setback = startFailure ?? (driver === undefined ? undefined : lacksDriver(driver, node?.name ?? ''));
    return true;
  }

  #choose(pod: PodInfo, wanted: NewPod): NodeInfo | undefined {
    const { sample, random } = this.#course;
    const stage = this.#stage;
    const feasible = stage.scheduler.feasibleNodes(wanted, sample);
    const mayLackDriver =
      wanted.volumes.length > 0 && feasible.some(node => stage.driverMissingOn(node, pod, wanted.volumes));
    this.isTight ||= feasible.length < sample || mayLackDriver;
    return bestNode(feasible, wanted, stage.model.siblingsOf(pod), random);
  }

  /** The scheduler preempts at once. An autoscaler adds a Node only for a Pod that stays unschedulable. */
  #makeRoom(pod: PodInfo, wanted: NewPod): NodeInfo | undefined {
    const { autoscaler, budgetsOf, model, scheduler } = this.#stage;
    const preemption = scheduler.preemptionFor(wanted, other => !budgetsOf(other).every(allowsDisruption));
    for (const victim of preemption?.victims ?? []) this.#delete(victim).preemptedBy = pod;
    if (preemption) return preemption.node;
    const isRunning = autoscaler?.length === 0 || autoscaler?.some(each => each.isReady);
    if (!isRunning || (wanted.pod.spec?.priority ?? 0) < lowestForAutoscaler) return undefined;
    const suits = (node: NodeInfo): boolean =>
      model.attempt(() => {
        const copy = model.addCopyOf(node);
        return !scheduler.obstaclesFor(wanted)(copy);
      });
    const original = [pod.home, ...this.#originals()].find(node => this.#canCopy(node) && suits(node));
    return original && model.addCopyOf(original);
  }

  /** The Nodes of which copies are added. If a whole zone is lost, the other zones grow. */
  #originals(): readonly NodeInfo[] {
    const own = this.#nodes.filter(node => this.#canCopy(node));
    if (own.length > 0 || this.#stage.change.action !== 'loss') return own;
    const others = this.#stage.model.nodes.filter(node => !node.copyOf && this.#canCopy(node));
    const [...zones] = groupBy(others, zoneOf).values();
    return zones.flatMap(nodes => nodes.slice(0, Math.ceil(this.#nodes.length / zones.length)));
  }

  #canCopy(node: NodeInfo): boolean {
    const { change, model } = this.#stage;
    const zone = zoneOf(node);
    // A zone with one Node is not lost just because its Node is.
    const isZoneLost =
      node.change === 'lost' &&
      zone !== undefined &&
      (this.#nodes.length > 1 || /zone/.test(JSON.stringify(change.selector ?? {}))) &&
      model.nodes.every(other => other.change === 'lost' || zoneOf(other) !== zone);
    return !isZoneLost && (change.surge === true || !isControlPlaneNode(node.node));
  }

  #unschedulable(pod: PodInfo): Setback {
    const { model, scheduler } = this.#stage;
    const { wanted, nodeName } = this.#stage.prospectOf(pod);
    if (nodeName) {
      const repair = { advice: 'Remove nodeName from the Pod template.' };
      return { reason: `names Node ${nodeName} in nodeName`, repair };
    }
    const obstacleOf = scheduler.obstaclesFor(wanted);
    const obstacles = model.nodes.flatMap(node => obstacleOf(node) ?? []);
    const counts = [...groupBy(obstacles, ({ text }) => text)].map(
      ([text, all]) => `${plural(all.length, 'Node')}: ${text}`,
    );
    return {
      reason: `is unschedulable (${counts.slice(0, 6).join('; ')})`,
      repair: repairOfUnschedulable(pod, wanted, obstacles, scheduler),
      isUnschedulable: true,
    };
  }

  #tryUncordon(): void {
    const { model, scheduler } = this.#stage;
    for (const node of this.#nodes) model.set(node, 'change', undefined);
    for (const pod of this.#pending) {
      const fate = this.#fateOf(pod);
      if (!fate.setback?.isUnschedulable) continue;
      const { wanted, startFailure } = this.#stage.prospectOf(pod);
      const [node] = scheduler.feasibleNodes(wanted, 1);
      if (node) model.bind(pod, node, wanted.requests);
      fate.isHealedByUncordon = node !== undefined && !startFailure;
    }
  }
}

const lacksDriver = (driver: string, node: string): Setback => ({
  reason: `cannot start on Node ${node}, which lacks the CSI driver ${driver}`,
  cause: { kind: 'CSINode', name: node },
  repair: { advice: `Run the driver ${driver} on all Nodes, or keep the Pod away from Nodes without the driver.` },
});
