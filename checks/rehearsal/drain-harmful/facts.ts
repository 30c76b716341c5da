import {
  command,
  condition,
  describe,
  groupBy,
  isBeingDeleted,
  isReady,
  mergePatch,
  nameSome,
  ownerOf,
  plural,
  type Ref,
  type Repair,
  relaxBudget,
  toRef,
} from 'kubefault/sdk';
import {
  type Budget,
  type Effect,
  type Fates,
  isReported,
  mustLeave,
  type NodeInfo,
  type Outcome,
  type PodInfo,
  type Stage,
  shortageOf,
  workloadOfPod,
} from 'kubefault/sdk/rehearsal';

export interface Problem {
  readonly message:
    | 'blocks'
    | 'mayBlock'
    | 'staysShort'
    | 'mayStayShort'
    | 'shortWhileCordoned'
    | 'yields'
    | 'interrupted'
    | 'returns';
  readonly on: Ref;
  readonly reason: string;
  readonly repair: Repair;
  readonly related: readonly Ref[];
  /** The drained Nodes that have the problem. */
  readonly nodes: readonly string[];
  /** True if the problem of a related workload is the cause. */
  readonly isConsequence?: boolean;
}

export const problemsOf = (outcome: Outcome, stage: Stage): readonly Problem[] =>
  [
    ...outcome.nodes.flatMap(neverEnding),
    ...refusedEvictions(outcome, stage),
    ...outcome.effects.flatMap(effect => harmTo(effect, outcome, stage) ?? []),
  ].filter(({ on }) => isReported(stage.change, on));

const nodesOf = (pods: readonly PodInfo[]): readonly string[] => [...new Set(pods.map(({ home }) => home.name))];

/** kubectl waits until each evicted Pod is gone. */
function neverEnding({ node, name, pods }: NodeInfo): readonly Problem[] {
  const blocks = { message: 'blocks', nodes: [name] } as const;
  const leaving = [...pods].filter(mustLeave);
  if (condition(node, 'Ready')?.status === 'Unknown' && leaving.length > 0) {
    const reason = `its kubelet does not answer, so ${plural(leaving.length, 'Pod')} would stay Terminating`;
    const advice = 'Repair the Node first. If its machine is gone, delete the Node instead of draining it.';
    const related = leaving.map(workloadOfPod);
    return [{ ...blocks, on: toRef(node), reason, related, repair: { look: describe(node), advice } }];
  }
  return [...pods]
    .filter(({ pod }) => isBeingDeleted(pod))
    .map(info => ({
      ...blocks,
      on: toRef(info.pod),
      reason: 'the Pod is stuck Terminating, and kubectl waits for its end',
      related: [workloadOfPod(info)],
      repair: { look: describe(info.pod), advice: 'Find the finalizer or the volume that holds the Pod.' },
    }));
}

function refusedEvictions({ courses }: Outcome, stage: Stage): readonly Problem[] {
  const heldByCourse = courses.map(fates => {
    const held = [...fates].flatMap(([pod, { isHeld }]) => (isHeld ? [pod] : []));
    return { fates, byBudget: groupBy(held, pod => stage.budgetsOf(pod)[0] as Budget) };
  });
  return [...new Set(heldByCourse.flatMap(({ byBudget }) => [...byBudget.keys()]))].flatMap(budget => {
    const refusing = heldByCourse.filter(({ byBudget }) => byBudget.has(budget));
    return refusing.slice(0, 1).map(({ fates, byBudget }): Problem => {
      const held = byBudget.get(budget) ?? [];
      const cause = refusalOf(budget, held, fates, stage);
      const isChance = refusing.length < courses.length || cause.isChance;
      const related = [...new Set(held.map(pod => stage.model.siblingsOf(pod)[0] ?? pod))].map(workloadOfPod);
      return {
        ...cause,
        message: isChance ? 'mayBlock' : 'blocks',
        on: toRef(budget.object),
        related,
        nodes: nodesOf(held),
      };
    });
  });
}

/** Why a budget never lets these Pods go. */
function refusalOf(
  { object, pods, desiredHealthy, failure }: Budget,
  held: readonly PodInfo[],
  fates: Fates,
  stage: Stage,
): Pick<Problem, 'reason' | 'repair' | 'isConsequence'> & { readonly isChance?: boolean | undefined } {
  const look = command`kubectl get poddisruptionbudgets -n ${object.metadata.namespace ?? ''}`;
  const [, other] = held.map(stage.budgetsOf).find(budgets => budgets.length > 1) ?? [];
  if (other)
    return {
      reason: `PodDisruptionBudget ${other.object.metadata.name} covers the same Pods, and the API server evicts no Pod with two budgets`,
      repair: { look, advice: 'Keep only one of the budgets, or change their selectors.' },
    };
  if (failure !== undefined)
    return {
      reason: `it allows no eviction, because ${failure}`,
      repair: { look, advice: 'Use minAvailable with a number. Other limits need a controller with replicas.' },
    };
  const needs = `it needs ${plural(desiredHealthy, 'Ready Pod')}`;
  const setback = pods.map(pod => (isReady(pod.pod) ? fates.get(pod)?.setback : undefined)).find(Boolean);
  if (setback) {
    const reason = `${needs}, and the replacement of an evicted Pod never becomes Ready`;
    return { reason, repair: setback.repair, isConsequence: true, isChance: setback.isChance };
  }
  const objects = pods.map(({ pod }) => pod);
  const unready = objects.filter(pod => !isReady(pod));
  const ready = objects.length - unready.length;
  const hasAllPods = unready.length === 0 && ready >= (object.status?.expectedPods ?? 0);
  if (hasAllPods) return { reason: `${needs}, and has only ${ready}`, repair: relaxBudget(object, objects) };
  const lacking = unready.length > 0 ? `not Ready: ${nameSome(unready, 3)}` : 'other Pods have no Node';
  const allowUnready = mergePatch(object, { spec: { unhealthyPodEvictionPolicy: 'AlwaysAllow' } });
  return {
    reason: `${needs}, and has only ${ready} (${lacking})`,
    repair:
      held.some(({ pod }) => isReady(pod)) || ownerOf(object)
        ? { look, advice: 'Make the other Pods Ready first. Until then, the budget protects the last Ready Pods.' }
        : { fix: allowUnready, warning: 'A drain then evicts Pods that are not Ready, even if they are starting.' },
  };
}

function harmTo(effect: Effect, { nodes: drained }: Outcome, { change }: Stage): Problem | undefined {
  const { workload: on, pods, moved, missing, setback, isChance } = effect;
  // A preempted Pod is on another Node than the drained Nodes.
  const own = nodesOf(moved.map(([pod]) => pod).filter(({ home }) => drained.includes(home)));
  const about = { on, nodes: own.length > 0 ? own : drained.map(({ name }) => name), related: [] };
  const [{ pod: first }, { preemptedBy }] = moved[0] ?? [pods[0] as PodInfo, {}];
  if (!ownerOf(first) && moved.length > 0 && !preemptedBy) {
    const reason = 'the Pod has no controller, so kubectl drain refuses, and with --force nothing recreates the Pod';
    return { ...about, message: 'blocks', reason, repair: moved[0]?.[1].setback?.repair ?? {} };
  }
  const isPlaceholder = (first.spec?.priority ?? 0) < 0;
  if (setback) {
    const isHealed = moved.every(([pod, fate]) => !missing.includes(pod) || fate.isHealedByUncordon);
    const forGood = isChance ? 'mayStayShort' : 'staysShort';
    const message = isPlaceholder ? 'yields' : isHealed && change.action === 'upgrade' ? 'shortWhileCordoned' : forGood;
    const healing = isHealed && message === forGood ? '. Uncordoning heals this' : '';
    const related = setback.cause ? [setback.cause] : [];
    return { ...about, message, reason: `${shortageOf(effect)}${healing}`, related, repair: setback.repair };
  }
  if (moved.some(([, { to }]) => to && drained.includes(to))) {
    const advice = 'Remove nodeName, or the toleration of node.kubernetes.io/unschedulable, from the Pod template.';
    return { ...about, message: 'returns', reason: 'its Pods ignore the cordon', repair: { advice } };
  }
  if (isPlaceholder || ownerOf(first)?.kind === 'Job' || !moved.some(([, fate]) => fate.wasLastReady)) return undefined;
  const ready = pods.filter(({ pod }) => isReady(pod)).length;
  const [reason, advice] =
    ready > 1
      ? [`all ${ready} Ready Pods leave at once`, 'Add a PodDisruptionBudget with maxUnavailable 1.']
      : ['it has only one Ready Pod', 'If a short outage is too much, run two replicas with a PodDisruptionBudget.'];
  return { ...about, message: 'interrupted', reason, repair: { advice } };
}
