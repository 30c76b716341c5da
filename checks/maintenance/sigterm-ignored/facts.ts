import type { Event, Pod } from 'kubefault/resources';
import { condition, eventTime, latest } from 'kubefault/sdk';

/** Time that a kubelet needs to remove a Pod whose containers have exited, seconds. */
const cleanUp = 10;

/**
 * How the earlier Pod with this name terminated. The event `Killing` gives the start. The controller creates the
 * new Pod at once when the old Pod is gone, so the creation of the new Pod gives the end.
 *
 * Undefined: the times do not show how long the old Pod took. The API server keeps events for an hour. The controller
 * also creates the new Pod later if it waits for another Pod, or if the StatefulSet was scaled down in between.
 */
export function stopOf(
  { metadata }: Pod,
  siblings: readonly Pod[],
  events: readonly Event[],
  grace: number,
): 'killed' | 'in-time' | undefined {
  const created = Date.parse(metadata.creationTimestamp ?? '');
  const begins = events
    .filter(
      ({ involvedObject, message, reason }) =>
        reason === 'Killing' &&
        message?.startsWith('Stopping container') &&
        involvedObject?.name === metadata.name &&
        involvedObject.uid !== metadata.uid,
    )
    .flatMap(event => eventTime(event) ?? [])
    .filter(time => Date.parse(time) <= created);
  const began = Date.parse(latest(begins) ?? '');
  const hasWaited = siblings.some(sibling => {
    const ready = Date.parse(condition(sibling, 'Ready')?.lastTransitionTime ?? '');
    return sibling.metadata.name !== metadata.name && ready > began && ready <= created;
  });
  const seconds = (created - began) / 1000;
  if (hasWaited || !(seconds <= grace + cleanUp)) return undefined;
  return seconds >= grace ? 'killed' : 'in-time';
}
