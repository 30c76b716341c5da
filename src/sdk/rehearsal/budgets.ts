/** https://kubernetes.io/docs/concepts/scheduling-eviction/api-eviction/#how-api-initiated-eviction-works */
import { ownerOf, PodDisruptionBudget } from '../../resources/index.ts';
import { isLiftedByOperator } from '../budgets-of-operators.ts';
import { ifSeen } from '../define-check.ts';
import { allowanceOf, covers } from '../disruption-budgets.ts';
import { condition, isLive } from '../pods.ts';
import type { RehearsalReader } from './change.ts';
import type { ClusterModel, PodInfo } from './model.ts';

/** A PodDisruptionBudget in the model. */
export interface Budget {
  readonly object: PodDisruptionBudget;
  readonly pods: readonly PodInfo[];
  /** How many Pods have to stay Ready. */
  readonly desiredHealthy: number;
  /** Why the disruption controller allows no eviction, however many Pods are Ready. */
  readonly failure: string | undefined;
  /** An operator makes way by itself. */
  readonly isLifted: boolean;
}

/** Returns a function that finds the budgets of a Pod. */
export function budgetFinder(model: ClusterModel, reader: RehearsalReader): (pod: PodInfo) => readonly Budget[] {
  const budgets = new Map<PodDisruptionBudget, Budget>();
  const ofPods = new Map<PodInfo, readonly Budget[]>();
  const budgetOf = (object: PodDisruptionBudget): Budget => {
    const neighbours = model.namespaces.get(object.metadata.namespace) ?? [];
    const known = budgets.get(object) ?? describeBudget(object, neighbours, reader);
    budgets.set(object, known);
    return known;
  };
  return info => {
    const all = (): readonly PodDisruptionBudget[] =>
      ifSeen(() => reader.list(PodDisruptionBudget, { namespace: info.pod.metadata.namespace })) ?? [];
    const found =
      ofPods.get(info) ??
      all()
        .filter(object => covers(object, info.pod))
        .map(budgetOf);
    ofPods.set(info, found);
    return found;
  };
}

function describeBudget(object: PodDisruptionBudget, neighbours: readonly PodInfo[], reader: RehearsalReader): Budget {
  const pods = neighbours.filter(({ pod }) => covers(object, pod) && isLive(pod));
  const objects = pods.map(({ pod }) => pod);
  const { metadata, spec, status } = object;
  const isLifted = !status?.disruptionsAllowed && isLiftedByOperator(object, objects, reader);
  const allowed = condition(object, 'DisruptionAllowed');
  const budget = { object, pods, isLifted };
  if (allowed?.reason === 'SyncFailed')
    return { ...budget, desiredHealthy: 0, failure: allowed.message ?? 'SyncFailed' };
  // The status knows the controllers of custom kinds too.
  const isCurrent =
    status?.desiredHealthy !== undefined && (status.observedGeneration ?? 0) >= (metadata.generation ?? 0);
  const allowance = isCurrent ? undefined : ifSeen(() => allowanceOf(object, objects, reader));
  const { expectedPods = 0, desiredHealthy = 0 } = allowance
    ? { expectedPods: allowance.wanted, desiredHealthy: allowance.wanted - allowance.evictions }
    : (status ?? {});
  const needsScale = spec?.maxUnavailable !== undefined || typeof spec?.minAvailable !== 'number';
  const hasJob = objects.some(pod => ownerOf(pod)?.kind === 'Job');
  const isUncounted = needsScale && ((expectedPods === 0 && (isCurrent || allowance !== undefined)) || hasJob);
  return { ...budget, desiredHealthy, failure: isUncounted ? 'the number of desired Pods is unknown' : undefined };
}

const healthyUnder = ({ pods }: Budget): number => pods.reduce((count, pod) => count + Number(pod.isReady), 0);

export const allowsDisruption = (budget: Budget): boolean =>
  budget.isLifted || (budget.failure === undefined && healthyUnder(budget) > budget.desiredHealthy);

/** Does the API server evict the Pod now? It evicts every Pending Pod, and no other Pod with more than one budget. */
export function mayEvict(pod: PodInfo, [budget, another]: readonly Budget[]): boolean {
  if (!budget || pod.pod.status?.phase === 'Pending') return true;
  if (another) return false;
  const isBudgetMet = budget.desiredHealthy > 0 && healthyUnder(budget) >= budget.desiredHealthy;
  const allowsUnready = budget.object.spec?.unhealthyPodEvictionPolicy === 'AlwaysAllow' || isBudgetMet;
  return (!pod.isReady && allowsUnready) || allowsDisruption(budget);
}
