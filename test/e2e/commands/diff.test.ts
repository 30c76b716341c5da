import t, { type Test } from 'tap';
import type { CheckResult } from '../../../src/results/result.ts';
import { reportOf } from '../../baseline/report-of.ts';
import { findingOf, gapOf, resultOf } from '../../results/result-of.ts';
import { withoutStack } from '../without-stack.ts';

const print = (...results: readonly CheckResult[]): string => JSON.stringify(reportOf(results));
const folder = (t: Test): string =>
  t.testdir({
    'fine.json': print(resultOf()),
    'bad.json': print(resultOf({ findings: [findingOf()] })),
    'blind.json': print(resultOf({ gaps: [gapOf()] })),
    'hostile.json': print(
      resultOf({
        findings: [findingOf({ text: '\u001b[31mred\n::error::x', on: { kind: 'Pod', name: 'a\u001b[2J' } })],
      }),
    ),
    'part.json': JSON.stringify(reportOf([resultOf()], { shard: { index: 1, of: 3 } })),
    'interrupted.json': JSON.stringify(reportOf([resultOf()], { exit: 130 })),
    'config.yaml': 'profile: all\n',
  });

t.test('the exit code says whether something new blocks', async t => {
  const cwd = folder(t);
  for (const [before, after, exit, says] of [
    [
      'fine',
      'bad',
      1,
      /^BLOCKED\n {2}1 check has new findings of severity high or worse\n.*New: 1\n {2}✗ high {5}Service shop\/cart: is bad \(service\/a\)\n/s,
    ],
    ['bad', 'bad', 0, /^OK: nothing new blocks\n.*Still present: 1\n {2}· high/s],
    ['bad', 'fine', 0, /^OK.*Fixed: 1\n {2}✓ high/s],
    [
      'bad',
      'blind',
      3,
      /^COULD NOT TELL.*Gone, but not examined again: 1\n {2}\? .*service\/a is inconclusive.*Changed verdicts: 1\n {2}\? service\/a: fail, now inconclusive/s,
    ],
    ['blind', 'blind', 0, /^OK/],
    ['fine', 'part', 3, /^COULD NOT TELL\n {2}the second report is part 1 of 3: the other parts were not examined/],
  ] as const) {
    const ended = await withoutStack(t, ['diff', `${before}.json`, `${after}.json`], { cwd });
    t.same([ended.exit, ended.stderr], [exit, ''], `${before} to ${after}`);
    t.match(ended.stdout, says);
  }
});

t.test('Markdown has the same content, and text from the cluster is escaped', async t => {
  const cwd = folder(t);
  const { exit, stdout } = await withoutStack(t, ['diff', 'fine.json', 'bad.json', '-o', 'markdown'], { cwd });
  t.equal(exit, 1);
  t.match(stdout, /^### ❌ BLOCKED: `.*`\n.*#### New: 1\n\n- ✗ high `Service shop\/cart`: is bad \(service\/a\)\n/s);
  const hostile = await withoutStack(t, ['diff', 'fine.json', 'hostile.json', '-o', 'markdown'], { cwd });
  t.notMatch(hostile.stdout, /^::error/m);
});

t.test('a finding is counted with its cause, if both are new', async t => {
  const [cause, effect] = [findingOf(), findingOf({ text: 'is an effect' })].map((finding, i) => ({
    ...finding,
    id: `f${i}`,
  }));
  if (!cause || !effect) throw new Error('a finding is missing');
  const explains = [{ finding: 'f1', by: 'f0', relation: 'owner' as const, via: [], also: [] }];
  const report = reportOf([resultOf({ findings: [cause, effect] })], {
    causes: [{ finding: 'f0', explains, possibly: [] }],
  });
  const cwd = t.testdir({ 'old.json': print(resultOf()), 'new.json': JSON.stringify(report) });
  const { stdout } = await withoutStack(t, ['diff', 'old.json', 'new.json'], { cwd });
  t.match(stdout, /New: 1\n {2}✗ high {5}Service shop\/cart: is bad \(service\/a\), explains 1 finding\n/);
});

t.test('JSON has the same content', async t => {
  const { exit, stdout } = await withoutStack(t, ['diff', 'fine.json', 'bad.json', '-o', 'json'], { cwd: folder(t) });
  t.equal(exit, 1);
  t.match(JSON.parse(stdout), { exit: 1, added: [{ check: 'service/a', blocks: true }], fixed: [], notLookedAt: [] });
});

t.test('control sequences from the cluster do not reach the terminal', async t => {
  const { stdout } = await withoutStack(t, ['diff', 'fine.json', 'hostile.json'], { cwd: folder(t) });
  t.notMatch(stdout, /[\u0000-\u0009\u000b-\u001f]/);
  t.notMatch(stdout, /^\s*::/m);
});

t.test('an incomplete report is refused in one line, with a hint', async t => {
  const cwd = folder(t);
  for (const [file, reason] of [
    ['gone.json', 'gone\\.json: no such file or directory'],
    ['config.yaml', 'config\\.yaml: the file is not valid JSON: .*'],
    ['interrupted.json', 'interrupted\\.json: the run exited with code 130, interrupted: the report is incomplete'],
    ['-', 'standard input: the file is empty'],
  ] as const)
    for (const args of [
      ['diff', 'fine.json', file],
      ['diff', file, 'fine.json'],
      ['baseline', 'write', file],
    ]) {
      const { exit, stdout, stderr } = await withoutStack(t, args, { cwd });
      t.same([exit, stdout], [2, ''], args.join(' '));
      t.match(
        stderr,
        new RegExp(`^kubefault: ${reason}\\n {2}kubefault run -r json=before\\.json writes a report; .*\\n$`),
      );
    }
});
