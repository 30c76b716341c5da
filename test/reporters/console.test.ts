import stringWidth from 'string-width';
import t from 'tap';
import { console } from '../../src/reporters/console.ts';
import { loadReporter } from '../../src/reporters/index.ts';
import type { Cause } from '../../src/results/cause.ts';
import type { RunEvent } from '../../src/results/event.ts';
import type { Finding } from '../../src/results/result.ts';
import { everyVerdict, finding, onlyNew, outOfReach, result, stream, text } from './every-verdict.ts';

const plain = await text(console(stream(), { color: false }));

t.test('the verdict comes first, then findings, gaps, and checks that did not run', async t => {
  const order = ['BLOCKED', '18 findings, 8 causes', 'What could not be seen', 'Not run', '13 of 14 checks ran'];
  const places = order.map(part => plain.indexOf(part));
  t.ok(
    places.every(place => place >= 0),
    JSON.stringify(places),
  );
  t.same(
    places,
    places.toSorted((a, b) => a - b),
  );
});

t.test('a gap is shown with the permission to grant and the affected checks', async t => {
  t.match(plain, /listing nodes: refused \(403\) to me\n {6}grant the verb list on nodes/);
  t.match(plain, /\? service\/fails-and-is-blind is fail: needs v1\/Node/);
});

t.test('a gap that affects many checks is shown once', async t => {
  const lines = (await text(console(stream(outOfReach), { color: false }))).split('\n');
  const from = lines.indexOf('What could not be seen');
  t.same(lines.slice(from + 1, lines.indexOf('', from)), [
    '  https://lab cannot be reached',
    '  4 checks could not read the cluster. -v lists them',
  ]);
});

t.test('no line is wider than the terminal, and the trees stay intact', async t => {
  const narrow = await text(console(stream(), { color: true, width: 70 }));
  for (const line of narrow.split('\n')) t.ok(stringWidth(line) <= 70, line);
  const words = (report: string): string => report.replace(/\u001b\[\d+m/g, '').replace(/[\s│]+/g, ' ');
  t.equal(words(narrow), words(plain), 'and no word is lost');
});

t.test('blocking gaps come before gaps that do not block', async t => {
  const [, unseen = ''] = plain.split('What could not be seen');
  const marks = [...unseen.matchAll(/^ {2}([?·]) /gm)].map(([, mark]) => mark).join('');
  t.match(marks, /^\?+·+$/);
});

t.test('several objects behind one finding are counted', async t => {
  t.match(plain, /several \(12 objects: a, b, \.\.\.\)/);
});

t.test('a waived finding shows its expiry, owner and reason', async t => {
  t.match(
    plain,
    /· high {5}Service shop\/cart: is accepted\n.*config\/waived@1 · known · waived until 2027-01-31 by team-shop: moves/,
  );
  t.match(plain, /· config\/waived-blindness is inconclusive: .*secrets.*; new; waived until 2027-01-31 by team-shop/);
  t.match(plain, /13 of 14 checks ran: .*, 3 of \d+ findings waived, 4 of \d+ findings known$/m);
});

t.test('a report with problems ends with the verdict, and with the command that explains the repair', async t => {
  t.same(plain.trimEnd().split('\n').slice(-2), [
    'More about a cause and its repair: kubefault explain service/fails',
    'BLOCKED: 3 of 8 causes (3 high), exit code 1',
  ]);
  const [start, end] = [onlyNew[0], onlyNew.at(-1)];
  if (!start || end?.type !== 'end') throw new Error('events are missing');
  const healthy = { ...end, exit: 0 as const, causes: [], reasons: [] };
  t.match(await text(console(stream([start, healthy]), { color: false })), /checks ran: .*\n+$/);
});

t.test('checks that did not run take one line, unless the report is verbose', async t => {
  const [start, ...rest] = everyVerdict;
  if (start?.type !== 'start') throw new Error('events are missing');
  const notSelected = [
    { check: 'a/probed', reason: 'needs the capability probe: --allow probe' },
    { check: 'a/entered', reason: 'needs the capability exec: --allow exec' },
    { check: 'a/skipped', reason: 'skipped by --skip' },
  ];
  const notRun = async (verbose: boolean): Promise<unknown> =>
    (await text(console(stream([{ ...start, notSelected }, ...rest]), { color: false, verbose }))).match(
      /^Not run.*/gm,
    );
  t.same(await notRun(false), ['Not run: 3 checks, 2 for lack of --allow. -v lists the reasons']);
  t.same(
    await notRun(true),
    notSelected.map(({ check, reason }) => `Not run: ${check}: ${reason}`),
  );
});

t.test('with a baseline, only what is new is marked as blocking', async t => {
  const compared = await text(console(stream(onlyNew), { color: false }));
  t.match(plain, /✗ high {5}Service shop\/cart: was there before\n.*known/);
  t.match(compared, /· high {5}Service shop\/cart: was there before\n.*known/);
  t.match(compared, /✗ high {5}Service shop\/cart: has come since\n.*new/);
  t.match(plain, /\? config\/known-blindness is inconclusive/);
  t.match(compared, /· config\/known-blindness is inconclusive/);
});

t.test('a finding of a check that crashed is marked separately', async t => {
  const [start, end] = [onlyNew[0], onlyNew.at(-1)];
  const broken = onlyNew.find(event => event.type === 'check' && event.result.check.id === 'node/throws');
  const mild = onlyNew.find(
    event => event.type === 'check' && event.result.check.id === 'service/fails-below-the-gate',
  );
  if (!start || !end || broken?.type !== 'check' || mild?.type !== 'check') throw new Error('events are missing');
  const both = { ...broken, result: { ...broken.result, findings: mild.result.findings } };
  t.match(await text(console(stream([start, both, end]), { color: false })), /· low {6}Service shop\/cart: is untidy/);
});

t.test('control sequences from the cluster do not reach the terminal', async t => {
  t.notMatch(plain, /[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069\u2028]/);
  for (const line of plain.split('\n')) t.notMatch(line, /^\s*(::|##\[|##vso\[)/);
});

t.test('without colours there are no escape sequences, with them the text is the same', async t => {
  const coloured = await text(console(stream(), { color: true }));
  t.match(coloured, /\u001b\[31m/);
  t.equal(coloured.replace(/\u001b\[\d+m/g, ''), plain);
});

t.test('effects are shown below their cause, with equal effects folded and unexamined checks named', async t => {
  const lines = plain.split('\n');
  const root = lines.findIndex(line => line.includes('several (12 objects'));
  t.match(lines.slice(root, root + 4), [
    /^ {2}✗ high {5}Service shop\/cart: several/,
    /^ {13}service\/fails@1 · since 2026-01-01T11:00:00Z \(1h\) · explains 10 findings$/,
    /^ {13}└ ✗ 9 findings: Certificate shop\/.*, 6 more \(service\/fails\)$/,
    /^ {15}└ \? Service shop\/cart: is young \(.* possibly via node\/skipped, not examined · possibly via node\/undecided, which could not be decided\)$/,
  ]);
  t.equal(plain.split('is young').length, 2, 'each finding is told once');
});

t.test('a finding outside of any tree is still shown', async t => {
  const events = onlyNew.map(event => (event.type === 'end' ? { ...event, causes: [] } : event));
  const without = await text(console(stream(events), { color: false }));
  t.match(without, /^18 findings$/m);
  t.match(without, /Service shop\/cart: is young\n/);
});

t.test('without the time of the cluster, no age is shown', async t => {
  const events = onlyNew.map(event => {
    if (event.type !== 'end') return event;
    const { asOf: _, ...end } = event;
    return end;
  });
  t.match(await text(console(stream(events), { color: false })), /since 2026-01-01T11:00:00Z · explains/);
});

/** A run with these findings, all of one check, and these causes. */
const runWith = (findings: readonly Finding[], causes: readonly Cause[] = []): readonly RunEvent[] => [
  ...everyVerdict.filter(({ type }) => type === 'start'),
  result('node/left-cordoned', 'fail', { gate: 'blocks', findings }),
  ...everyVerdict.flatMap(event => (event.type === 'end' ? [{ ...event, causes }] : [])),
];
const print = (events: readonly RunEvent[], verbose = false): Promise<string> =>
  text(console(stream(events), { color: false, verbose }));

t.test('each format shows the change and the commands, and the console wraps no command', async t => {
  const [command, look] = ['patch', 'get'].map(verb => `kubectl ${verb}${' word'.repeat(30)}`) as [string, string];
  const change = {
    on: { kind: 'Node', name: 'b' },
    source: 'history',
    by: 'ops',
    fields: [{ path: 'spec.a', from: '1', to: '2' }],
    count: 1,
  } as const;
  const events = runWith([
    finding('is cordoned', { change, look, advice: 'Think.', fix: { command, node: 'a', warning: 'Costs.' } }),
  ]);
  const lines = [
    'Node b changed by ops, after the earlier recording: a 1 to 2',
    'Think.',
    look,
    'warning: Costs.',
    'On Node a:',
    command,
  ];
  for (const name of ['console', 'junit', 'sarif', 'markdown', 'html', 'github', 'gitlab'] as const) {
    const report = await text((await loadReporter(name))(stream(events), { color: false, width: 80 }));
    t.same(
      lines.filter(line => !report.includes(line)),
      [],
      name,
    );
  }
});

t.test('the repair of a report of version 1.2 is shown below a cause', async t => {
  const repair = 'kubectl uncordon a';
  t.match(
    await print(runWith([finding('is cordoned', { repair })])),
    /is cordoned\n.*\n {13}fix: kubectl uncordon a\n/,
  );
});

t.test('more than three equal causes are one entry, and -v lists them all', async t => {
  const equal = ['a', 'b', 'c', 'd', 'e'].map(name =>
    finding(`is cordoned ${name}`, {
      message: 'cordoned',
      on: { kind: 'Node', name },
      repair: `kubectl uncordon ${name}`,
    }),
  );
  const short = await print(runWith(equal));
  t.match(short, /^5 findings$/m);
  t.match(short, / {13}and 4 causes like this: Node b, Node c, Node d, 1 more \(-v shows all\)\n/);
  t.equal(short.split('fix:').length, 2);
  t.equal((await print(runWith(equal), true)).split('fix:').length, 6);
  t.equal((await print(runWith(equal.slice(0, 3)))).split('fix:').length, 4, 'a few causes are listed each');
});

t.test('two causes of one finding are shown together, with the severity of that finding', async t => {
  const [a, b] = ['a', 'b'].map(name =>
    finding(`cordoned ${name}`, { severity: 'medium', on: { kind: 'Node', name } }),
  );
  const other = finding('is another problem');
  const noNode = finding('takes no Pod', { severity: 'critical' });
  if (!a || !b) throw new Error('a finding is missing');
  const effect = { finding: noNode.id, by: a.id, relation: 'related' as const, via: [], also: [b.id] };
  const causes: readonly Cause[] = [
    { finding: a.id, explains: [effect], possibly: [] },
    { finding: other.id, explains: [], possibly: [] },
    { finding: b.id, explains: [], possibly: [] },
  ];
  const report = await print(runWith([a, b, other, noNode], causes));
  t.same(
    [...report.matchAll(/^ {2}([✗?·] \w+ +\w+ [\w/]+)/gm)].map(([, line]) => line),
    ['✗ critical Node a', '✗ critical Node b', '✗ high     Service shop/cart'],
  );
  t.match(report, /medium by itself/);
});
