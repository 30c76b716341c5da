import type { V1Probe } from '@kubernetes/client-node';
import type { Event, Pod, Wire } from '../resources/index.ts';
import { plural } from '../text/plural.ts';
import { type Container, type ContainerStatus, containerStatuses, podEvents } from './pods.ts';
import type { Reader } from './reader.ts';
import { describeEnd } from './restarts.ts';
import { excerpt } from './text.ts';
import { countWithin, earliest, eventTimes } from './time.ts';

/**
 * A container that the kubelet kills if a probe fails. `status` is undefined if the Pod does not report the container.
 */
export interface ProbedContainer {
  readonly container: Container;
  readonly status: ContainerStatus | undefined;
}

/** The containers that have a startup or a liveness probe. Among init containers, only sidecars can have probes. */
export function probedContainers(pod: Pod): readonly ProbedContainer[] {
  const { initContainers = [], containers = [] } = pod.spec ?? {};
  const statuses = containerStatuses(pod);
  return [...initContainers, ...containers]
    .filter(({ livenessProbe, startupProbe }) => livenessProbe || startupProbe)
    .map(container => ({ container, status: statuses.find(({ name }) => name === container.name) }));
}

export type Probe = Wire<V1Probe>;

/**
 * Describes a probe: `GET :8080/healthz, every 10s, timeout 1s, 3 failures`. Unset values show the defaults of the API.
 * The text of a command is not shown.
 * https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#configure-probes
 */
export function formatProbe(probe: Probe): string {
  const { initialDelaySeconds, periodSeconds = 10, timeoutSeconds = 1, failureThreshold = 3 } = probe;
  const parts = [
    actionOf(probe),
    initialDelaySeconds ? `after ${initialDelaySeconds}s` : '',
    `every ${periodSeconds}s`,
    `timeout ${timeoutSeconds}s`,
    `${failureThreshold} failure${failureThreshold === 1 ? '' : 's'}`,
  ];
  return parts.filter(Boolean).join(', ');
}

/** What a probe does: `GET :8080/healthz`. */
function actionOf({ httpGet, tcpSocket, grpc, exec }: Probe): string {
  if (httpGet) return `GET ${httpGet.scheme === 'HTTPS' ? 'https ' : ''}:${httpGet.port}${httpGet.path ?? '/'}`;
  if (tcpSocket) return `TCP :${tcpSocket.port}`;
  if (grpc) return `gRPC :${grpc.port}${grpc.service ? ` ${grpc.service}` : ''}`;
  return exec ? 'a command' : 'no action';
}

/** Lines of evidence: the probes of a Pod, how its containers last terminated, and the latest probe failures. */
export function* linesOfProbes(pod: Pod, { derive }: Pick<Reader<typeof Event>, 'derive'>): Generator<string> {
  yield `on Node ${pod.spec?.nodeName}`;
  for (const { container, status } of probedContainers(pod)) {
    const { livenessProbe, name, startupProbe } = container;
    if (startupProbe) yield `startup probe of container ${name}: ${formatProbe(startupProbe)}`;
    if (livenessProbe) yield `liveness probe of container ${name}: ${formatProbe(livenessProbe)}`;
    if (status) yield* describeEnd(status);
  }
  const failures = derive(probeEvents)
    .of(pod)
    .filter(({ about }) => about === 'failure');
  for (const { count, last, message } of failures.slice(-maxFailures))
    yield `${last} (${plural(count, 'time')}) ${excerpt(message)}`;
}

/** Events about failed probes that are shown. The latest events are the most useful. */
const maxFailures = 3;

/** An event of the kubelet about a startup or liveness probe. */
export interface ProbeEvent {
  /** `failure`: the probe failed. `kill`: the kubelet restarts the container because the probe failed. */
  readonly about: 'failure' | 'kill';
  readonly probe: 'liveness' | 'startup';
  /** Empty if the event names no container. */
  readonly container: string;
  /** How often the event happened between `first` and `last`. */
  readonly count: number;
  /** RFC 3339. Undefined: the event has no time. */
  readonly first: string | undefined;
  /** RFC 3339. Undefined: the event has no time, or happened several times and reports only when it began. */
  readonly last: string | undefined;
  readonly message: string;
}

/**
 * Matches `Container cart failed liveness probe, will be restarted`. A plain `Stopping container cart` has another
 * reason, such as the deletion of the Pod.
 */
const killMessage = /^(?:Init c|C)ontainer (\S+) failed (liveness|startup) probe/;
/** Matches `Liveness probe failed: HTTP probe failed with statuscode: 500`. */
const failureMessage = /^(Liveness|Startup) probe (?:failed|errored)/;

/**
 * A fact for `derive`: the events about the probes of a Pod, oldest first. Events of an earlier Pod with the same name
 * are left out.
 *
 * The kubelet merges repeated events for as long as it remembers them. The API server keeps an event for an hour after
 * its last repetition. So a Pod without such events may still have had failures.
 */
export const probeEvents = (reader: Reader<typeof Event>): { readonly of: (pod: Pod) => readonly ProbeEvent[] } => {
  const events = reader.derive(podEvents);
  return {
    of: pod =>
      events
        .of(pod)
        .flatMap(probeEventOf)
        .toSorted((a, b) => Date.parse(a.last ?? '') - Date.parse(b.last ?? '')),
  };
};

/** Some events about a probe, and how often they happened. */
export interface ProbeEventCount {
  readonly events: readonly ProbeEvent[];
  /** The estimated repetitions within the window. See `countWithin`. */
  readonly count: number;
  /** The time of the first event (RFC 3339). Undefined: no event has a time. */
  readonly since: string | undefined;
}

/** Counts the kills and the failures among the events of one probe, within `window` milliseconds. */
export function countProbeEvents(
  ofProbe: readonly ProbeEvent[],
  window: number,
): { readonly kills: ProbeEventCount; readonly failures: ProbeEventCount } {
  const countOf = (about: ProbeEvent['about']): ProbeEventCount => {
    const events = ofProbe.filter(event => event.about === about);
    return { events, count: countWithin(events, window), since: earliest(events.flatMap(({ first }) => first ?? [])) };
  };
  return { kills: countOf('kill'), failures: countOf('failure') };
}

/** Parses an event about a startup or liveness probe. Any other event gives an empty list. */
function probeEventOf(event: Event): readonly ProbeEvent[] {
  const { reason, series } = event;
  // Kubernetes merges events that differ only in details such as a port, and adds this prefix.
  const message = event.message?.replace(/^\(combined from similar events\): /, '') ?? '';
  const [, killedContainer, probeOfKill] = reason === 'Killing' ? (killMessage.exec(message) ?? []) : [];
  const [, probeOfFailure] = reason === 'Unhealthy' ? (failureMessage.exec(message) ?? []) : [];
  const probe = (probeOfKill ?? probeOfFailure)?.toLowerCase();
  if (probe !== 'liveness' && probe !== 'startup') return [];
  // The field path is `spec.containers{cart}` or `spec.initContainers{proxy}`.
  const [, containerInPath] = /\{(.+)\}$/.exec(event.involvedObject?.fieldPath ?? '') ?? [];
  const container = containerInPath ?? killedContainer ?? '';
  const count = series?.count ?? event.count ?? 1;
  const { last, first = last } = eventTimes(event);
  return [{ about: probeOfKill ? 'kill' : 'failure', probe, container, count, first, last, message }];
}
