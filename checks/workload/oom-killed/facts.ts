import { EventsOf } from 'kubefault/documents';
import type { Pod } from 'kubefault/resources';
import {
  type ContainerStatus,
  isSetUp,
  isStaticPod,
  parseQuantity,
  type Reader,
  startFailures,
  toRef,
} from 'kubefault/sdk';

/**
 * Describes the memory limit of a container. If the container has no limit, the limit of its Pod counts (since v1.34).
 * If neither has a limit, the Node itself had no memory left.
 * https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#pod-level-resource-specification
 */
export function memoryLimitOf({ spec }: Pod, container: string): string {
  const all = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
  const own = all.find(({ name }) => name === container)?.resources?.limits?.['memory'];
  if (own) return `its memory limit is ${own}`;
  const shared = spec?.resources?.limits?.['memory'];
  return shared ? `the memory limit of its Pod is ${shared}` : 'it has no memory limit: its Node had no memory left';
}

/** The latest kill. `message` is an id of the messages of the check. */
interface OomKill {
  readonly message: 'killed' | 'killedAgain' | 'down';
  readonly at: string | undefined;
}

type Ends = NonNullable<ContainerStatus['lastState']>['terminated'];

/**
 * Was the container killed because of its memory use? Undefined: no. `unknown`: the container restarted recently, and
 * nothing says why. `isPast` says if an end is too old to count. An end without a time counts.
 *
 * The kubelet keeps only the last end of a container. While the container does not run, the kubelet also keeps the end
 * before that. Exit code 137 alone proves nothing, because a probe, a deletion or a person can also send SIGKILL.
 */
export function oomKillOf(
  { restartCount, state, lastState }: ContainerStatus,
  isPast: (time: string) => boolean,
  pod: Pod,
): OomKill | 'unknown' | undefined {
  const recent = (end: Ends): boolean => end !== undefined && !(end.finishedAt && isPast(end.finishedAt));
  const ends = [state?.terminated, lastState?.terminated].filter(recent);
  const kills = ends.filter(end => end?.reason === 'OOMKilled');
  if (kills.length > 0) {
    const isDown = !state?.running && state?.terminated?.exitCode !== 0;
    const message = isDown ? 'down' : 'killed';
    return { message: kills.length > 1 ? 'killedAgain' : message, at: kills[0]?.finishedAt };
  }
  const isLost =
    !lastState?.terminated && restartCount !== 0 && !isOld(state, isPast) && !isFirstOfStaticPod(state, pod);
  const isVague = ends.some(end => !end?.reason && end?.exitCode !== 0);
  return isVague || isLost ? 'unknown' : undefined;
}

/** If a manifest is moved away and back, the kubelet goes on counting the restarts of the earlier static Pod. */
const isFirstOfStaticPod = (state: ContainerStatus['state'], pod: Pod): boolean =>
  isStaticPod(pod) &&
  Date.parse(state?.running?.startedAt ?? '') - Date.parse(pod.metadata.creationTimestamp ?? '') < 30_000;

/** Did the container last start too long ago to count? Then all its restarts are too old as well. */
const isOld = (state: ContainerStatus['state'], isPast: (time: string) => boolean): boolean => {
  const from = state?.running?.startedAt ?? state?.terminated?.startedAt;
  return from !== undefined && isPast(from);
};

/**
 * Does the status say what the container does now, or why it ended? A kubelet can lose the earlier ends of a container in
 * a failed Pod. So only the last end counts there.
 */
export const hasKnownState = ({ state }: ContainerStatus): boolean =>
  !!state?.running || !!state?.waiting || !!state?.terminated?.reason;

/** Matches what runc says: `container init was OOM-killed (memory limit too low?)`. */
const limitTooLow = /OOM[- ]killed|memory limit too low/i;
const notStarted = new Set(['RunContainerError', 'StartError', 'ContainerCannotRun']);

/**
 * Did the kernel kill the container while the runtime prepared its start? This happens if the memory limit is lower than
 * the few megabytes that the runtime needs. Undefined: no.
 */
export function refusalOf(
  { state, lastState }: ContainerStatus,
  isPast: (time: string) => boolean,
): { readonly at: string | undefined } | undefined {
  const isRefusal = (found: { readonly reason?: string | undefined; readonly message?: string | undefined } = {}) =>
    notStarted.has(found.reason ?? '') && limitTooLow.test(found.message ?? '');
  if (state?.running) return undefined;
  const end = [state?.terminated, lastState?.terminated].find(isRefusal);
  if (end) return end.finishedAt && isPast(end.finishedAt) ? undefined : { at: end.finishedAt };
  return isRefusal(state?.waiting) ? { at: undefined } : undefined;
}

/** With a higher limit, the runtime always has enough memory. */
const enoughToStart = parseQuantity('64Mi') ?? 0n;

/**
 * Says that the runtime could not even create the sandbox of a Pod within its memory limits. Returns the message of the
 * runtime. Undefined: there is no such message.
 */
export function refusalOfSandbox(pod: Pod, { read }: Pick<Reader<never, typeof EventsOf>, 'read'>): string | undefined {
  const { containers = [], nodeName, resources } = pod.spec ?? {};
  const limits = [resources, ...containers.map(container => container.resources)];
  const isTight = limits.some(
    found => (parseQuantity(found?.limits?.['memory'] ?? '') ?? enoughToStart) < enoughToStart,
  );
  if (!nodeName || !isTight || isSetUp(pod)) return undefined;
  const failures = startFailures(pod, read(EventsOf, toRef(pod)), ['FailedCreatePodSandBox']);
  return failures.find(({ message }) => limitTooLow.test(message))?.message;
}
