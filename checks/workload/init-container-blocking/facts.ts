import type { Pod } from 'kubefault/resources';
import { type Container, type ContainerStatus, condition, containerStatuses, latest } from 'kubefault/sdk';

/** The init container that all later containers wait for. */
interface BlockingInit {
  readonly container: Container;
  readonly status: ContainerStatus | undefined;
  readonly isSidecar: boolean;
  /** The position among the init containers: `2 of 3`. */
  readonly place: string;
}

/**
 * The first init container that is not done. Init containers run in order, so this container blocks the Pod. An
 * ordinary init container is done if it terminated with exit code 0. A sidecar is done once it has started. Undefined:
 * all init containers are done. `unacknowledged`: no kubelet has acknowledged the Pod.
 * https://kubernetes.io/docs/concepts/workloads/pods/init-containers/#detailed-behavior
 */
export function blockingInit(pod: Pod): BlockingInit | 'unacknowledged' | undefined {
  if (containerStatuses(pod).length === 0 && !pod.status?.startTime) return 'unacknowledged';
  const all = pod.spec?.initContainers ?? [];
  for (const [i, container] of all.entries()) {
    const status = pod.status?.initContainerStatuses?.find(({ name }) => name === container.name);
    const isSidecar = container.restartPolicy === 'Always';
    const isDone = isSidecar ? status?.started === true : status?.state?.terminated?.exitCode === 0;
    if (!isDone) return { container, status, isSidecar, place: `${i + 1} of ${all.length}` };
  }
  return undefined;
}

/** The problem of an init container. `message` is an id of the messages of the check. */
interface InitProblem {
  readonly message: 'failed' | 'runsTooLong' | 'notStarted';
  readonly end: string;
  readonly since: string | undefined;
  readonly grace: '0s' | '2m';
}

/**
 * Finds out why an init container blocks the Pod. Undefined: the container still has time, or another check reports the
 * cause, such as a missing image. `isOver`: has an init container that began at this time taken too long?
 *
 * If a failed init container runs again, this attempt may succeed, so the finding gets a grace. Between two attempts,
 * the finding has no grace.
 */
export function problemOfInit(
  pod: Pod,
  { container, status, isSidecar }: BlockingInit,
  isOver: (beginning: string) => boolean,
): InitProblem | 'unknown' | undefined {
  const { running, terminated, waiting } = status?.state ?? {};
  if (!running && !terminated && !waiting?.reason) return 'unknown';
  if (isSidecar) {
    // If a sidecar cannot start or crashes repeatedly, other checks report the cause.
    if (waiting) return undefined;
    if (running && status?.started === undefined) return 'unknown';
    const since = reachedAt(pod, container.name);
    if (since === undefined) return 'unknown';
    return isOver(since) ? { message: 'notStarted', end: '', since, grace: '0s' } : undefined;
  }
  if (running && !running.startedAt) return 'unknown';
  if (running?.startedAt && isOver(running.startedAt))
    return { message: 'runsTooLong', end: '', since: running.startedAt, grace: '0s' };
  const last = terminated ?? status?.lastState?.terminated;
  if (!last && status?.restartCount && waiting?.reason !== 'CrashLoopBackOff') return 'unknown';
  const hasFailed = last ? last.exitCode !== 0 : waiting?.reason === 'CrashLoopBackOff';
  if (!hasFailed) return undefined;
  const end = last?.exitCode === undefined ? 'an unknown exit code' : `exit code ${last.exitCode}`;
  return { message: 'failed', end, since: last?.finishedAt, grace: running ? '2m' : '0s' };
}

/**
 * When an init container was allowed to start (RFC 3339). The latest termination of another init container gives the
 * time. If there is no such termination, the start of the Pod on its Node counts.
 */
const reachedAt = (pod: Pod, container: string | undefined): string | undefined =>
  latest(
    (pod.status?.initContainerStatuses ?? [])
      .filter(({ name }) => name !== container)
      .flatMap(({ state }) => state?.terminated?.finishedAt ?? []),
  ) ??
  condition(pod, 'Initialized')?.lastTransitionTime ??
  pod.status?.startTime;
