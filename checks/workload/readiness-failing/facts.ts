import { EventsOf } from 'kubefault/documents';
import { Pod, ReplicaSet, Service } from 'kubefault/resources';
import {
  type Container,
  type ContainerStatus,
  condition,
  containerStatuses,
  eventTime,
  excerpt,
  formatProbe,
  isLive,
  isReady,
  later,
  matches,
  oldestFirst,
  ownerOf,
  type Reader,
  toRef,
} from 'kubefault/sdk';

/**
 * Is another Pod of the same workload Ready? During a rollout, the Pods of a Deployment belong to several ReplicaSets.
 * A Pod without an owner has no replicas. Static Pods of a Node do not belong to one workload.
 */
export function hasReadySibling(
  pod: Pod,
  { get, list }: Pick<Reader<typeof Pod | typeof ReplicaSet>, 'get' | 'list'>,
): boolean {
  const owner = ownerOf(pod);
  if (!owner || owner.kind === 'Node') return false;
  const { name, namespace = '' } = pod.metadata;
  const set = owner.kind === 'ReplicaSet' ? get(ReplicaSet, { namespace, name: owner.name }) : undefined;
  const top = set && ownerOf(set);
  const owners = top ? list(ReplicaSet, { namespace, owner: top }).map(toRef) : [owner];
  return owners
    .flatMap(owner => list(Pod, { namespace, owner }))
    .some(other => other.metadata.name !== name && isLive(other) && isReady(other));
}

interface RunningContainer {
  readonly container: Container;
  /** Undefined: the Pod does not report the container. */
  readonly status: ContainerStatus | undefined;
}

/**
 * The containers that run side by side in a started Pod: application containers and sidecars.
 * https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
 */
export function runningContainers(pod: Pod): readonly RunningContainer[] {
  const { initContainers = [], containers = [] } = pod.spec ?? {};
  const statuses = containerStatuses(pod);
  return [...initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always'), ...containers].map(
    container => ({
      container,
      status: statuses.find(({ name }) => name === container.name),
    }),
  );
}

/** Lines of evidence: the Node, the probes, the Services that lose this endpoint, and the last message of a probe. */
export function* linesOfReadiness(
  pod: Pod,
  { list, read }: Pick<Reader<typeof Service, typeof EventsOf>, 'list' | 'read'>,
): Generator<string> {
  yield `on Node ${pod.spec?.nodeName}`;
  for (const { container, status } of runningContainers(pod)) {
    const probe = container.readinessProbe ?? container.startupProbe;
    if (status?.ready !== true && probe) yield `probe of container ${container.name}: ${formatProbe(probe)}`;
  }
  const services = list(Service, { namespace: pod.metadata.namespace }).filter(
    ({ spec }) =>
      Object.keys(spec?.selector ?? {}).length > 0 && matches({ matchLabels: spec?.selector }, pod.metadata.labels),
  );
  if (services.length > 0) yield `selected by Service ${services.map(({ metadata }) => metadata.name).join(', ')}`;
  const failed = read(EventsOf, toRef(pod)).filter(({ reason }) => reason === 'Unhealthy' || reason === 'ProbeError');
  const last = oldestFirst(failed).at(-1);
  if (last) yield `${eventTime(last)} ${excerpt(last.message ?? '')}`;
}

/** Why a Pod is not Ready although its containers run. */
interface Unreadiness {
  readonly problem: string;
  /** Since when the Pod has not been Ready. Undefined: a part of the problem has no time, and may be the newest. */
  readonly since: string | undefined;
  /** Milliseconds that the startup probes allow after `since`. */
  readonly allowed: number;
  /** The containers that are not ready. */
  readonly affected: readonly Container[];
}

/**
 * Finds out why a Pod is not Ready: a container is not ready, or a readiness gate is not True. If neither is the case,
 * the Node may have stopped reporting. The controller manager then sets the Pods of the Node to not Ready, and changes
 * nothing else.
 * https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-readiness-gate
 */
export function unreadinessOf(pod: Pod, containers: readonly RunningContainer[]): Unreadiness {
  const lost = condition(pod, 'Ready')?.lastTransitionTime;
  const affected = containers.filter(({ status }) => status?.ready !== true);
  if (affected.length > 0)
    return {
      problem: affected.map(describe).join(', '),
      since: later(lost, ...affected.map(firstProbed)),
      allowed: Math.max(...affected.map(startupTime)),
      affected: affected.map(({ container }) => container),
    };
  const closed = (pod.spec?.readinessGates ?? []).flatMap(({ conditionType = '' }) => {
    const { status } = condition(pod, conditionType) ?? {};
    return status === 'True' ? [] : `readiness gate ${conditionType} is ${status ?? 'not set'}`;
  });
  const problem = closed.join(', ') || 'its containers are ready, so its Node may be NotReady';
  return { problem, since: lost, allowed: 0, affected: [] };
}

const isStarting = ({ container, status }: RunningContainer): boolean =>
  container.startupProbe !== undefined && status?.started !== true;

function describe(running: RunningContainer): string {
  const { name, readinessProbe } = running.container;
  if (isStarting(running)) return `container ${name} has not passed its startup probe`;
  return readinessProbe ? `container ${name} fails its readiness probe` : `container ${name} is not ready`;
}

function firstProbed({ container, status }: RunningContainer): string | undefined {
  const started = Date.parse(status?.state?.running?.startedAt ?? '');
  const delay = (container.readinessProbe?.initialDelaySeconds ?? 0) * 1000;
  return Number.isNaN(started) ? undefined : new Date(started + delay).toISOString();
}

/**
 * Milliseconds that a startup probe may fail before the kubelet kills the container. Until the startup probe has
 * passed, no other probe runs.
 */
function startupTime(running: RunningContainer): number {
  if (!isStarting(running)) return 0;
  const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = running.container.startupProbe ?? {};
  return (initialDelaySeconds + periodSeconds * failureThreshold) * 1000;
}
