import t from 'tap';
import { anytime, type Interval } from '../../src/evidence/interval.ts';
import { Table } from '../../src/evidence/table.ts';
import { Pod } from '../../src/resources/pod.ts';
import type { Waiver } from '../../src/results/waiver.ts';
import { gate } from '../../src/runner/gate.ts';
import { findingOf, resultOf } from '../results/result-of.ts';

const at = Date.parse('2027-01-15T12:00:00Z');
const table = (at: Interval): Table => new Table({ resource: Pod, objects: [], at });
const waiver: Waiver = {
  check: 'service/a',
  on: 'Service shop/cart',
  reason: 'moves',
  owner: 'team-shop',
  until: '2027-01-31',
  checks: ['service/a'],
  place: 'w.yaml:3:5',
};
const judged = (...times: readonly Interval[]): string | undefined =>
  gate([resultOf({ findings: [findingOf()] })], times.map(table), { failOn: 'high', waivers: [waiver] })[0]?.gate;

t.test('a waiver stays valid if a list is forbidden or not served, and so has no time', async t => {
  t.equal(judged({ from: at, to: at + 1000 }), 'ok');
  t.equal(judged({ from: at, to: at + 1000 }, anytime), 'ok');
  t.equal(judged(anytime), 'blocks', 'of a recording that nobody dated');
});
