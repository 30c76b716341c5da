import { type LogLine, PodLog, type PodLogKey, PodLogSample } from '../documents/pod-log.ts';
import { ownerOf, Pod } from '../resources/index.ts';
import { formatRef, toRef } from '../resources/to-ref.ts';
import { prefetch } from './define-check.ts';
import { type ContainerStatus, containerStatuses, isLive, isReady } from './pods.ts';
import type { Reader } from './reader.ts';

/**
 * The lines of a container that may say what its program lacks. Reading `lines` ends the examination as inconclusive if
 * the log was not seen. So report first what other evidence proves.
 */
export interface SearchedLog {
  readonly container: string;
  /** True: the container is not Ready, or was restarted in the last hour. False: the log belongs to the sample. */
  readonly isTroubled: boolean;
  readonly lines: readonly LogLine[];
}

/** The functions of a check's context that `searchedLogs` calls. */
interface LogContext extends Pick<Reader<typeof Pod, typeof PodLog | typeof PodLogSample>, 'derive' | 'read'> {
  readonly older: (timestamp: string, than: '1h') => boolean;
}

/**
 * The logs of a Pod that can explain a problem. If a container has trouble, its logs are read as far back as they are
 * kept, and a log that cannot be read is a gap. If all containers look healthy, recent lines are read as a sample: from
 * one Pod of each workload, and from a limited number of containers.
 */
export function searchedLogs(pod: Pod, { derive, older, read }: LogContext): readonly SearchedLog[] {
  const troubled = isCalm(pod) ? [] : logsOfTrouble(pod, startedAt => older(startedAt, '1h'));
  if (troubled.length > 0) {
    prefetch(read, PodLog, troubled);
    return troubled.map(key => ({
      container: key.container,
      isTroubled: true,
      get lines(): readonly LogLine[] {
        return read(PodLog, key)?.tail ?? [];
      },
    }));
  }
  return sampledLogs(pod, { derive, read });
}

/** The recent lines of the containers of a Ready Pod. Empty if the Pod is not in the sample. */
export function sampledLogs(
  pod: Pod,
  { derive, read }: Pick<Reader<typeof Pod, typeof PodLogSample>, 'derive' | 'read'>,
): readonly SearchedLog[] {
  if (!derive(podsToSample).has(pod)) return [];
  const { namespace = '', name } = pod.metadata;
  const sample = (pod.spec?.containers ?? []).map(container => ({
    namespace,
    pod: name,
    container: container.name ?? '',
  }));
  prefetch(read, PodLogSample, sample);
  return sample.map(key => ({ container: key.container, isTroubled: false, lines: read(PodLogSample, key) ?? [] }));
}

/** Are all containers Ready that have started, and was none restarted? Most Pods are like this. */
function isCalm({ status }: Pod): boolean {
  const isUntroubled = ({ ready, restartCount }: ContainerStatus): boolean => ready === true && restartCount === 0;
  return !status?.initContainerStatuses?.length && (status?.containerStatuses ?? []).every(isUntroubled);
}

/**
 * The logs of the containers that have started, and that are not Ready or were restarted recently. A container that
 * succeeded does not count. `isOld` says whether a start is long ago.
 */
function logsOfTrouble(pod: Pod, isOld: (startedAt: string) => boolean): readonly PodLogKey[] {
  return containerStatuses(pod).flatMap(({ name: container = '', ready, restartCount, state, lastState }) => {
    const restarted = restartCount !== 0 && lastState?.terminated !== undefined;
    const started = state?.running !== undefined || state?.terminated !== undefined || restarted;
    if (!started || state?.terminated?.exitCode === 0) return [];
    const startedAt = state?.running?.startedAt;
    if (ready === true && (!restarted || (startedAt !== undefined && isOld(startedAt)))) return [];
    const log = { namespace: pod.metadata.namespace ?? '', pod: pod.metadata.name, container };
    return restarted ? [log, { ...log, previous: true }] : [log];
  });
}

/** A fact for `derive`: a Ready Pod of each workload. Static Pods are left out, because other checks read their logs. */
export const podsToSample = ({ list }: Pick<Reader<typeof Pod>, 'list'>): { readonly has: (pod: Pod) => boolean } => {
  const byNamespace = new Map<string, ReadonlySet<string>>();
  const chosenIn = (namespace: string): ReadonlySet<string> => {
    const known = byNamespace.get(namespace);
    if (known) return known;
    const chosen = new Map<string, string>();
    for (const pod of list(Pod, { namespace })) {
      const owner = ownerOf(pod);
      if (!isLive(pod) || !isReady(pod) || owner?.kind === 'Node') continue;
      const workload = formatRef(owner ?? toRef(pod));
      if (!chosen.has(workload)) chosen.set(workload, pod.metadata.name);
    }
    const names = new Set(chosen.values());
    byNamespace.set(namespace, names);
    return names;
  };
  return { has: ({ metadata: { namespace = '', name } }) => chosenIn(namespace).has(name) };
};

/**
 * The lines of a log that match a pattern. If the container looks healthy, a few lines prove little: fewer than `fewest`
 * lines do not count. Neither do complaints that have stopped: the program is silent for longer than it complained, or
 * for minutes.
 */
export function complaintsIn(
  { lines, isTroubled }: SearchedLog,
  isComplaint: (text: string) => boolean,
  { fewest, older }: { readonly fewest: number; readonly older: (timestamp: string, than: number) => boolean },
): readonly LogLine[] {
  const complaints = lines.filter(({ text }) => isComplaint(text));
  if (isTroubled) return complaints;
  if (complaints.length < fewest) return [];
  const [first, last] = [complaints[0]?.at, complaints.at(-1)?.at];
  // Lines without times may be as old as the container. Many programs complain only while they start.
  if (first === undefined || last === undefined) return [];
  const duration = Date.parse(last) - Date.parse(first);
  const longestSilence = Math.min(Math.max(duration, shortestSilence), 180_000);
  return older(last, longestSilence) ? [] : complaints;
}

/** Milliseconds. A program that tries again and again waits up to this long in between. */
const shortestSilence = 20_000;
