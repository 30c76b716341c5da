import type { V1Container, V1ContainerStatus } from '@kubernetes/client-node';
import { groupBy } from '../group-by.ts';
import type { CronJob } from '../resources/cron-job.ts';
import { Event } from '../resources/event.ts';
import { ownerOf } from '../resources/owner-of.ts';
import { Pod } from '../resources/pod.ts';
import type { ReplicationController } from '../resources/replication-controller.ts';
import type { Ref } from '../resources/resource.ts';
import { formatRef, toRef } from '../resources/to-ref.ts';
import type { Wire } from '../resources/wire.ts';
import type { DaemonSet, Deployment, StatefulSet } from '../resources/workloads.ts';
import { Job, ReplicaSet } from '../resources/workloads.ts';
import { plural } from '../text/plural.ts';
import { ifSeen } from './define-check.ts';
import type { Reader } from './reader.ts';
import { joinSome } from './text.ts';
import { eventTimes, lastManaged, latest } from './time.ts';

interface Condition {
  readonly type?: string | undefined;
}

/** The condition of this type in the status of an object. Undefined: the status has no such condition. */
export function condition<C extends Condition>(
  object: { readonly status?: { readonly conditions?: readonly C[] | undefined } | undefined },
  type: string,
): C | undefined {
  // A loop takes half the time of `find`, and a large cluster needs millions of these calls.
  for (const candidate of object.status?.conditions ?? []) if (candidate.type === type) return candidate;
  return undefined;
}

/** Is the condition Ready of a Pod, a Node or another object True? */
export const isReady = (
  object: Parameters<typeof condition<Condition & { readonly status?: string | undefined }>>[0],
): boolean => condition(object, 'Ready')?.status === 'True';

/** Every workload that creates Pods from a template, directly or through another workload. */
export type PodController = Deployment | StatefulSet | DaemonSet | ReplicaSet | ReplicationController | Job | CronJob;

export type Container = Wire<V1Container>;
export type ContainerStatus = Wire<V1ContainerStatus>;

/** Is the object being deleted? Its deletion can take a while. */
export const isBeingDeleted = (object: { readonly metadata: Pod['metadata'] }): boolean =>
  object.metadata.deletionTimestamp !== undefined;

/** Has the Pod succeeded or failed? None of its containers will run again. */
export const isFinished = (pod: Pod): boolean => pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed';

/** Is the Pod neither being deleted nor finished? */
export const isLive = (pod: Pod): boolean => !isBeingDeleted(pod) && !isFinished(pod);

/** Is this the mirror Pod of a static Pod? A file on the Node defines such a Pod. */
export const isStaticPod = (pod: Pod): boolean =>
  pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined || ownerOf(pod)?.kind === 'Node';

/** Does the Pod belong to its Node? A drain keeps static Pods and, with --ignore-daemonsets, the Pods of DaemonSets. */
export const staysOnNode = (pod: Pod): boolean => isStaticPod(pod) || ownerOf(pod)?.kind === 'DaemonSet';

/** The status of every container. Init containers come first. */
export const containerStatuses = ({ status }: Pod): readonly ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

/**
 * When a Failed Pod ended (RFC 3339). Undefined: unknown. The kubelet may have lost the containers, or may have rejected
 * the Pod after a restart. `startTime` is then weeks too early.
 */
export const failedAt = (pod: Pod): string | undefined =>
  latest(
    [
      ...['DisruptionTarget', 'Ready'].map(type => condition(pod, type)?.lastTransitionTime),
      ...containerStatuses(pod).map(({ state }) => state?.terminated?.finishedAt),
    ].flatMap(time => (time && Date.parse(time) > 0 ? time : [])),
  ) ?? lastManaged(pod.metadata, 'status');

/** The containers that run side by side in a started Pod: the containers of its spec, and its native sidecars. */
export const lastingContainers = ({
  containers = [],
  initContainers = [],
}: NonNullable<Pod['spec']> = {}): readonly Container[] => [
  ...containers,
  ...initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always'),
];

/**
 * The live Pods that a workload controls, directly or through its ReplicaSets or Jobs. The owner decides, not the
 * selector. Other Pods can have the same labels and come from another template.
 */
export function livePodsOf(
  workload: PodController,
  { list }: Pick<Reader<typeof Pod | typeof ReplicaSet | typeof Job>, 'list'>,
): readonly Pod[] {
  const { namespace = '' } = workload.metadata;
  const owned = { namespace, owner: toRef(workload) };
  let makers: readonly PodController[] = [workload];
  if (workload.kind === 'Deployment') makers = list(ReplicaSet, owned);
  if (workload.kind === 'CronJob') makers = list(Job, owned);
  return makers.flatMap(maker => list(Pod, { namespace, owner: toRef(maker) }).filter(isLive));
}

/**
 * Is the event about this Pod, and not about an earlier Pod of the same name? The uid decides. Events about a static
 * Pod have another uid than the Pod, so all events with its name count.
 * https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
 */
export function isAboutPod({ involvedObject }: Event, pod: Pod): boolean {
  const { uid } = pod.metadata;
  return isStaticPod(pod) || !uid || !involvedObject?.uid || involvedObject.uid === uid;
}

/** An event about a Pod that could not start. */
export interface StartFailure {
  /** How often the event happened between `first` and `last`. */
  readonly count: number;
  /** RFC 3339. Undefined: the event has no time. */
  readonly first: string | undefined;
  readonly last: string | undefined;
  readonly message: string;
}

/**
 * The events with one of these reasons since a container of the Pod last started, oldest first. Events about an earlier
 * Pod with the same name are left out.
 */
export function startFailures(pod: Pod, events: readonly Event[], reasons: readonly string[]): readonly StartFailure[] {
  const ends = containerStatuses(pod).flatMap(({ state, lastState }) => [state?.terminated, lastState?.terminated]);
  const started = latest(ends.flatMap(end => end?.startedAt ?? []));
  return events
    .filter(event => reasons.includes(event.reason ?? '') && isAboutPod(event, pod))
    .flatMap(event => {
      const { last, first = last } = eventTimes(event);
      if (started !== undefined && timeOf(last) <= Date.parse(started)) return [];
      const { series, message = '' } = event;
      return [{ count: series?.count ?? event.count ?? 1, first, last, message }];
    })
    .toSorted((a, b) => timeOf(a.last) - timeOf(b.last));
}

/** An event without a time counts as new. */
const timeOf = (time: string | undefined): number => (time === undefined ? Infinity : Date.parse(time));

/**
 * Has the kubelet mounted the volumes of the Pod and set up its network? Both are done before the first container is
 * created. Until then, containers wait for one of these reasons.
 */
export const isSetUp = (pod: Pod): boolean =>
  containerStatuses(pod).some(
    ({ state }) =>
      !!state?.running || !['ContainerCreating', 'PodInitializing', undefined].includes(state?.waiting?.reason),
  );

/**
 * A fact for `derive`: the events about a Pod. Events of an earlier Pod with the same name are left out.
 *
 * The API server keeps an event for an hour after its last repetition.
 * https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/ (--event-ttl)
 */
export const podEvents = (reader: Reader<typeof Event>): { readonly of: (pod: Pod) => readonly Event[] } => {
  const byNamespace = new Map<string, ReadonlyMap<string, readonly Event[]>>();
  const eventsIn = (namespace: string): ReadonlyMap<string, readonly Event[]> => {
    const known = byNamespace.get(namespace);
    if (known) return known;
    const aboutPods = reader
      .list(Event, { namespace })
      .filter(event => (event.involvedObject?.kind ?? 'Pod') === 'Pod');
    const events = groupBy(aboutPods, ({ involvedObject }) => involvedObject?.name ?? '');
    byNamespace.set(namespace, events);
    return events;
  };
  return {
    of: pod =>
      (eventsIn(pod.metadata.namespace ?? '').get(pod.metadata.name) ?? []).filter(event => isAboutPod(event, pod)),
  };
};

/** The names of some Pods and of the Nodes that they run on. Each Node appears once. Use the result for `related`. */
export function withNodes(pods: readonly Pod[]): readonly Ref[] {
  const nodes = new Set(pods.flatMap(({ spec }) => spec?.nodeName || []));
  return [...pods.map(toRef), ...[...nodes].map(name => ({ kind: 'Node', name }))];
}

/**
 * The names of the containers whose state is unknown. Such a container does not count as healthy.
 *
 * Once a kubelet has acknowledged a Pod (`startTime`), the status of the Pod has every container: running, terminated,
 * or waiting for a reason. If the status lacks a container, its state is unknown. If no kubelet has acknowledged the
 * Pod, no container has started, so none is unknown.
 * https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#container-states
 */
export function containersWithoutState(pod: Pod): readonly string[] {
  if (haveStates(pod.spec?.initContainers, pod.status?.initContainerStatuses))
    if (haveStates(pod.spec?.containers, pod.status?.containerStatuses)) return none;
  const statuses = containerStatuses(pod);
  const withoutState = statuses.filter(({ state }) => !state?.running && !state?.terminated && !state?.waiting?.reason);
  const isAcknowledged = pod.status?.startTime !== undefined || pod.status?.phase === 'Running' || statuses.length > 0;
  const expected = isAcknowledged ? [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])] : [];
  const withoutStatus = expected.filter(({ name }) => !statuses.some(status => status.name === name));
  return [...withoutState, ...withoutStatus].map(({ name = '' }) => name);
}

const none: readonly string[] = [];

/** Do the containers run, as in most Pods, with a status for each in the same order? */
function haveStates(containers: readonly Container[] = [], statuses: readonly ContainerStatus[] = []): boolean {
  if (containers.length !== statuses.length) return false;
  for (let i = 0; i < containers.length; i++) {
    const { name, state } = statuses[i] ?? {};
    if (name !== containers[i]?.name || !(state?.running || state?.terminated)) return false;
  }
  return true;
}

/** The reasons for which a container waits during a normal start. */
const reasonsOfStart = new Set(['ContainerCreating', 'PodInitializing']);

/** Why a Pod is not Ready, and since when. `since` is undefined if the Ready condition contradicts the containers. */
export interface Unreadiness {
  readonly problem: string;
  readonly since: string | undefined;
}

/**
 * Describes why a Pod is not Ready, by the states of its containers. Undefined: the Pod is Ready. If a container waits
 * for anything but its normal start, the Pod counts as not Ready. Its Ready condition does not matter then.
 * https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-conditions
 */
export function unreadiness(pod: Pod): Unreadiness | undefined {
  const ready = condition(pod, 'Ready');
  const statuses = containerStatuses(pod);
  const isStuck = statuses.some(({ state }) => state?.waiting?.reason && !reasonsOfStart.has(state.waiting.reason));
  if (ready?.status === 'True' && !isStuck) return undefined;
  const problems = statuses.flatMap(status => problemOfContainer(status) ?? []);
  const withoutProblem =
    statuses.length > 0 ? 'no container status gives a reason' : `it is ${pod.status?.phase ?? 'of unknown phase'}`;
  const notReadySince = ready ? ready.lastTransitionTime : pod.metadata.creationTimestamp;
  return {
    problem: problems.join(', ') || withoutProblem,
    since: ready?.status === 'True' ? undefined : notReadySince,
  };
}

/**
 * Says why a container is not ready: `container cart is in CrashLoopBackOff after 3 restarts`. Undefined: it is ready.
 */
function problemOfContainer({ name, ready, restartCount = 0, state }: ContainerStatus): string | undefined {
  const after = restartCount > 0 ? ` after ${plural(restartCount, 'restart')}` : '';
  if (state?.waiting) return `container ${name} is in ${state.waiting.reason ?? 'state Waiting'}${after}`;
  if (ready) return undefined;
  if (state?.terminated)
    return `container ${name} terminated with exit code ${state.terminated.exitCode ?? 'unknown'}${after}`;
  return state?.running && `container ${name} is running but not ready${after}`;
}

/** Names at most `most` Pods, and counts the others: `shop/web-1, shop/web-2, 3 more`. */
export const nameSome = (pods: readonly Pod[], most = 5): string =>
  joinSome(
    pods.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`),
    most,
  );

/** Does a Pod of another workload wait for its volumes or its network on the Node of this Pod? */
export function sharesWaitOnNode(pod: Pod, { list }: Pick<Reader<typeof Pod>, 'list'>): boolean {
  const { metadata, spec } = pod;
  const node = spec?.nodeName ?? '';
  const workloadOf = (each: Pod): string => formatRef(ownerOf(each) ?? toRef(each));
  const pods = ifSeen(() => list(Pod, { node })) ?? list(Pod, { node, namespace: metadata.namespace });
  return pods.some(other => isLive(other) && !isSetUp(other) && workloadOf(other) !== workloadOf(pod));
}
