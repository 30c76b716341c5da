import { type ContainerStatus, countProbeEvents, type ProbeEvent } from 'kubefault/sdk';

/** The effect of a failed liveness probe. `message` is an id of the messages of the check. */
interface Liveness {
  readonly message: 'killed' | 'killedOften' | 'killedNotReady' | 'failing' | 'failingNotReady';
  readonly count: number;
  readonly since: string | undefined;
}

/** If the probe killed the container this often, the finding is more severe. */
const often = 3;

/**
 * Did the liveness probe kill the container, or fail often? The `events` are about this container, and not older than
 * `window` (milliseconds). Undefined: neither. `unknown`: the probe failed, and the termination is not reported.
 *
 * If there are many events, some are dropped, so the event of the kill can be missing. A termination by a signal
 * after a failed probe also counts as a kill. OOMKilled does not count.
 */
export function livenessOf(
  { ready, restartCount, state, lastState }: ContainerStatus,
  events: readonly ProbeEvent[],
  {
    isRecent,
    minFailures,
    window,
  }: {
    readonly isRecent: (time: string | undefined) => boolean;
    readonly minFailures: number;
    readonly window: number;
  },
): Liveness | 'unknown' | undefined {
  const { kills, failures } = countProbeEvents(events, window);
  const { count } = kills;
  const end = state?.terminated ?? lastState?.terminated;
  if (count > 0 || isKill(end)) {
    const since = kills.events.length > 0 ? kills.since : (failures.since ?? end?.finishedAt);
    const message = count >= often ? 'killedOften' : 'killed';
    return { message: ready === true ? message : 'killedNotReady', count: Math.max(1, count), since };
  }
  if (failures.count >= minFailures)
    return { message: ready === true ? 'failing' : 'failingNotReady', count: failures.count, since: failures.since };
  const isLost = failures.events.length > 0 && !end && restartCount !== 0 && isRecent(state?.running?.startedAt);
  return isLost ? 'unknown' : undefined;

  function isKill(end: NonNullable<ContainerStatus['lastState']>['terminated']): boolean {
    if (!end || !isRecent(end.finishedAt)) return false;
    const { exitCode = 137, finishedAt = '', reason = 'Error' } = end;
    const bySignal = reason === 'Error' && (exitCode === 137 || exitCode === 143);
    return bySignal && failures.events.some(({ first = '' }) => !(Date.parse(first) > Date.parse(finishedAt)));
  }
}
