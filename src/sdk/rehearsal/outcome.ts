import { groupBy } from '../../group-by.ts';
import { withGroup } from '../../resources/api-groups.ts';
import { controllerOf } from '../../resources/controller-of.ts';
import { ownerOf, type Pod, type Ref } from '../../resources/index.ts';
import { formatRef, toRef } from '../../resources/to-ref.ts';
import type { Move } from '../../results/rehearsal.ts';
import { plural } from '../../text/plural.ts';
import { isReady } from '../pods.ts';
import { joinSome } from '../text.ts';
import { isReported } from './change.ts';
import type { NodeInfo, PodInfo } from './model.ts';
import type { Setback } from './setback.ts';
import type { Stage } from './stage.ts';
import { type Course, type Fate, mustLeave, Trial } from './trial.ts';

export type Fates = ReadonlyMap<PodInfo, Fate>;

/** What a change does to one workload. */
export interface Effect {
  readonly workload: Ref;
  /** All Pods of the workload. */
  readonly pods: readonly PodInfo[];
  /** The Pods that leave their Node, in the worst course. */
  readonly moved: readonly (readonly [PodInfo, Fate])[];
  /** The Pods that do not come back, in the worst course. */
  readonly missing: readonly PodInfo[];
  readonly setback: Setback | undefined;
  /** True if the workload gets its Pods back in another course. */
  readonly isChance: boolean;
}

/** What a change of some Nodes does. */
export interface Outcome {
  readonly nodes: readonly NodeInfo[];
  /** The fates of the Pods in each course. The worst course comes first. */
  readonly courses: readonly Fates[];
  readonly effects: readonly Effect[];
}

const mostCourses = 48;
/** Limits Pods times Nodes times courses, for all Nodes of a rehearsal together. */
const mostWork = 1_000_000;

/**
 * Rehearses the change of some Nodes. The order of the Pods and the choice among equal Nodes are chance. So if room is
 * tight, several courses are tried.
 *
 * @param obstructionOf says why a Pod of these Nodes is not replaced, although its replacement would find a Node
 */
export function outcomeOf(
  stage: Stage,
  nodes: readonly NodeInfo[],
  obstructionOf?: (pod: PodInfo) => Setback | undefined,
): Outcome {
  const { model } = stage;
  const share = nodes.length / stage.nodes.length;
  const leaving = nodes.reduce((count, { pods }) => count + [...pods].filter(mustLeave).length, 0);
  const count = Math.min(mostCourses, Math.max(2, (mostWork * share) / (leaving * model.nodes.length) || 0));
  const courses: Fates[] = [];
  for (let i = 0; i < count; i++) {
    const { fates, isTight } = model.attempt(() => new Trial(stage, nodes, courseOf(i, stage)));
    for (const [pod, fate] of obstructionOf ? fates : []) if (!fate.preemptedBy) fate.setback ??= obstructionOf?.(pod);
    courses.push(fates);
    if (i === 0 && !isTight && harmOf(fates) === 0) break;
  }
  const effects = effectsOf(stage, courses);
  return { nodes, courses: courses.toSorted((a, b) => harmOf(b) - harmOf(a)), effects };
}

const harmOf = (fates: Fates): number => [...fates].filter(([pod, fate]) => fate.isHeld || isMissed(pod, fate)).length;

/** The size of a Pod as a share of its Node. */
const sizeOf = ({ requests, home }: PodInfo): number =>
  Math.max(0, ...requests.map(([column, amount]) => amount / (home.allocatable[column] || amount)));

/** The first two courses have the largest and the smallest Pods first. The same evidence gives the same courses. */
function courseOf(index: number, { change }: Stage): Course {
  let state = 7919 * (index + 1);
  const random = (): number => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
  const keyOf = [(pod: PodInfo): number => -sizeOf(pod), sizeOf][index] ?? random;
  // The scheduler takes Pods of high priority first, if several Pods wait.
  const isOneByOne = change.action !== 'loss' && index % 2 === 1;
  const priorityOf = ({ priority }: PodInfo): number => (index % 4 === 0 ? priority : 0);
  const order = (pods: readonly PodInfo[]): readonly PodInfo[] =>
    pods
      .map(pod => ({ pod, key: keyOf(pod) }))
      .toSorted((a, b) => priorityOf(b.pod) - priorityOf(a.pod) || a.key - b.key)
      .map(({ pod }) => pod);
  return { order, isOneByOne, sample: change.action === 'upgrade' ? 8 : 32, random };
}

/** A Pod that was not Ready before is no loss. But a Pod that is just starting is, if it loses its Node for good. */
const isMissed = ({ pod }: PodInfo, { setback }: Fate): boolean =>
  setback !== undefined && (isReady(pod) || (setback.isUnschedulable === true && isStarting(pod)));

const isStarting = ({ status }: Pod): boolean =>
  status?.phase === 'Pending' &&
  [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])].every(
    ({ restartCount = 0, state }) =>
      restartCount === 0 && /^(ContainerCreating|PodInitializing|)$/.test(state?.waiting?.reason ?? ''),
  );

export const workloadOfPod = ({ pod }: PodInfo): Ref => withGroup(controllerOf(pod), pod);

function effectsOf({ model }: Stage, courses: readonly Fates[]): readonly Effect[] {
  const byWorkload = courses.map(fates => groupBy([...fates], ([pod]) => model.siblingsOf(pod)));
  return [...new Set(byWorkload.flatMap(course => [...course.keys()]))].map(pods => {
    const variants = byWorkload.map(course => {
      const moved = (course.get(pods) ?? []).filter(([, fate]) => !fate.isHeld);
      return { moved, missed: moved.filter(([pod, fate]) => isMissed(pod, fate)) };
    });
    const weightOf = ({ moved, missed }: (typeof variants)[number]): number =>
      2 * missed.length + Number(moved.some(([, fate]) => fate.wasLastReady));
    const { moved, missed } = variants.reduce((worst, other) => (weightOf(other) > weightOf(worst) ? other : worst));
    const setbacks = missed.flatMap(([, fate]) => fate.setback ?? []);
    const setback = setbacks.find(({ isWaiting }) => !isWaiting) ?? setbacks[0];
    const isChance = setback?.isChance === true || variants.some(variant => variant.missed.length === 0);
    const workload = workloadOfPod(pods[0] as PodInfo);
    return { workload, pods, moved, missing: missed.map(([pod]) => pod), setback, isChance };
  });
}

/** Says how many Pods a workload lacks, and why: `1 of 3 Pods does not return. The new Pod is unschedulable`. */
export function shortageOf({ pods, moved, missing, setback }: Effect): string {
  const [preemptor] = moved.flatMap(([pod, { preemptedBy }]) => (missing.includes(pod) && preemptedBy) || []);
  const preempted = preemptor ? ` after the preemption by ${formatRef(workloadOfPod(preemptor))}` : '';
  const count = `${missing.length} of ${plural(pods.length, 'Pod')} ${missing.length === 1 ? 'does' : 'do'} not return`;
  return `${count}${preempted}. The new Pod ${setback?.reason}`;
}

/** Gives the report the moves of the worst courses, and says what the rehearsal does not know. */
export function showOutcomes(stage: Stage, outcomes: readonly Outcome[], notes: readonly string[] = []): void {
  const fates = outcomes
    .flatMap(({ courses: [worst] }) => [...(worst ?? [])])
    .filter(([{ pod }]) => isReported(stage.change, toRef(pod)));
  const pods = fates.map(([pod]) => pod);
  stage.reader.show({ moves: fates.map(moveOf), notes: [...notes, ...assumptionsOf(stage, pods)] });
  for (const [unknown, some] of groupBy(pods, pod => stage.prospectOf(pod).unknown))
    if (unknown) stage.reader.cannotTell(`the rehearsal cannot place Pods that ${unknown}: ${namesOf(some)}`);
}

function moveOf([{ pod, home }, { to, setback, isHeld, preemptedBy }]: readonly [PodInfo, Fate]): Move {
  const problem = isHeld ? 'the eviction is refused' : setback && `the new Pod ${setback.reason}`;
  return {
    pod: toRef(pod),
    from: home.name,
    ...(to && { to: to.name }),
    ...(preemptedBy && { preemptedBy: toRef(preemptedBy.pod) }),
    ...(problem && { problem }),
  };
}

const namesOf = (pods: readonly PodInfo[]): string =>
  joinSome([...new Set(pods.map(workloadOfPod).map(({ namespace, name }) => `${namespace}/${name}`))], 3);

const builtinOwners = ['ReplicaSet', 'StatefulSet', 'Job', 'ReplicationController', 'DaemonSet', undefined];

/** What the rehearsal assumes about these Pods, one sentence each. */
function assumptionsOf(stage: Stage, pods: readonly PodInfo[]): readonly string[] {
  const webhooks = [...new Set(pods.flatMap(pod => stage.prospectOf(pod).webhooks.map(({ spec }) => spec.name ?? '')))];
  const ofOperators = pods.filter(({ pod }) => !builtinOwners.includes(ownerOf(pod)?.kind));
  return [
    stage.change.surge && 'Assumed: empty copies of the Nodes are added first.',
    stage.autoscaler && 'Assumed: the autoscaler adds Nodes without limit. --no-surge rehearses without new Nodes.',
    ofOperators.length > 0 && `Assumed: operators create the same Pods again for ${namesOf(ofOperators)}.`,
    webhooks.length > 0 &&
      `Not known: what ${plural(webhooks.length, 'webhook')} would answer about the new Pods (${joinSome(webhooks, 3)}).`,
    pods.length > 0 &&
      'Not known: whether admission policies accept the new Pods, and whether their images can be pulled.',
  ].filter(note => typeof note === 'string');
}
