import t from 'tap';
import { later, latest } from '../../src/sdk/time.ts';

t.test('times are compared as times, not as text', async t => {
  t.equal(latest(['2026-01-01T12:00:00Z', '2026-01-01T13:00:00+02:00']), '2026-01-01T12:00:00Z');
  t.equal(latest(['2026-01-01T12:00:00Z', '2026-01-01T12:00:00.000001Z'])?.length, 27);
  t.equal(latest([]), undefined);
});

t.test('the latest of several times is unknown if any time is unknown', async t => {
  t.equal(later('2026-01-01T12:00:00Z', '2026-01-01T13:00:00Z'), '2026-01-01T13:00:00Z');
  t.equal(later('2026-01-01T12:00:00Z', undefined), undefined);
});
