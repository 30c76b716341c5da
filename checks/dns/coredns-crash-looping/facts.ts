import type { Pod } from 'kubefault/resources';
import { containerStatuses, frequentRestarts, plural } from 'kubefault/sdk';

interface Crash {
  /** The name of the container that crashes. '' means the whole Pod. */
  readonly key: string;
  readonly problem: string;
  readonly since: string | undefined;
}

/** Finds what crashes in a Pod. 'unknown': a container restarted often, and its last termination time is unknown. */
export function crashesOf(
  pod: Pod,
  maxRestarts: number,
  isRecent: (time: string) => boolean,
): readonly Crash[] | 'unknown' {
  const looping = containerStatuses(pod).flatMap(({ name: container = '', state, lastState, restartCount }) => {
    if (state?.waiting?.reason !== 'CrashLoopBackOff') return [];
    const { exitCode = 'unknown', finishedAt: since } = lastState?.terminated ?? {};
    const restarts = restartCount === undefined ? 'an unknown number of restarts' : plural(restartCount, 'restart');
    const problem = `container ${container} is in CrashLoopBackOff after ${restarts}, last exit code ${exitCode}`;
    return { key: container, problem, since };
  });
  if (looping.length > 0) return looping;
  if (pod.status?.phase === 'Failed') return [{ key: '', problem: 'the Pod is in phase Failed', since: undefined }];
  const restarting = frequentRestarts(pod, maxRestarts, isRecent);
  if (restarting.some(({ last }) => last === undefined)) return 'unknown';
  return restarting.map(({ container, times, last }) => {
    const end = `most recently at ${last?.endedAt} with exit code ${last?.exitCode}`;
    return { key: container, problem: `container ${container} has restarted ${times}, ${end}`, since: last?.endedAt };
  });
}
