import { EventsOf } from '../documents/events-of.ts';
import { ownerOf } from '../resources/owner-of.ts';
import { Pod } from '../resources/pod.ts';
import type { Ref } from '../resources/resource.ts';
import { formatRef, toRef } from '../resources/to-ref.ts';
import type { DaemonSet, Deployment, StatefulSet } from '../resources/workloads.ts';
import { Job, ReplicaSet } from '../resources/workloads.ts';
import { plural } from '../text/plural.ts';
import { prefetch } from './define-check.ts';
import { condition, isBeingDeleted } from './pods.ts';
import type { Reader } from './reader.ts';
import { excerpt } from './text.ts';
import { earliest, eventTime, eventTimes, latest, oldestFirst } from './time.ts';
import { wantsPods, workloads } from './workloads.ts';

/** How many Pods a workload wants now, and how many exist according to its status. A missing count means 0. */
export function podCounts(workload: Deployment | ReplicaSet | StatefulSet | DaemonSet | Job): {
  readonly wanted: number;
  readonly existing: number;
} {
  if (workload.kind === 'DaemonSet') {
    const {
      desiredNumberScheduled: desired = 0,
      currentNumberScheduled: existing = 0,
      updatedNumberScheduled: updated = 0,
    } = workload.status ?? {};
    const { maxSurge = 0 } = workload.spec?.updateStrategy?.rollingUpdate ?? {};
    // With a surge, the controller creates the new Pod of a Node before it deletes the old Pod. The status still counts
    // the old Pod.
    const isSurging = Number.parseInt(String(maxSurge), 10) > 0 && updated < desired;
    return { wanted: isSurging ? desired + 1 : desired, existing };
  }
  if (workload.kind === 'Job') {
    const { parallelism = 1, completions = Infinity } = workload.spec ?? {};
    const { active = 0, succeeded = 0 } = workload.status ?? {};
    // If `completions` is not set, the Job creates no further Pods after the first success.
    const isEnding = completions === Infinity && succeeded > 0;
    const remaining = isEnding ? active : Math.max(0, completions - succeeded);
    return { wanted: wantsPods(workload) ? Math.min(parallelism, remaining) : 0, existing: active };
  }
  return { wanted: workload.spec?.replicas ?? 1, existing: workload.status?.replicas ?? 0 };
}

/** Says that the API server refused to create a Pod for a workload. */
export interface Refusal {
  /** The message of the API server. */
  readonly message: string;
  /** When the refusals began (RFC 3339). Undefined: unknown. */
  readonly since: string | undefined;
}

/** A workload that creates Pods itself or through ReplicaSets. */
export type PodCreator = Deployment | ReplicaSet | StatefulSet | DaemonSet | Job;

/** The part of the context of `examine` that `refusalOf` uses. */
interface RefusalContext {
  readonly list: Reader<typeof Pod>['list'];
  readonly read: Reader<never, typeof EventsOf>['read'];
  readonly older: (timestamp: string, than: number) => boolean;
}

/**
 * Finds the refusal because of which a workload lacks Pods. Undefined: there is none.
 *
 * Deployments and ReplicaSets have a condition for refusals. For other workloads, events decide: the workload lacks
 * Pods, and no Pod was created after the last refusal. `faded`: that refusal is older than `window` (milliseconds), so
 * another attempt might succeed now.
 * https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#failed-deployment
 */
export function refusalOf(
  workload: PodCreator,
  context: RefusalContext,
  window: number,
): Refusal | 'faded' | undefined {
  if (workload.kind === 'Deployment' || workload.kind === 'ReplicaSet') {
    const { status, reason, message = '', lastTransitionTime } = condition(workload, 'ReplicaFailure') ?? {};
    return status === 'True' && reason !== 'FailedDelete' ? { message, since: lastTransitionTime } : undefined;
  }
  const { wanted, existing } = podCounts(workload);
  return existing < wanted ? refusalInEvents(workload, context, window) : undefined;
}

/** Finds the last refusal in the events of a workload. Undefined: a Pod was created after the last refusal. */
function refusalInEvents(
  workload: PodCreator,
  { list, read, older }: RefusalContext,
  window: number,
): Refusal | 'faded' | undefined {
  const ref = toRef(workload);
  const refusals = read(EventsOf, ref).filter(({ reason }) => reason === 'FailedCreate');
  const lastRefusal = oldestFirst(refusals).at(-1);
  if (!lastRefusal) return undefined;
  const refusedAt = eventTime(lastRefusal);
  const pods = list(Pod, { namespace: ref.namespace, owner: ref });
  const createdAt = latest(pods.flatMap(({ metadata }) => metadata.creationTimestamp ?? []));
  if (createdAt !== undefined && toNumber(createdAt) > toNumber(refusedAt)) return undefined;
  if (refusedAt !== undefined && older(refusedAt, window)) return 'faded';
  const [since] = refusals.map(event => eventTimes(event).first).toSorted((a, b) => toNumber(a) - toNumber(b));
  return { message: lastRefusal.message ?? '', since };
}

/** A workload that cannot create Pods, and the reason. */
export interface RefusedWorkload extends Refusal {
  readonly workload: PodCreator;
}

/**
 * Finds the workloads of a namespace that cannot create Pods for a certain reason. `isMeant` says whether a message of
 * the API server gives this reason. If a Deployment owns a ReplicaSet, only the Deployment counts.
 *
 * `unclear`: workloads whose last refusal is too old, or whose controller has not counted the desired Pods yet.
 */
export function refusedWorkloads(
  namespace: string | undefined,
  isMeant: (message: string) => boolean,
  {
    list,
    read,
    older,
  }: Pick<Reader<(typeof workloads)[number] | typeof Job | typeof Pod, typeof EventsOf>, 'list' | 'read'> &
    Pick<RefusalContext, 'older'>,
  window: number,
): { readonly refused: readonly RefusedWorkload[]; readonly unclear: readonly PodCreator[] } {
  const creators: readonly PodCreator[] = [...workloads, Job]
    .flatMap((of): readonly PodCreator[] => list(of, { namespace }))
    .filter(workload => !isBeingDeleted(workload) && wantsPods(workload))
    .filter(workload => workload.kind !== 'ReplicaSet' || ownerOf(workload)?.kind !== 'Deployment');
  // Deployments and ReplicaSets report refusals in a condition, even during a rollout. Other workloads need events.
  const telling = creators.filter(workload => {
    const { wanted, existing } = podCounts(workload);
    return workload.kind !== 'Deployment' && workload.kind !== 'ReplicaSet' && existing < wanted;
  });
  prefetch(read, EventsOf, telling.map(toRef));
  const found = creators.map(workload => ({ workload, refusal: refusalOf(workload, { list, read, older }, window) }));
  return {
    refused: found.flatMap(({ workload, refusal }) =>
      refusal !== undefined && refusal !== 'faded' && isMeant(refusal.message) ? { workload, ...refusal } : [],
    ),
    unclear: found.flatMap(({ workload, refusal }) => (refusal === 'faded' || isUncounted(workload) ? workload : [])),
  };
}

/**
 * Describes refused workloads for a report. `pods` names the first workload and counts the others, and `workload` is the
 * first one as kubectl names it. `since` is when the refusals began (RFC 3339).
 */
export function describeRefused(refused: readonly [RefusedWorkload, ...RefusedWorkload[]]): {
  readonly pods: string;
  readonly workload: string;
  readonly since: string | undefined;
  readonly related: readonly Ref[];
} {
  const [{ workload }, ...others] = refused;
  const more = others.length > 0 ? ` and ${plural(others.length, 'other workload')}` : '';
  return {
    pods: `Pods of ${formatRef(toRef(workload))}${more}`,
    workload: `${workload.kind.toLowerCase()}/${workload.metadata.name}`,
    since: earliest(refused.flatMap(({ since }) => since ?? [])),
    related: refused.map(refusal => toRef(refusal.workload)),
  };
}

/** Has the controller of a DaemonSet not counted yet how many Pods the DaemonSet wants? */
const isUncounted = (workload: PodCreator): boolean =>
  workload.kind === 'DaemonSet' && workload.status?.desiredNumberScheduled === undefined;

/** A time as a number, to compare times. An unknown time counts as the latest time. */
const toNumber = (time: string | undefined): number => (time === undefined ? Infinity : Date.parse(time));

/**
 * Lines of evidence: the events that say why a Pod could not be created. The events are about the workload or its
 * ReplicaSets.
 */
export function* linesOfRefusals(
  workload: PodCreator,
  { list, read }: Pick<Reader<typeof ReplicaSet, typeof EventsOf>, 'list' | 'read'>,
): Generator<string> {
  const { namespace } = workload.metadata;
  const owned = { namespace, owner: toRef(workload) };
  const creators = workload.kind === 'Deployment' ? list(ReplicaSet, owned).filter(wantsPods) : [workload];
  for (const creator of creators)
    for (const event of read(EventsOf, toRef(creator)))
      if (event.reason === 'FailedCreate')
        yield `${creator.kind} ${creator.metadata.name} at ${eventTime(event)}: ${excerpt(event.message ?? '', 400)}`;
}
