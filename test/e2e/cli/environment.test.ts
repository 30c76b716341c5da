import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { packageRoot } from '../../../src/package-root.ts';
import { withoutStack } from '../without-stack.ts';

const recording = [
  '--snapshot',
  join(packageRoot, 'clusters/examples/broken-shop'),
  '--captured-at',
  '2026-11-21T19:23:11Z',
];
const run = (t: Test, env: Readonly<Record<string, string>>, args: readonly string[] = recording, cwd = '/') =>
  withoutStack(t, ['run', '--no-config', '-q', ...args], { env, cwd });

t.test('an environment variable turns a boolean flag on or off', async t => {
  const cwd = t.testdir({});
  await run(t, { KUBEFAULT_REPORTER: 'json=before.json' }, recording, cwd);
  const compared = [...recording, '--baseline', 'before.json'];
  for (const value of ['false', '0', 'off', ''])
    t.equal((await run(t, { KUBEFAULT_FAIL_ON_NEW: value }, compared, cwd)).exit, 1, value);
  t.equal((await run(t, { KUBEFAULT_FAIL_ON_NEW: 'true' }, compared, cwd)).exit, 0);
  const { exit, stderr } = await run(t, { KUBEFAULT_FAIL_ON_NEW: 'maybe' }, compared, cwd);
  t.equal(exit, 2);
  t.match(stderr, /KUBEFAULT_FAIL_ON_NEW must be true or false, found "maybe"\n {2}kubefault run --help/);
});

t.test('an empty environment variable is ignored, unless it selects the cluster', async t => {
  const empty = { KUBEFAULT_SKIP: '', KUBEFAULT_PROFILE: '', KUBEFAULT_NAMESPACE: '', KUBEFAULT_WAIVERS: '' };
  t.equal((await run(t, empty)).exit, 1);
  for (const name of ['KUBECONFIG', 'CONTEXT', 'SNAPSHOT', 'KIND_CLUSTER']) {
    const { exit, stdout, stderr } = await run(t, { [`KUBEFAULT_${name}`]: '' }, []);
    t.same([exit, stdout], [2, ''], name);
    t.match(stderr, new RegExp(`from env 'KUBEFAULT_${name}' is invalid\\. The value is empty`));
  }
  t.equal((await run(t, {}, ['--kubeconfig', ''])).exit, 2);
});

t.test('one environment variable can list several reports', async t => {
  const cwd = t.testdir({});
  t.equal((await run(t, { KUBEFAULT_REPORTER: 'json=a,b.json,junit=out.xml,console' }, recording, cwd)).exit, 1);
  t.same(readdirSync(cwd).toSorted(), ['a,b.json', 'out.xml']);
});
