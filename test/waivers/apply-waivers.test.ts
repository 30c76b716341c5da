import t from 'tap';
import { anytime, type Interval } from '../../src/evidence/interval.ts';
import type { CheckResult } from '../../src/results/result.ts';
import type { Waiver } from '../../src/results/waiver.ts';
import { applyWaivers } from '../../src/waivers/apply-waivers.ts';
import { findingOf, gapOf, resultOf } from '../results/result-of.ts';

const at = (from: string, to = from): Interval => ({ from: Date.parse(from), to: Date.parse(to) });
const now = at('2027-01-15T12:00:00Z');
const terms = { now, failOn: 'high' as const };

const waiverOf = (more: Partial<Waiver> = {}): Waiver => ({
  check: 'service/a',
  on: 'Service shop/cart',
  reason: 'moves',
  owner: 'team-shop',
  until: '2027-01-31',
  checks: [more.check ?? 'service/a'],
  place: 'w.yaml:3:5',
  ...more,
});
const { on: _, ...anywhere } = waiverOf();
const gapWaiverOf = (more: Partial<Waiver> = {}): Waiver => ({ ...anywhere, verdict: 'inconclusive', ...more });

/** `says` lists the findings about the waivers themselves. */
function apply(
  result: CheckResult,
  waivers: readonly Waiver[],
  more: Partial<Parameters<typeof applyWaivers>[2]> = {},
): { result: CheckResult; own: CheckResult; says: readonly string[] } {
  const { results, own } = applyWaivers([result], waivers, { ...terms, ...more });
  const [only] = results;
  if (!only || !own) throw new Error('no result');
  return { result: only, own, says: own.findings.map(({ message, on }) => `${message} ${on.name}`) };
}
const gate = ({ verdict, gate }: CheckResult): readonly string[] => [verdict, gate];
const bad = resultOf({ findings: [findingOf()] });

t.test('a valid waiver turns a fail into a pass that lists the waived findings', async t => {
  const { result, own, says } = apply(bad, [waiverOf()]);
  t.same(gate(result), ['pass', 'ok']);
  t.same(result.findings[0]?.waiver, { reason: 'moves', owner: 'team-shop', until: '2027-01-31' });
  t.same([gate(own), says], [['pass', 'ok'], []]);
  t.notOk(bad.findings[0]?.waiver, 'what went in is not changed');
});

t.test('without waivers, results stay the same', async t => {
  t.same(applyWaivers([bad], [], terms), { results: [bad], own: undefined });
});

t.test('a waiver that does not match covers nothing', async t => {
  for (const other of [
    waiverOf({ on: 'Service other/cart' }),
    waiverOf({ on: 'Service cart' }),
    waiverOf({ on: 'Service shop/car' }),
    waiverOf({ on: 'Pod shop/cart' }),
    waiverOf({ on: 'Pod */*' }),
    waiverOf({ message: 'worse' }),
    waiverOf({ key: 'http' }),
    waiverOf({ check: 'service/b' }),
    gapWaiverOf(),
  ]) {
    const { result } = apply(bad, [other]);
    t.same(gate(result), ['fail', 'blocks'], JSON.stringify(other));
    t.notOk(result.findings[0]?.waiver);
  }
});

t.test('a waiver with a key or a message covers only matching findings', async t => {
  const two = resultOf({ findings: [findingOf({ key: 'http' }), findingOf({ key: 'grpc' })] });
  const { result } = apply(two, [waiverOf({ key: 'http' })]);
  t.same(
    result.findings.map(({ waiver }) => waiver !== undefined),
    [true, false],
  );
  t.same(gate(result), ['fail', 'blocks']);
  t.same(gate(apply(two, [waiverOf({ message: 'bad' })]).result), ['pass', 'ok']);
});

t.test('a waiver names the controller, and not its Pods', async t => {
  const lifted = findingOf({
    on: { kind: 'Deployment', namespace: 'shop', name: 'cart' },
    instances: [{ kind: 'Pod', namespace: 'shop', name: 'cart-5f7-x' }],
  });
  const result = resultOf({ findings: [lifted] });
  t.same(gate(apply(result, [waiverOf({ on: 'Pod shop/*' })]).result), ['fail', 'blocks']);
  t.same(gate(apply(result, [waiverOf({ on: 'Deployment shop/cart' })]).result), ['pass', 'ok']);
});

t.test('an expired waiver covers nothing', async t => {
  const rows: readonly (readonly [until: string, now: Interval, verdict: string, says: readonly string[]])[] = [
    ['2027-01-15', at('2027-01-15T23:59:59.999Z'), 'pass', []],
    ['2027-01-15', at('2027-01-16T00:00:00Z'), 'fail', ['expired service/a Service shop/cart']],
    ['2027-01-15T18:00:00+06:00', at('2027-01-15T11:59:59Z'), 'pass', []],
    ['2027-01-15T18:00:00+06:00', at('2027-01-15T12:00:00Z'), 'fail', ['expired service/a Service shop/cart']],
    [
      '2027-01-15',
      at('2027-01-15T23:00:00Z', '2027-01-16T00:00:00Z'),
      'fail',
      ['perhapsExpired service/a Service shop/cart'],
    ],
    ['2027-01-15', at('2027-01-15T22:00:00Z', '2027-01-15T23:00:00Z'), 'pass', []],
    ['2099-01-01', anytime, 'fail', ['perhapsExpired service/a Service shop/cart']],
    ['no day', now, 'fail', ['expired service/a Service shop/cart']],
  ];
  for (const [until, now, verdict, expected] of rows) {
    const { result, says } = apply(bad, [waiverOf({ until })], { now });
    t.same([result.verdict, says], [verdict, expected], `${until} at ${new Date(now.to || 0).toString()}`);
  }
});

t.test('the finding on an expired waiver has its expiry, owner and file position', async t => {
  const { own } = apply(bad, [waiverOf({ until: '2027-01-14' })]);
  t.match(own, { check: { id: 'kubefault/waivers' }, verdict: 'fail', gate: 'ok' });
  t.match(own.findings, [
    {
      id: 'kubefault/waivers | Waiver service/a Service shop/cart | expired',
      on: { kind: 'Waiver', name: 'service/a Service shop/cart' },
      text: 'expired after 2027-01-14 and covers nothing; owner team-shop: moves (w.yaml:3:5)',
      severity: 'medium',
      since: '2027-01-15T00:00:00.000Z',
      state: 'settled',
    },
  ]);
  t.equal(apply(bad, [waiverOf({ until: '2027-01-14' })], { failOn: 'medium' }).own.gate, 'blocks');
  const open = apply(bad, [waiverOf({ until: '2027-01-14' })], { now: anytime }).own.findings[0];
  t.match(open?.text, /covers nothing: whether it expired after 2027-01-14 is unknown.*--captured-at/);
});

t.test('the owner, reason and expiry of the first valid waiver are reported', async t => {
  const waivers = [
    waiverOf({ until: '2027-01-14', owner: 'over' }),
    waiverOf({ until: '2027-02-20', owner: 'first' }),
    waiverOf({ until: '2027-03-20', owner: 'second', on: 'Service shop/*' }),
  ];
  const { result, says } = apply(bad, waivers);
  t.equal(result.findings[0]?.waiver?.owner, 'first');
  t.same(says, ['expired service/a Service shop/cart'], 'the second one would cover it, and is not called unused');
});

t.test('a young finding can be waived without waiting for its grace', async t => {
  const young = resultOf({ findings: [findingOf({ state: 'unsettled' })] });
  t.same(gate(young), ['inconclusive', 'blocks']);
  t.same(gate(apply(young, [waiverOf()]).result), ['pass', 'ok']);
  t.same(gate(apply(young, [gapWaiverOf()]).result), ['inconclusive', 'blocks'], 'but it is nothing that was not seen');
});

t.test('a waived gap does not block, and the verdict stays inconclusive', async t => {
  const incomplete = resultOf({ gaps: [gapOf()] });
  t.same(gate(incomplete), ['inconclusive', 'blocks']);
  for (const waiver of [gapWaiverOf(), gapWaiverOf({ of: 'v1/Pod' })]) {
    const { result } = apply(incomplete, [waiver]);
    t.same(gate(result), ['inconclusive', 'ok']);
    t.same(result.waiver, { reason: 'moves', owner: 'team-shop', until: '2027-01-31' });
  }
  for (const other of [gapWaiverOf({ of: 'v1/Node' }), gapWaiverOf({ on: 'Pod */*' }), waiverOf(), anywhere]) {
    const { result } = apply(incomplete, [other]);
    t.same([gate(result), result.waiver], [['inconclusive', 'blocks'], undefined], JSON.stringify(other));
  }
});

t.test('all gaps must be waived, and the waiver that expires first counts', async t => {
  const incomplete = resultOf({ gaps: [gapOf(), gapOf({ of: 'v1/Node' })] });
  const pods = gapWaiverOf({ of: 'v1/Pod', until: '2027-03-31', owner: 'pods' });
  const nodes = gapWaiverOf({ of: 'v1/Node', until: '2027-02-20', owner: 'nodes' });
  t.same(gate(apply(incomplete, [pods]).result), ['inconclusive', 'blocks']);
  const { result, says } = apply(incomplete, [pods, nodes]);
  t.same([gate(result), result.waiver?.owner, says], [['inconclusive', 'ok'], 'nodes', []]);
  t.same(gate(apply(incomplete, [pods, { ...nodes, until: '2027-01-14' }]).result), ['inconclusive', 'blocks']);
});

t.test('undecided objects are waived one by one', async t => {
  const node = (name: string) => ({ kind: 'Node', name });
  const undecided = (count: number) => [{ reason: 'says two things', count, on: [node('a'), node('b')] }];
  const incomplete = resultOf({ undecided: undecided(2) });
  t.same(gate(apply(incomplete, [gapWaiverOf({ on: 'Node a' })]).result), ['inconclusive', 'blocks']);
  t.same(gate(apply(incomplete, [gapWaiverOf({ on: 'Node a' }), gapWaiverOf({ on: 'Node b' })]).result), [
    'inconclusive',
    'ok',
  ]);
  t.same(gate(apply(incomplete, [gapWaiverOf({ of: 'v1/Pod' })]).result), ['inconclusive', 'blocks']);
  t.same(gate(apply(incomplete, [gapWaiverOf()]).result), ['inconclusive', 'ok']);
  const more = resultOf({ undecided: undecided(12) });
  t.same(
    gate(apply(more, [gapWaiverOf({ on: 'Node *' })]).result),
    ['inconclusive', 'blocks'],
    'ten more have no name',
  );
  t.same(gate(apply(more, [gapWaiverOf()]).result), ['inconclusive', 'ok']);
});

t.test('a check that crashed is never waived', async t => {
  const broken = resultOf({ error: { message: 'TypeError' }, findings: [findingOf()], gaps: [gapOf()] });
  const { result } = apply(broken, [waiverOf(), gapWaiverOf()]);
  t.same([gate(result), result.waiver], [['error', 'blocks'], undefined]);
});

t.test('a waived finding hides no gap, and a waived gap hides no finding', async t => {
  const both = resultOf({ findings: [findingOf()], gaps: [gapOf()] });
  t.same(gate(apply(both, [waiverOf()]).result), ['inconclusive', 'blocks']);
  t.same(gate(apply(both, [gapWaiverOf()]).result), ['fail', 'blocks']);
  t.same(gate(apply(both, [waiverOf(), gapWaiverOf()]).result), ['inconclusive', 'ok']);
});

t.test('a waiver is unused only if its checks saw everything', async t => {
  const fine = resultOf();
  const unused = ['unused service/a Service shop/cart'];
  t.same(apply(fine, [waiverOf()]).says, unused);
  t.same(apply(resultOf({ examined: 0 }), [waiverOf()]).says, unused);
  t.same(apply(fine, [waiverOf()]).own.findings[0]?.severity, 'low');
  for (const [says, result] of [
    ['a gap', resultOf({ gaps: [gapOf()] })],
    ['undecided', resultOf({ undecided: [{ reason: 'x', count: 1, on: [] }] })],
    ['broken', resultOf({ error: { message: 'x' } })],
    ['another check', resultOf({}, 'service/b')],
  ] as const)
    t.same(apply(result, [waiverOf()]).says, [], says);
  t.same(apply(fine, [waiverOf()], { namespaces: ['shop'] }).says, unused);
  t.same(apply(fine, [waiverOf()], { namespaces: ['other'] }).says, [], 'its namespace was not looked at');
  t.same(apply(fine, [waiverOf({ on: 'Service sh*/cart' })], { namespaces: ['shop'] }).says, []);
  t.same(
    apply(fine, [waiverOf({ checks: ['service/a', 'service/b'] })]).says.filter(text => text.startsWith('unused')),
    [],
  );
  t.same(apply(fine, [gapWaiverOf({ of: 'v1/Pod' })]).says, ['unused service/a']);
  t.same(apply(fine, [waiverOf({ until: '2027-01-14' })]).says, ['expired service/a Service shop/cart'], 'once');
});

t.test('a waiver that is too broad covers findings, and is a finding itself', async t => {
  const rows: readonly (readonly [waiver: Waiver, why: RegExp | undefined])[] = [
    [waiverOf(), undefined],
    [waiverOf({ on: 'Service shop/*' }), undefined],
    [waiverOf({ on: 'Service */cart' }), undefined],
    [waiverOf({ check: 'service/*', checks: ['service/a'] }), /service\/\* is a pattern \(name one check\)/],
    [waiverOf({ check: 'service/a*', checks: ['service/a', 'service/ab'] }), /is a pattern/],
    [anywhere, /it matches every object/],
    [waiverOf({ on: 'Service */*' }), /it matches every Service/],
    [waiverOf({ on: 'Service **/**' }), /it matches every Service/],
    [waiverOf({ until: '2028-01-16' }), undefined],
    [waiverOf({ until: '2028-01-17' }), /it lasts for more than 366 days/],
  ];
  for (const [waiver, why] of rows) {
    const { result, own } = apply(bad, [waiver]);
    t.equal(result.verdict, 'pass');
    const broad = own.findings.filter(({ message }) => message === 'tooBroad');
    t.equal(broad.length, why ? 1 : 0, JSON.stringify(waiver));
    if (why) t.match(broad[0], { text: why, severity: 'medium' });
  }
  const node = resultOf({ findings: [findingOf({ on: { kind: 'Node', name: 'a' } })] });
  t.match(apply(node, [waiverOf({ on: 'Node *' })]).own.findings[0]?.text, /it matches every Node/);
  const incomplete = resultOf({ gaps: [gapOf()] });
  t.match(apply(incomplete, [gapWaiverOf()]).own.findings[0]?.text, /it accepts every gap of the check/);
  t.same(apply(incomplete, [gapWaiverOf({ of: 'v1/Pod' })]).says, []);
});

t.test('two waivers never make one finding', async t => {
  const waivers = [waiverOf(), waiverOf(), waiverOf({ message: 'bad' }), waiverOf({ key: 'http' }), gapWaiverOf()];
  const { own } = apply(resultOf(), waivers);
  const ids = own.findings.map(({ id }) => id);
  t.equal(new Set(ids).size, ids.length);
  t.equal(own.findings.filter(({ message }) => message === 'unused').length, waivers.length);
});

t.test('with onlyNew, a known finding does not block', async t => {
  const known = resultOf({ findings: [findingOf({ novelty: 'known' }), findingOf({ key: 'b', novelty: 'new' })] });
  t.equal(apply(known, [waiverOf({ key: 'b' })]).result.gate, 'blocks');
  t.equal(apply(known, [waiverOf({ key: 'b' })], { onlyNew: true }).result.gate, 'ok');
});
