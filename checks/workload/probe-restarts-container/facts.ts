import { countProbeEvents, crashLoopOf, type ProbedContainer, type ProbeEvent } from 'kubefault/sdk';

/** How often a probe killed a container. `message` is an id of the messages of the check. */
interface Kills {
  readonly message: 'startup' | 'liveness' | 'startedAtLast';
  readonly count: number;
  /** The time of the first known kill (RFC 3339). */
  readonly since: string | undefined;
}

/**
 * Counts how often a probe killed a container. Undefined: fewer than `fewest` kills count within `window`
 * (milliseconds).
 *
 * Kills by the startup probe always count. Kills by the liveness probe count only if the container is in a crash loop.
 * If not, workload/liveness-restarts reports them. `isSettled`: has a container that started at this time run
 * long enough to count as recovered?
 */
export function killsOf(
  { container, status = {} }: ProbedContainer,
  events: readonly ProbeEvent[],
  {
    fewest,
    isSettled,
    window,
  }: {
    readonly fewest: number;
    readonly isSettled: (startedAt: string) => boolean;
    readonly window: number;
  },
): Kills | undefined {
  const killsBy = (probe: ProbeEvent['probe']): Omit<Kills, 'message'> => {
    const ofProbe = events.filter(event => event.probe === probe && event.container === container.name);
    return countProbeEvents(ofProbe, window).kills;
  };
  const startup = killsBy('startup');
  const liveness = killsBy('liveness');
  if (liveness.count >= fewest && crashLoopOf(status, isSettled)) return { message: 'liveness', ...liveness };
  if (startup.count < fewest) return undefined;
  const hasStarted = status.state?.running && status.started === true;
  return { message: hasStarted ? 'startedAtLast' : 'startup', ...startup };
}
