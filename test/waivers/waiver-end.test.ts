import t from 'tap';
import { waiverEnd } from '../../src/waivers/waiver-end.ts';

t.test('a date expires at the end of its day in UTC, and a time expires exactly then', async t => {
  const ends = {
    '2027-01-31': '2027-02-01T00:00:00.000Z',
    '2028-02-29': '2028-03-01T00:00:00.000Z',
    '2027-01-31T18:00:00Z': '2027-01-31T18:00:00.000Z',
    '2027-01-31T18:00:00.5+02:00': '2027-01-31T16:00:00.500Z',
  };
  for (const [until, end] of Object.entries(ends))
    t.equal(new Date(waiverEnd(until) ?? Number.NaN).toISOString(), end, until);
});

t.test('an invalid date and a time without a time zone are refused', async t => {
  for (const until of [
    '',
    'never',
    '2027',
    '2027-1-31',
    '2027-02-29',
    '2027-02-30',
    '2027-04-31',
    '2027-13-01',
    '2027-00-10',
    '2027-01-31T18:00:00',
    '2027-01-31 18:00:00Z',
    '2027-01-31T24:00:00Z',
    '2027-01-31T18:60:00Z',
    '2027-02-30T18:00:00Z',
    '2027-01-31T18:00:00+99:00',
    '+012027-01-31',
    ' 2027-01-31',
    '2027-01-31\n',
    '31.01.2027',
  ])
    t.equal(waiverEnd(until), undefined, JSON.stringify(until));
});
