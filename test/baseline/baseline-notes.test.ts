import t from 'tap';
import { baselineOf } from '../../src/baseline/baseline.ts';
import { baselineNotes, type ComparedRun } from '../../src/baseline/baseline-notes.ts';
import type { Report } from '../../src/results/report.ts';
import { resultOf } from '../results/result-of.ts';
import { reportOf } from './report-of.ts';

const notes = (then: Partial<Report>, now: Partial<ComparedRun>): readonly string[] =>
  baselineNotes(baselineOf(reportOf([resultOf()], then)), {
    cluster: 'kind-lab',
    checks: [{ id: 'service/a', version: 1 }],
    ...now,
  }).slice(1);

t.test('the same cluster and the same checks need no note', async t => {
  t.same(notes({}, {}), []);
  t.same(notes({ clusterUid: 'u' }, { clusterUid: 'u', cluster: 'renamed' }), [], 'the uid names it');
  t.same(notes({ clusterUid: 'u' }, {}), [], 'without one now, the name does');
});

t.test('a baseline of another cluster gives a note, and no error', async t => {
  t.match(notes({}, { cluster: 'kind-other' }), [/another cluster.*kind-lab then, kind-other now/]);
  t.match(notes({ clusterUid: 'u' }, { clusterUid: 'v' }), [
    /another cluster.*kind-lab \(u\) then, kind-lab \(v\) now/,
  ]);
});

t.test('changed, added and removed checks are named', async t => {
  t.match(notes({}, { checks: [{ id: 'service/a', version: 2 }] }), [
    /changed since the baseline.*service\/a from version 1 to 2/,
  ]);
  const others = Array.from({ length: 8 }, (_, i) => ({ id: `service/${i}`, version: 1 }));
  t.match(notes({}, { checks: others }), [
    /not in the baseline, .* count as new: service\/0, .*service\/4 and 3 more\./,
    /did not run now: service\/a\./,
  ]);
});

t.test('a baseline of some namespaces gives a note', async t => {
  const some = { namespaces: ['shop', 'pay'] };
  t.match(notes(some, {}), [/covers shop, pay only/]);
  t.match(notes(some, { namespaces: ['other'] }), [/only/]);
  t.same(notes(some, { namespaces: ['shop'] }), []);
  t.same(notes({}, { namespaces: ['shop'] }), []);
});
