import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { packageRoot } from '../../../src/package-root.ts';
import { kubeconfigFor } from '../../sources/kubeconfig-for.ts';
import { serve } from '../../sources/serve.ts';
import { withoutStack } from '../without-stack.ts';

const recording = [
  '--snapshot',
  join(packageRoot, 'clusters/examples/broken-shop'),
  '--captured-at',
  '2026-11-21T19:23:11Z',
];
const judge = ['run', '--no-config', '-q', '--reproducible', '--profile', 'all', ...recording];

t.test('a report is converted to other formats, with the exit code of its run', async t => {
  const cwd = t.testdir({});
  const cli = (...args: string[]) => withoutStack(t, args, { cwd });
  t.equal((await cli(...judge, '-r', 'json=run.json', '-r', 'junit=run.xml', '-r', 'console=run.txt')).exit, 1);
  const { exit, stdout, stderr } = await cli('report', 'run.json', '-r', 'junit=again.xml', '-r', 'console');
  t.same([exit, stderr], [1, '']);
  t.equal(readFileSync(join(cwd, 'again.xml'), 'utf8'), readFileSync(join(cwd, 'run.xml'), 'utf8'));
  t.equal(stdout, readFileSync(join(cwd, 'run.txt'), 'utf8'));
  t.equal((await cli('report', 'run.json', '-o', 'json')).stdout, readFileSync(join(cwd, 'run.json'), 'utf8'));
});

t.test('merged shards equal the complete run, and a missing shard is reported', async t => {
  const cwd = t.testdir({});
  const cli = (...args: string[]) => withoutStack(t, args, { cwd });
  const whole = JSON.parse((await cli(...judge, '-o', 'json')).stdout);
  const parts = ['1.json', '2.json', '3.json'];
  for (const [i, part] of parts.entries()) await cli(...judge, '--shard', `${i + 1}/3`, '-r', `json=${part}`);
  const merged = JSON.parse((await cli('report', ...parts, '-o', 'json')).stdout);
  // A shard shows the change for each of its own causes, although another shard may explain the finding.
  const withoutRemedy = ({ change: _change, fix: _fix, advice: _advice, repair: _repair, ...finding }: any) => finding;
  const told = ({ checks, verdicts, exit, reasons }: any) => ({
    checks: checks.map(({ check, verdict, gate, findings }: any) => [
      check.id,
      verdict,
      gate,
      findings.map(withoutRemedy),
    ]),
    verdicts,
    exit,
    reasons,
  });
  t.same(told(merged), told(whole));
  const two = await cli('report', '1.json', '3.json', '-o', 'json');
  t.equal(JSON.parse(two.stdout).exit, two.exit);
  t.not(two.exit, 0);
  t.match(JSON.parse(two.stdout).absent, [/part 2 of 3 is missing/]);
});

t.test('a report with an exit code that is better than its results is refused', async t => {
  const cwd = t.testdir({});
  const cli = (...args: string[]) => withoutStack(t, args, { cwd });
  const { stdout } = await cli(...judge, '-o', 'json');
  writeFileSync(join(cwd, 'mended.json'), JSON.stringify({ ...JSON.parse(stdout), exit: 0 }));
  const { exit, stderr } = await cli('report', 'mended.json');
  t.equal(exit, 2);
  t.match(stderr, /mended\.json: the report is inconsistent: its exit code is 0, but its results give exit code 1/);
});

t.test('a file that is not a report is refused before anything is written', async t => {
  const cwd = t.testdir({
    'x.json': '{}',
    'empty.json': '{"$schema":"urn:kubefault:reports:1","schemaVersion":"1.0","reports":[]}',
  });
  for (const file of ['x.json', 'empty.json', 'missing.json']) {
    const { exit, stdout, stderr } = await withoutStack(t, ['report', file, '-o', 'junit'], { cwd });
    t.same([exit, stdout], [2, ''], file);
    t.match(stderr, new RegExp(`^kubefault: ${file.replace('.', '\\.')}: `));
  }
});

t.test('several contexts are examined in one run, and --cluster extracts one of them', async t => {
  const { server } = await serve(t, () => 503);
  const one = JSON.parse(kubeconfigFor(server));
  const names = ['red', 'blue', 'green'];
  const config = { ...one, contexts: names.map(name => ({ ...one.contexts[0], name })), 'current-context': 'red' };
  const cwd = t.testdir({ config: JSON.stringify(config) });
  const cli = (...args: string[]) => withoutStack(t, args, { cwd });
  const live = ['run', '--no-config', '--settle', '0s', '--request-timeout', '2s', '--kubeconfig', 'config'];
  const contexts = names.flatMap(name => ['--context', name]);
  const all = await cli(...live, ...contexts, '-r', 'json=all.json', '-r', 'junit=all.xml');
  t.equal(all.exit, 3, 'nothing could be seen');
  const { reports } = JSON.parse(readFileSync(join(cwd, 'all.json'), 'utf8'));
  t.same(
    reports.map(({ fleet }: any) => fleet),
    names.map(context => ({ context, contexts: names })),
  );
  const blue = await cli('report', 'all.json', '--cluster', 'blue', '-o', 'json');
  t.equal(JSON.parse(blue.stdout).fleet.context, 'blue');
  const misspelt = await cli('report', 'all.json', '--cluster', 'blue', '--cluster', 'rde');
  t.equal(misspelt.exit, 2);
  t.match(misspelt.stderr, /there is no report for cluster rde; available: /);
  t.match((await cli('baseline', 'write', 'all.json')).stderr, /the file contains reports of several clusters/);
  t.match(
    (await cli('diff', 'all.json', 'all.json')).stderr,
    /the file contains reports of several clusters: kubefault report/,
  );

  await cli(...live, ...contexts, '-q', '--shard', '2/2', '-r', 'json=part.json');
  const part = await cli('report', 'part.json', '-o', 'json');
  t.same(
    JSON.parse(part.stdout).reports.map(({ cluster, reasons }: any) => [cluster, reasons[0]]),
    [
      ['blue', JSON.parse(blue.stdout).reasons[0]],
      ['red', 'no report of context red was given: this cluster has no results'],
      ['green', 'no report of context green was given: this cluster has no results'],
    ],
  );
});

t.test('an error in one of several clusters does not pass, and the other clusters are still reported', async t => {
  const { server } = await serve(t, () => 503);
  const cwd = t.testdir({ config: kubeconfigFor(server) });
  const { name } = JSON.parse(kubeconfigFor(server)).contexts[0];
  const args = ['run', '--no-config', '-q', '--settle', '0s', '--request-timeout', '2s', '--kubeconfig', 'config'];
  const contexts = ['--context', 'misspelt', '--context', name];
  const ended = await withoutStack(t, [...args, ...contexts, '-r', 'json=all.json', '-r', 'junit=all.xml'], { cwd });
  t.equal(ended.exit, 2, ended.stderr);
  t.match(ended.stderr, /there is no context "misspelt"; available contexts: /);
  const { reports } = JSON.parse(readFileSync(join(cwd, 'all.json'), 'utf8'));
  t.same(
    reports.map(({ fleet, exit, verdicts }: any) => [fleet.context, exit, verdicts.pass]),
    [
      ['misspelt', 3, 0],
      [name, 3, 0],
    ],
  );
  t.match(reports[0].notes, [/there is no context "misspelt"/]);
});

t.test('flags for a single cluster are refused with several contexts, and so is an empty shard', async t => {
  const cwd = t.testdir({ 'config.yaml': 'baseline: before.json\n' });
  const ofConfig = await withoutStack(t, ['run', '-q', '-c', 'config.yaml', '--context', 'a,b'], { cwd });
  t.equal(ofConfig.exit, 2);
  t.match(ofConfig.stderr, /--baseline applies to a single cluster, but 2 contexts are given/);
  const rows: readonly (readonly [string[], RegExp])[] = [
    [
      ['--context', 'a,b', '--cluster-name', 'c'],
      /--cluster-name applies to a single cluster, but 2 contexts are given/,
    ],
    [['--context', 'a,b', '--record', 'x.tar.gz'], /--record applies to a single cluster, but 2 contexts are given/],
    [['--context', 'a', '--context', 'a'], /--context a is given twice/],
    [['--context', 'a,b', '--shard', '1/3'], /there are only 2 contexts to distribute/],
    [['--shard', '0/2'], /Expected i\/n with 1 <= i <= n/],
    [['--shard', '3/2'], /Expected i\/n/],
    [['--shard', '2'], /Expected i\/n/],
    [
      ['service/no-ready-endpoints', '--shard', '1/2', ...recording],
      /the selected checks belong to 1 layers, and a layer cannot be split/,
    ],
  ];
  for (const [args, message] of rows) {
    const { exit, stderr } = await withoutStack(t, ['run', '--no-config', '-q', ...args], { cwd });
    t.equal(exit, 2, args.join(' '));
    t.match(stderr, message);
  }
});
