import { matches } from '../resources/matches.ts';
import { ownerOf } from '../resources/owner-of.ts';
import { Pod } from '../resources/pod.ts';
import type { PodDisruptionBudget } from '../resources/pod-disruption-budget.ts';
import type { LabelSelector, Ref } from '../resources/resource.ts';
import { formatRef } from '../resources/to-ref.ts';
import { Deployment, ReplicaSet, StatefulSet } from '../resources/workloads.ts';
import { plural } from '../text/plural.ts';
import type { Repair } from './commands.ts';
import { isLive } from './pods.ts';
import type { Reader } from './reader.ts';
import { mergePatch } from './repairs.ts';

/**
 * The resources that `podsUnder` and `allowanceOf` read. A check that calls these functions lists the resources under
 * `reads`.
 */
export const budgeted = [Pod, Deployment, ReplicaSet, StatefulSet] as const;

/** One of these resources. */
type Budgeted = (typeof budgeted)[number];

/**
 * The live Pods that a budget covers. A budget without a selector covers no Pod. An empty selector covers every Pod of
 * the namespace.
 * https://kubernetes.io/docs/tasks/run-application/configure-pdb/#arbitrary-controllers-and-selectors
 */
export function podsUnder(
  { metadata, spec }: PodDisruptionBudget,
  { list }: Pick<Reader<Budgeted>, 'list'>,
): readonly Pod[] {
  if (!spec?.selector) return [];
  return list(Pod, { namespace: metadata.namespace ?? '', labels: spec.selector as LabelSelector }).filter(isLive);
}

/** Does a budget cover this Pod? The Pod must be in the namespace of the budget, and need not be live. */
export const covers = ({ spec }: PodDisruptionBudget, { metadata }: Pod): boolean =>
  spec?.selector !== undefined && matches(spec.selector as LabelSelector, metadata.labels);

/** What a budget allows once all desired Pods are healthy. */
export interface Allowance {
  /** How many Pods the controllers want. */
  readonly wanted: number;
  /** How many of the Pods can then be evicted at the same time. */
  readonly evictions: number;
  /** The calculation in words: `minAvailable 50% is 1 of 1 desired Pod`. */
  readonly limit: string;
}

/**
 * Calculates how many evictions a budget allows while all its Pods are healthy. The rules are those of the disruption
 * controller:
 * - A percentage is rounded up. It is a share of the Pods that the controllers want.
 * - A budget without a limit allows no eviction.
 * - Pods without a controller count only if `minAvailable` is a whole number.
 * https://kubernetes.io/docs/tasks/run-application/configure-pdb/#rounding-logic-when-specifying-percentages
 */
export function allowanceOf(
  budget: PodDisruptionBudget,
  pods: readonly Pod[],
  { get }: Pick<Reader<Budgeted>, 'get'>,
): Allowance {
  const { minAvailable, maxUnavailable } = budget.spec ?? {};
  const countsAllPods = maxUnavailable === undefined && typeof minAvailable === 'number';
  const counted = countsAllPods ? pods : pods.filter(ownerOf);
  let wanted = wantedPods(budget, counted, { get });
  // A Pod without a controller may have lost its controller. The budget still expects the Pods of this controller.
  if (counted.length < pods.length) wanted = Math.max(wanted, budget.status?.expectedPods ?? 0);

  const name = maxUnavailable === undefined ? 'minAvailable' : 'maxUnavailable';
  const value = maxUnavailable ?? minAvailable;
  const valueInPods = value === undefined ? undefined : numberOfPods(value, wanted);
  if (valueInPods === undefined)
    return { wanted, evictions: 0, limit: 'neither minAvailable nor maxUnavailable is set' };
  if (wanted === 0)
    return {
      wanted,
      evictions: 0,
      limit: `${name} ${value} counts only Pods with a controller, and ${counted.length > 0 ? 'their workloads are scaled to 0' : 'no Pod has a controller'}`,
    };
  const evictions = name === 'maxUnavailable' ? Math.min(valueInPods, wanted) : wanted - valueInPods;
  const converted = typeof value === 'number' ? '' : ` is ${valueInPods}`;
  return {
    wanted,
    evictions: Math.max(0, evictions),
    limit: `${name} ${value}${converted} of ${plural(wanted, 'desired Pod')}`,
  };
}

/**
 * How many Pods the controllers of these Pods want. A Pod without a controller counts as one. If a controller does not
 * say how many Pods it wants, the status of the budget does.
 */
function wantedPods(budget: PodDisruptionBudget, pods: readonly Pod[], { get }: Pick<Reader<Budgeted>, 'get'>): number {
  const replicasByController = new Map<string, number>();
  let otherPods = 0;
  let isEveryNumberKnown = true;
  for (const pod of pods) {
    const controller = scalerOf(pod, { get });
    if (controller?.replicas !== undefined) {
      replicasByController.set(formatRef(controller.ref), controller.replicas);
      continue;
    }
    otherPods++;
    if (controller) isEveryNumberKnown = false;
  }
  let wanted = otherPods;
  for (const replicas of replicasByController.values()) wanted += replicas;
  return isEveryNumberKnown ? wanted : Math.max(wanted, budget.status?.expectedPods ?? 0);
}

/**
 * The controller that decides how many Pods like this exist: the Deployment, not its ReplicaSet. Undefined: the Pod has
 * no controller. `replicas` is undefined for a controller that does not say how many Pods it wants, such as a Job.
 */
function scalerOf(
  pod: Pod,
  { get }: Pick<Reader<Budgeted>, 'get'>,
): { readonly ref: Ref; readonly replicas: number | undefined } | undefined {
  const owner = ownerOf(pod);
  if (owner?.kind === 'StatefulSet') return { ref: owner, replicas: replicasOf(get(StatefulSet, owner)) };
  if (owner?.kind !== 'ReplicaSet') return owner && { ref: owner, replicas: undefined };
  const replicaSet = get(ReplicaSet, owner);
  const deployment = replicaSet && ownerOf(replicaSet);
  if (deployment?.kind !== 'Deployment') return { ref: owner, replicas: replicasOf(replicaSet) };
  return { ref: deployment, replicas: replicasOf(get(Deployment, deployment)) };
}

/** How many Pods a controller wants. Undefined: the controller does not exist. If the number is not set, it is 1. */
const replicasOf = (controller: Deployment | ReplicaSet | StatefulSet | undefined): number | undefined =>
  controller && (controller.spec?.replicas ?? 1);

/**
 * Converts a limit to a number of Pods. A percentage is a share of `total`, rounded up. Undefined: the limit is neither
 * a number nor a percentage.
 */
function numberOfPods(value: number | string, total: number): number | undefined {
  if (typeof value === 'number') return value;
  const [, percent] = /^(\d+)%$/.exec(value) ?? [];
  return percent === undefined ? undefined : Math.ceil((Number(percent) * total) / 100);
}

/** A line of evidence: `status: 2 of 3 expected Pods healthy, 2 desired; 0 evictions allowed`. */
export function formatBudget({ status }: PodDisruptionBudget): string {
  if (!status) return 'no status';
  const { expectedPods = 0, currentHealthy = 0, desiredHealthy = 0, disruptionsAllowed = 0 } = status;
  const healthy = `${currentHealthy} of ${plural(expectedPods, 'expected Pod')} healthy`;
  return `status: ${healthy}, ${desiredHealthy} desired; ${plural(disruptionsAllowed, 'eviction')} allowed`;
}

/** Lets a budget that allows no eviction allow one. `pods` are its live Pods. */
export function relaxBudget(budget: PodDisruptionBudget, pods: readonly Pod[]): Repair {
  if (ownerOf(budget))
    return {
      advice: `Add a replica, or relax the budget in the object that owns ${budget.metadata.name}. Its operator undoes a patch.`,
    };
  // `maxUnavailable` counts only Pods whose controller has replicas.
  const spec = pods.every(pod => !['Job', 'DaemonSet', undefined].includes(ownerOf(pod)?.kind))
    ? { minAvailable: null, maxUnavailable: 1 }
    : { minAvailable: pods.length - 1, maxUnavailable: null };
  const warning =
    pods.length > 1
      ? 'A drain can then evict one Pod at a time.'
      : 'A drain can then evict the only Pod, which causes an outage.';
  return { fix: mergePatch(budget, { spec }), warning };
}
