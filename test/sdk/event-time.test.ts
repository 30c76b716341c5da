import t from 'tap';
import type { Event } from '../../src/resources/event.ts';
import { eventTime, eventTimes } from '../../src/sdk/time.ts';

const timeOf = (event: object, metadata: object = {}): string | undefined =>
  eventTime({ kind: 'Event', apiVersion: 'v1', metadata: { name: 'e1', ...metadata }, ...event } as Event);

t.test('the newest time field of an event takes precedence', async t => {
  const lastObservedTime = '2026-01-01T11:59:00Z';
  t.equal(timeOf({ series: { lastObservedTime }, lastTimestamp: '2026-01-01T11:00:00Z' }), lastObservedTime);
  t.equal(timeOf({ firstTimestamp: '2026-01-01T10:00:00Z' }), '2026-01-01T10:00:00Z');
  t.equal(timeOf({}, { creationTimestamp: '2026-01-01T10:00:00Z' }), undefined);
});

t.test('where the clock of a component is behind, the time of the API server counts', async t => {
  const seen = { lastTimestamp: '2026-01-01T10:59:00Z' };
  t.equal(timeOf(seen, { creationTimestamp: '2026-01-01T11:59:00Z' }), '2026-01-01T11:59:00Z');
  t.equal(
    timeOf(seen, {
      creationTimestamp: '2026-01-01T11:10:00Z',
      managedFields: [{ manager: 'kubelet', owns: [], time: '2026-01-01T11:59:00Z' }],
    }),
    '2026-01-01T11:59:00Z',
    'it was written again since',
  );
  t.equal(timeOf(seen, { creationTimestamp: '2026-01-01T11:00:30Z' }), seen.lastTimestamp, 'it came late');
  t.equal(timeOf(seen, { creationTimestamp: '2026-01-01T10:00:00Z' }), seen.lastTimestamp, 'it came back');
});

t.test('the first time is shifted together with the last time', async t => {
  const event = {
    kind: 'Event',
    apiVersion: 'v1',
    metadata: { name: 'e1', creationTimestamp: '2026-01-01T11:59:00Z' },
    firstTimestamp: '2026-01-01T10:50:00Z',
    lastTimestamp: '2026-01-01T10:59:00Z',
  } as Event;
  t.same(eventTimes(event), { first: '2026-01-01T11:50:00Z', last: '2026-01-01T11:59:00Z' });
});
