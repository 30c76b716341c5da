import { PodLog } from '../documents/pod-log.ts';
import type { Pod } from '../resources/pod.ts';
import { plural } from '../text/plural.ts';
import { type ContainerStatus, containerStatuses } from './pods.ts';
import type { Reader } from './reader.ts';
import { excerpt } from './text.ts';

/** A container that restarts often, or that may do so because its status is incomplete. */
export interface FrequentRestarts {
  readonly container: string;
  /** The number of restarts in words: `6 times`, or `an unknown number of times`. */
  readonly times: string;
  /** The end of the last run. Undefined: the status of the Pod does not say when the run ended. */
  readonly last: { readonly endedAt: string; readonly exitCode: number | string } | undefined;
}

/**
 * The containers that have restarted more than `most` times, and that last restarted recently. `isLately` says whether
 * a timestamp is recent.
 *
 * The kubelet keeps only the end of the last run, and one count for the whole life of the Pod.
 */
export const frequentRestarts = (
  pod: Pod,
  most: number,
  isLately: (time: string) => boolean,
): readonly FrequentRestarts[] =>
  containerStatuses(pod).flatMap(({ name: container = '', restartCount: restarts, state, lastState }) => {
    if (restarts !== undefined && restarts <= most) return [];
    const { finishedAt: endedAt, exitCode = 'unknown' } = state?.terminated ?? lastState?.terminated ?? {};
    // If the end of the last run is not recorded, it was before the start of the current run.
    const endedBy = endedAt ?? state?.running?.startedAt;
    if (endedBy !== undefined && !isLately(endedBy)) return [];
    const times = restarts === undefined ? 'an unknown number of times' : plural(restarts, 'time');
    return { container, times, last: endedAt === undefined ? undefined : { endedAt, exitCode } };
  });

/**
 * A container that crashes again and again. The container waits for the next attempt (`backOff`), or is between two
 * crashes (`flapping`).
 */
export interface CrashLoop {
  readonly message: 'backOff' | 'flapping';
  readonly data: { readonly container: string; readonly restarts: string; readonly exitCode: number | string };
  /** The time of the latest crash (RFC 3339). Kubernetes does not record the time of the first crash. */
  readonly since: string | undefined;
}

/** A container with fewer restarts does not count as a crash loop, because most such containers recover. */
const fewestRestarts = 3;

/**
 * Is the container in a crash loop? Undefined: no. `unknown`: nothing says how the container last ended.
 *
 * Between two attempts, the container is running or terminated for a moment. `hasRecovered` says whether a container
 * that started at this time has run long enough to count as recovered. A missing value counts as the worse case.
 */
export function crashLoopOf(
  { name: container = '', restartCount, state, lastState }: ContainerStatus,
  hasRecovered: (startedAt: string) => boolean,
): CrashLoop | 'unknown' | undefined {
  const lastRun = state?.terminated ?? lastState?.terminated;
  const restarts = restartCount === undefined ? 'an unknown number of restarts' : plural(restartCount, 'restart');
  const data = { container, restarts, exitCode: lastRun?.exitCode ?? 'unknown' };
  if (state?.waiting?.reason === 'CrashLoopBackOff') return { message: 'backOff', data, since: lastRun?.finishedAt };
  const hasRestartedOften = restartCount === undefined || restartCount >= fewestRestarts;
  if (state?.waiting || !hasRestartedOften) return undefined;
  const hasEndedWell = lastRun?.exitCode === 0 || ranLong(lastRun);
  if (hasEndedWell) return undefined;
  const startedAt = state?.running?.startedAt;
  if (startedAt && hasRecovered(startedAt)) return undefined;
  return lastRun ? { message: 'flapping', data, since: lastRun.finishedAt } : 'unknown';
}

/**
 * Did a container run for at least ten minutes? The kubelet then resets its back-off, and the crash loop has ended.
 * https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy
 */
const ranLong = (
  run: { readonly startedAt?: string | undefined; readonly finishedAt?: string | undefined } = {},
): boolean => Date.parse(run.finishedAt ?? '') - Date.parse(run.startedAt ?? '') >= 600_000;

/** A container that has run for this long has recovered, and is not between two crashes. */
const recoveryTime = '2m';

/**
 * Does a container of the Pod crash again and again? Without a readiness probe, the Pod is Ready for a moment between
 * two crashes. So no condition of the Pod or of its workload says how long the crashes have lasted.
 */
export function isInCrashLoop(pod: Pod, older: (timestamp: string, than: typeof recoveryTime) => boolean): boolean {
  const hasRecovered = (startedAt: string): boolean => older(startedAt, recoveryTime);
  // If `crashLoopOf` returns `unknown`, nothing proves a crash loop.
  return containerStatuses(pod).some(status => typeof crashLoopOf(status, hasRecovered) === 'object');
}

/** A line of evidence that says how a container last ended. Empty if the container never ended. */
export function describeEnd({ name, state, lastState }: ContainerStatus): readonly string[] {
  const { exitCode, reason, message, finishedAt } = state?.terminated ?? lastState?.terminated ?? {};
  if (exitCode === undefined) return [];
  const parts = [
    `container ${name} terminated at ${finishedAt ?? 'an unknown time'} with exit code ${exitCode}`,
    reason,
    exitCodeMeaning(exitCode),
    message && excerpt(message),
  ];
  return [parts.filter(Boolean).join('; ')];
}

const meaningsOfExitCodes: Readonly<Record<number, string>> = {
  0: 'success',
  1: 'an application error',
  2: 'an application error, or misuse of a shell command',
  126: 'the command is not executable',
  127: 'command not found',
  128: 'the runtime could not start the container',
  134: 'SIGABRT',
  137: 'SIGKILL: an OOM kill, a failed liveness probe, or killed by hand',
  139: 'SIGSEGV: a segmentation fault',
  143: 'SIGTERM: the container was asked to terminate',
  255: 'out of range, or the Node was restarted',
};

/**
 * The conventional meaning of a container's exit code. As in a shell, 128 + n means that signal n ended the process.
 * Undefined: the code has no conventional meaning.
 * https://tldp.org/LDP/abs/html/exitcodes.html
 */
export const exitCodeMeaning = (code: number): string | undefined => meaningsOfExitCodes[code];

/** Matches an error line of klog, zap, logrus, etcd or CoreDNS. */
const errorLine =
  /^[EF]\d{4} |level=(error|fatal)|"level":"(error|fatal|panic)"|\[(ERROR|FATAL|PANIC)\]|^(panic|error|fatal)\b/i;

/** Log lines that are shown. The last lines say why a program ended. */
const maxLines = 3;

/**
 * Lines of evidence from the log of the first container that is not ready or has restarted. Errors near the end of the
 * log are preferred to other lines. If the container runs again after a restart, the log of the previous run is read.
 */
export function* lastLogLines(pod: Pod, { read }: Pick<Reader<never, typeof PodLog>, 'read'>): Generator<string> {
  const { namespace = '', name } = pod.metadata;
  // A container that waits for its first start has no log.
  const troubled = containerStatuses(pod).find(
    ({ ready, restartCount = 0, state }) => restartCount > 0 || (!ready && !state?.waiting),
  );
  if (!troubled) return;
  // While a container waits for its restart, its current log is still the log of the last run.
  const previous = (troubled.restartCount ?? 0) > 0 && troubled.state?.running !== undefined;
  const container = troubled.name ?? '';
  const tail = read(PodLog, { namespace, pod: name, container, ...(previous && { previous }) })?.tail ?? [];
  const errors = tail.filter(({ text }) => errorLine.test(text));
  const usefulLines = errors.length > 0 ? errors : tail;
  for (const { at, text } of usefulLines.slice(-maxLines))
    yield `log of ${container}: ${at ? `${at.replace(/\.\d+/, '')} ` : ''}${excerpt(text)}`;
}

/** @deprecated Use `lastLogLines`. */
export const lastWords = lastLogLines;
