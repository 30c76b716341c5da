import t from 'tap';
import { blockReason, gateRun, worstExit } from '../../src/results/gate.ts';
import type { CheckResult } from '../../src/results/result.ts';
import { findingOf, gapOf, resultOf } from './result-of.ts';

const waiver = { reason: 'moves', owner: 'team', until: '2027-01-31' };
const error = { message: 'TypeError' };
const undecided = [{ reason: 'x', count: 1, on: [{ kind: 'Node', name: 'a' }] }];
type Row = readonly [says: string, result: Partial<CheckResult>, always: unknown, onlyNew: unknown];

const rows: readonly Row[] = [
  ['nothing', {}, undefined, undefined],
  ['a finding', { findings: [findingOf()] }, 'finding', 'finding'],
  ['a known finding', { findings: [findingOf({ novelty: 'known' })] }, 'finding', undefined],
  ['a new finding', { findings: [findingOf({ novelty: 'new' })] }, 'finding', 'finding'],
  ['a waived finding', { findings: [findingOf({ waiver })] }, undefined, undefined],
  ['a waived finding that is new', { findings: [findingOf({ waiver, novelty: 'new' })] }, undefined, undefined],
  [
    'a waived finding beside another',
    { findings: [findingOf({ waiver }), findingOf({ key: 'b', novelty: 'known' })] },
    'finding',
    undefined,
  ],
  ['an unsettled finding', { findings: [findingOf({ state: 'unsettled' })] }, 'could-not-tell', 'could-not-tell'],
  ['a waived unsettled finding', { findings: [findingOf({ state: 'unsettled', waiver })] }, undefined, undefined],
  [
    'a known unsettled finding',
    { findings: [findingOf({ state: 'unsettled', novelty: 'known' })] },
    'could-not-tell',
    undefined,
  ],
  ['a mild finding', { findings: [findingOf({ severity: 'medium' })] }, undefined, undefined],
  ['a gap', { gaps: [gapOf()] }, 'could-not-tell', 'could-not-tell'],
  ['an undecided object', { undecided }, 'could-not-tell', 'could-not-tell'],
  ['a known gap', { gaps: [gapOf()], novelty: 'known' }, 'could-not-tell', undefined],
  ['a new gap', { gaps: [gapOf()], novelty: 'new' }, 'could-not-tell', 'could-not-tell'],
  ['a waived gap', { gaps: [gapOf()], waiver }, undefined, undefined],
  ['a waived gap hides no finding', { gaps: [gapOf()], waiver, findings: [findingOf()] }, 'finding', 'finding'],
  [
    'a waived finding hides no gap',
    { gaps: [gapOf()], findings: [findingOf({ waiver })] },
    'could-not-tell',
    'could-not-tell',
  ],
  [
    'a known finding hides no gap',
    { gaps: [gapOf()], findings: [findingOf({ novelty: 'known' })] },
    'finding',
    'could-not-tell',
  ],
  [
    'a known gap hides no finding',
    { gaps: [gapOf()], novelty: 'known', findings: [findingOf()] },
    'finding',
    'finding',
  ],
  [
    'a waived gap hides no unsettled finding',
    { gaps: [gapOf()], waiver, findings: [findingOf({ state: 'unsettled' })] },
    'could-not-tell',
    'could-not-tell',
  ],
  ['an error', { error }, 'could-not-tell', 'could-not-tell'],
  ['an error is never waived', { error, waiver, gaps: [gapOf()] }, 'could-not-tell', 'could-not-tell'],
  ['a known error', { error, novelty: 'known' }, 'could-not-tell', undefined],
];

for (const [says, parts, always, onlyNew] of rows)
  t.test(`${says}: ${always ?? 'does not block'}, with onlyNew ${onlyNew ?? 'does not block'}`, async t => {
    t.equal(blockReason(resultOf(parts), 'high'), always);
    t.equal(blockReason(resultOf(parts), 'high', true), onlyNew);
    t.equal(blockReason(resultOf(parts), 'never', true), undefined);
  });

const failing = resultOf({ findings: [findingOf()] }, 'service/a');
const undecidedCheck = resultOf({ gaps: [gapOf()] }, 'service/b');
const fine = resultOf({}, 'service/c');
const exit = (...args: Parameters<typeof gateRun>): number => gateRun(...args).exit;

t.test('a signal takes precedence over exit code 1, 1 over 3, and 3 over 0', async t => {
  t.equal(exit([fine], { failOn: 'high', absent: [] }), 0);
  t.equal(exit([fine, undecidedCheck], { failOn: 'high', absent: [] }), 3);
  t.equal(exit([fine], { failOn: 'high', absent: ['no Node is Ready'] }), 3);
  t.equal(exit([undecidedCheck, failing], { failOn: 'high', absent: ['x'] }), 1);
  t.equal(exit([failing], { failOn: 'high', absent: [], signal: 143 }), 143);
  t.equal(exit([fine], { failOn: 'high', absent: [], signal: 130 }), 130);
  t.equal(exit([failing], { failOn: 'never', absent: [] }), 0);
});

t.test('the end of a run lists every reason', async t => {
  const { reasons, verdicts, interrupted } = gateRun([failing, undecidedCheck, fine], {
    failOn: 'high',
    absent: ['gone'],
    signal: 130,
  });
  t.equal(reasons.length, 4);
  t.match(verdicts, { fail: 1, inconclusive: 1, pass: 1 });
  t.equal(interrupted, true);
});

t.test('the exit code of several runs is the worst one', async t => {
  const rows = [
    [[], 0],
    [[0, 0], 0],
    [[0, 3], 3],
    [[3, 1, 0], 1],
    [[1, 143, 3], 143],
    [[1, 2], 2],
    [[130, 4], 4],
  ] as const;
  for (const [exits, worst] of rows) t.equal(worstExit(exits), worst, exits.join());
});
