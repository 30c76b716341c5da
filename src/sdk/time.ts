import type { Event, Metadata } from '../resources/index.ts';
import { excerpt } from './text.ts';

/** The latest of some RFC 3339 timestamps. Undefined: the list is empty. */
export const latest = (times: readonly string[]): string | undefined =>
  times.toSorted((a, b) => Date.parse(a) - Date.parse(b)).at(-1);

/** The earliest of some RFC 3339 timestamps. Undefined: the list is empty. */
export const earliest = (times: readonly string[]): string | undefined =>
  times.toSorted((a, b) => Date.parse(a) - Date.parse(b))[0];

/**
 * The latest of some RFC 3339 timestamps. Undefined if any of them is unknown, because the unknown time may be the
 * latest.
 */
export const later = (...times: readonly (string | undefined)[]): string | undefined =>
  times.some(time => time === undefined) ? undefined : latest(times as readonly string[]);

/** Moves an RFC 3339 timestamp by some milliseconds. A negative number gives an earlier time. */
export const shifted = (time: string, by: number): string =>
  new Date(Date.parse(time) + by).toISOString().replace('.000Z', 'Z');

/**
 * When a top-level field such as `spec` was last written (RFC 3339). The newest entry of `managedFields` that owns a
 * part of the field gives the time.
 *
 * Undefined: no entry says so, as in dumps of `kubectl get`. The current state may then be younger than the object.
 * https://kubernetes.io/docs/reference/using-api/server-side-apply/#field-management
 */
export const lastManaged = ({ managedFields = [] }: Metadata, field: string): string | undefined =>
  latest(managedFields.filter(({ owns }) => owns.includes(field)).flatMap(({ time }) => time ?? []));

/**
 * When a top-level field such as `spec` was last written (RFC 3339). If the object does not say, as in dumps of
 * `kubectl get`, the creation time of the object.
 */
export const lastWritten = (metadata: Metadata, field: string): string | undefined =>
  lastManaged(metadata, field) ?? metadata.creationTimestamp;

/** Milliseconds that an event can take to reach the API server, because a client retries for two minutes. */
const longestDelivery = 120_000;

/**
 * When an event was first and last seen (RFC 3339), by the clock of the API server. Undefined if the event does not
 * say.
 *
 * A component writes these times by its own clock. If the API server stored the event minutes after the last time, the
 * clock of the component is behind. Both times are then corrected.
 * https://kubernetes.io/docs/reference/kubernetes-api/cluster-resources/event-v1/
 */
export function eventTimes(event: Event): { readonly first: string | undefined; readonly last: string | undefined } {
  const { metadata = { name: '' }, series, count = 1, firstTimestamp, lastTimestamp, eventTime } = event;
  const first = firstTimestamp ?? eventTime;
  const happenedOnce = (series?.count ?? count) <= 1;
  const last = series?.lastObservedTime ?? lastTimestamp ?? (happenedOnce ? first : undefined);
  const { creationTimestamp, managedFields = [] } = metadata;
  const storedAt = latest([creationTimestamp, ...managedFields.map(({ time }) => time)].flatMap(time => time ?? []));
  const delay = Date.parse(storedAt ?? '') - Date.parse(last ?? '');
  return delay > longestDelivery ? { first: first && shifted(first, delay), last: storedAt } : { first, last };
}

/** When an event was last seen (RFC 3339). See `eventTimes`. */
export const eventTime = (event: Event): string | undefined => eventTimes(event).last;

/** Sorts events by when they were last seen, oldest first. An event without a time counts as new. */
export const oldestFirst = (events: readonly Event[]): readonly Event[] => {
  const timeOf = (event: Event): number => Date.parse(eventTime(event) ?? '') || Infinity;
  return events.toSorted((a, b) => timeOf(a) - timeOf(b));
};

/** A line of evidence: `2026-01-01T11:59:00Z BackOff: Back-off pulling image "web:2"`. */
export const formatEvent = (event: Event): string =>
  `${eventTime(event) ?? 'at an unknown time'} ${event.reason}: ${excerpt(event.message ?? '', 300)}`;

/**
 * Estimates how often something happened within `window` milliseconds. One event can count repetitions over many days,
 * because the event is kept for as long as it repeats. If an event covers more time than the window, its repetitions
 * count as evenly spread.
 */
export const countWithin = (
  events: readonly { readonly count: number; readonly first: string | undefined; readonly last: string | undefined }[],
  window: number,
): number =>
  events
    .map(({ count, first = '', last = '' }) => {
      const span = Date.parse(last) - Date.parse(first);
      return span > window ? Math.max(1, Math.floor((count * window) / span)) : count;
    })
    .reduce((sum, count) => sum + count, 0);
