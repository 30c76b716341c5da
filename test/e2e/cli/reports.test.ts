import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { packageRoot } from '../../../src/package-root.ts';
import { reporterNames } from '../../../src/reporters/index.ts';
import { kubeconfigFor } from '../../sources/kubeconfig-for.ts';
import { serve } from '../../sources/serve.ts';
import { withoutStack } from '../without-stack.ts';

const recording = [
  '--snapshot',
  join(packageRoot, 'clusters/examples/broken-shop'),
  '--captured-at',
  '2026-11-21T19:23:11Z',
  '--profile',
  'all',
];
const run = ['run', '--no-config', '-q'];

t.test('one run writes several reports, which agree', async t => {
  const cwd = t.testdir({});
  const { exit, stdout, stderr } = await withoutStack(
    t,
    [...run, ...recording, '-r', 'junit=out.xml', '-r', 'json=out.json', '-r', 'console'],
    { cwd },
  );
  t.same([exit, stderr], [1, '']);
  const json = JSON.parse(readFileSync(join(cwd, 'out.json'), 'utf8'));
  const xml = readFileSync(join(cwd, 'out.xml'), 'utf8');
  t.equal(json.exit, 1);
  const failing = json.checks
    .filter(({ verdict, gate }: any) => verdict === 'fail' && gate === 'blocks')
    .map(({ check }: any) => check.id);
  t.ok(failing.length > 0);
  t.equal(xml.match(/<failure /g)?.length, failing.length);
  t.match(stdout, /^BLOCKED {2}recording /);
  for (const id of failing) t.ok(stdout.includes(id), id);
  t.same(readdirSync(cwd).toSorted(), ['out.json', 'out.xml'], 'and nothing else is left behind');
});

t.test('with -o json, standard output has only JSON and no console report', async t => {
  const { exit, stdout, stderr } = await withoutStack(t, [...run, ...recording, '-o', 'json', '-r', 'console']);
  t.equal(exit, 1);
  t.equal(JSON.parse(stdout).exit, 1);
  t.match(stderr, /^BLOCKED /m);
  const alone = await withoutStack(t, ['run', '--no-config', ...recording, '-o', 'json']);
  t.equal(JSON.parse(alone.stdout).exit, 1);
  t.match(alone.stderr, /^reading recording /m, 'progress goes to standard error');
});

t.test('only one report can go to a file, and -o can name a file', async t => {
  const cwd = t.testdir({});
  const { exit, stderr } = await withoutStack(t, [...run, ...recording, '-r', 'json=x', '-r', 'junit=./x'], { cwd });
  t.equal(exit, 2);
  t.match(stderr, /two reports would be written to .*\/x\n/);
  t.equal((await withoutStack(t, [...run, ...recording, '-o', 'json=y'], { cwd })).exit, 1);
  t.same(readdirSync(cwd), ['y']);
});

t.test('only one report can go to standard output', async t => {
  for (const reporters of [
    ['-r', 'json=-', '-r', 'junit=-'],
    ['-r', 'json', '-o', 'junit'],
    ['-r', 'console=-', '-o', 'json'],
  ]) {
    const { exit, stdout, stderr } = await withoutStack(t, [...run, ...recording, ...reporters]);
    t.same([exit, stdout], [2, ''], reporters.join(' '));
    t.match(stderr, /only one report can go to standard output, not (json|console) and (junit|json)/);
  }
});

t.test('an unknown format is refused with the nearest name', async t => {
  const { exit, stderr } = await withoutStack(t, [...run, ...recording, '-r', 'junitt=out.xml'], {
    cwd: t.testdir({}),
  });
  t.equal(exit, 2);
  t.match(
    stderr,
    /unknown reporter "junitt"; the nearest is junit\n {2}known reporters: console, wide, json, yaml, junit/,
  );
});

t.test('a report that cannot be written is refused before any request to the cluster', async t => {
  const { server, requests } = await serve(t, () => 404);
  const cwd = t.testdir({ config: kubeconfigFor(server), 'a-file': '' });
  for (const path of ['nowhere/out.xml', 'a-file/out.xml']) {
    const { exit, stdout, stderr } = await withoutStack(
      t,
      [...run, '--kubeconfig', 'config', '-r', 'json=fine.json', '-r', `junit=${path}`],
      { cwd },
    );
    t.same([exit, stdout], [2, ''], path);
    t.match(stderr, new RegExp(`report ${path} cannot be written: .*\\n {2}the folder must exist`));
  }
  t.equal(requests.length, 0);
  t.notOk(existsSync(join(cwd, 'fine.json')), 'the trial leaves nothing behind');
});

t.test('a folder at the path of a report is refused, and is not changed', async t => {
  const cwd = t.testdir({ 'out.xml': {} });
  const { exit, stderr } = await withoutStack(t, [...run, ...recording, '-r', 'junit=out.xml'], { cwd });
  t.equal(exit, 2);
  t.match(stderr, /report out\.xml cannot be written: the path is a directory/);
  t.ok(statSync(join(cwd, 'out.xml')).isDirectory());
  t.same(readdirSync(cwd), ['out.xml']);
});

t.test('on a full disk, no partial report or recording is left, and the run reports the error', t => {
  const cwd = t.testdir({});
  const files = Object.fromEntries(reporterNames.map(name => [name, `${name.replace(':', '-')}.out`]));
  const flags = Object.entries(files).flatMap(([name, file]) => ['-r', `${name}=${file}`]);
  // As on a full disk, the system takes only the first part of what it is to write: a block of 512 bytes. tap makes each
  // process of Node write a file, by NODE_OPTIONS.
  const command = ['ulimit -f 1; exec "$0" "$@"', process.execPath, join(packageRoot, 'dist/src/cli/main.js')];
  const { status, stderr } = spawnSync('sh', ['-c', ...command, ...run, ...recording, ...flags, '--record', 'x.tgz'], {
    cwd,
    encoding: 'utf8',
  });
  t.equal(status, 2);
  for (const file of Object.values(files)) t.match(stderr, `report ${file} cannot be written: the file is too large`);
  t.match(stderr, 'recording x.tgz cannot be written: the file is too large');
  t.same(readdirSync(cwd), []);
  t.end();
});

t.test('if the cluster cannot be read, a failing report replaces the old report', async t => {
  const green = '<testsuites tests="1" failures="0" errors="0"/>';
  const { server } = await serve(t, ({ url }, response) =>
    url === '/version' ? response.writeHead(200).end('<html>') : 404,
  );
  const cwd = t.testdir({ config: kubeconfigFor(server), 'out.xml': green, 'out.json': '{"exit":0}' });
  const { exit, stderr } = await withoutStack(
    t,
    [...run, '--kubeconfig', 'config', '--profile', 'all', '-r', 'junit=out.xml', '-r', 'json=out.json'],
    { cwd },
  );
  t.equal(exit, 3);
  t.match(stderr, /is not a Kubernetes API server: expected JSON with gitVersion/);
  const json = JSON.parse(readFileSync(join(cwd, 'out.json'), 'utf8'));
  t.equal(json.exit, 3);
  t.equal(json.verdicts.pass, 0);
  t.ok(json.ledger.every(({ gaps }: any) => gaps[0]?.reason === 'unreachable'));
  const xml = readFileSync(join(cwd, 'out.xml'), 'utf8');
  t.ok(Number(/<testsuites[^>]* errors="(\d+)"/.exec(xml)?.[1]) > 0);
  t.match(xml, /<error /);
});

t.test('a report file has no colours, even if the console has', async t => {
  const cwd = t.testdir({});
  const { stdout } = await withoutStack(
    t,
    [...run, ...recording, '-r', 'console', '-r', 'console=out.txt', '--color', 'always'],
    { cwd },
  );
  const escape = String.fromCharCode(27);
  t.ok(stdout.includes(escape));
  t.notOk(readFileSync(join(cwd, 'out.txt'), 'utf8').includes(escape));
  t.notOk((await withoutStack(t, [...run, ...recording])).stdout.includes(escape), 'nor has a pipe');
});

t.test('a run that exits without a report removes the old report', async t => {
  const cwd = t.testdir({});
  const file = join(cwd, 'out.json');
  const old = '{"exit":0}';
  let format = 'json';
  const left = async (...args: readonly string[]): Promise<string | undefined> => {
    writeFileSync(file, old);
    const { exit } = await withoutStack(t, [...run, ...args, '-r', `${format}=out.json`], { cwd });
    t.equal(exit, args.includes('--dry-run') ? 0 : 2, args.join(' '));
    return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
  };
  t.equal(await left('node/nope', ...recording), undefined, 'no such check');
  t.equal(await left('--snapshot', 'nowhere'), undefined, 'no such recording');
  t.equal(await left(...recording, '--waivers', 'nowhere.yaml'), undefined, 'no such waivers');
  t.equal(await left(...recording, '--dry-run'), old, 'nothing ran');
  t.equal(await left('node/nope', ...recording, '--baseline', 'out.json'), old, 'what a run reads is not lost');
  t.equal(await left(...recording, '--plugin', 'nowhere'), old, 'the configuration may name this file as its baseline');
  format = 'junit';
  t.equal(await left(...recording, '--plugin', 'nowhere'), undefined, 'no such plugin');
});
