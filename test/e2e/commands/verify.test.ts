import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { withoutStack } from '../without-stack.ts';

/** A folder with one check that holds, and a way to change it. */
async function checks(t: Test) {
  const path = t.testdir({});
  await withoutStack(t, ['new', 'check', 'storage/a', '--dir', path]);
  const file = (name: string): string => join(path, 'storage/a', name);
  const change = (name: string, from: string | RegExp, to: string): void => {
    const before = readFileSync(file(name), 'utf8');
    const after = before.replace(from, to);
    if (after === before) throw new Error(`${name} holds no ${from}`);
    writeFileSync(file(name), after);
  };
  return {
    path,
    file,
    change,
    lock: file('lock.json'),
    verify: (...more: string[]) => withoutStack(t, ['verify', path, ...more]),
  };
}

t.test('a check that breaks its contract gives exit code 1, and the law is named', async t => {
  const { change, verify } = await checks(t);
  change('check.ts', /ignores: .*\n/, '');
  const { exit, stdout } = await verify();
  t.equal(exit, 1);
  t.match(stdout, /^✗ storage\/a: \d+ of \d+ laws hold\n {4}na-being-deleted is not-applicable\n {8}/m);
});

t.test('if checks are named, the lock is ignored', async t => {
  const { path, lock, verify } = await checks(t);
  await withoutStack(t, ['new', 'check', 'storage/b', '--dir', path]);
  writeFileSync(lock, 'no JSON');
  const { exit, stdout } = await verify('storage/b');
  t.equal(exit, 0);
  t.match(stdout, /^✓ storage\/b: \d+ of \d+ laws hold\n$/);
  t.match(await verify('storage/c'), { exit: 2, stderr: /the folder contains no storage\/c\/check\.ts/ });
  t.match(await verify('storage/b', '--write-lock'), { exit: 2, stderr: /--write-lock applies to all checks/ });
});

t.test('a fixture that no row names, and a row without a fixture, are named', async t => {
  const { file, verify } = await checks(t);
  writeFileSync(file('fixtures/fail-forgotten.yaml'), readFileSync(file('fixtures/fail-paused.yaml')));
  rmSync(file('fixtures/pass-not-paused.yaml'));
  const { exit, stdout } = await verify();
  t.equal(exit, 1);
  t.match(stdout, /every fixture is in the contract and every row of the contract has a fixture\n/);
  t.match(stdout, /\n {8}fixtures\/fail-forgotten\.yaml is not in the contract\n/);
  t.match(stdout, /\n {8}pass-not-paused has no file fixtures\/pass-not-paused\.yaml\n/);
});

t.test('a check that cannot be verified gives exit code 2 and the name of the file', async t => {
  const { path, file, verify } = await checks(t);
  writeFileSync(file('fixtures/pass-not-paused.yaml'), 'kind: [');
  const broken = await verify();
  t.equal(broken.exit, 2);
  t.match(broken.stderr, /pass-not-paused\.yaml/);
  writeFileSync(file('contract.ts'), 'export default 7;');
  t.match(await verify(), { exit: 2, stderr: /contract\.ts: the default export is not a contract/ });
  writeFileSync(file('contract.ts'), 'throw new Error("not today");');
  t.match(await verify(), { exit: 2, stderr: /contract\.ts: not today/ });
  rmSync(file('contract.ts'));
  t.match(await verify(), { exit: 2, stderr: /storage\/a: there is no contract\.ts beside check\.ts/ });
  t.match(await withoutStack(t, ['verify', join(path, 'nowhere')]), {
    exit: 2,
    stderr: /nowhere: the folder of checks does not exist/,
  });
  t.match(await withoutStack(t, ['verify', join(path, 'storage/a/fixtures')]), {
    exit: 2,
    stderr: /contains no <layer>\/<name>\/check\.ts/,
  });
});

t.test('a folder without a lock is not locked', async t => {
  const { change, verify, lock } = await checks(t);
  t.equal((await verify()).exit, 0);
  t.notOk(existsSync(lock));
  change('check.ts', "severity: 'low'", "severity: 'medium'");
  t.equal((await verify()).exit, 0);
});

t.test('a changed verdict needs a new version, and the error names the check', async t => {
  const { change, verify, lock } = await checks(t);
  t.equal((await verify('--write-lock')).exit, 0);
  const locked = readFileSync(lock, 'utf8');
  t.match(JSON.parse(locked), { version: 1, fixtures: { 'fail-paused': { fixture: String, verdict: String } } });
  t.equal((await verify()).exit, 0);

  // All laws hold; only the severity of the finding is another one.
  change('check.ts', "severity: 'low'", "severity: 'medium'");
  const changed =
    /^✓ storage\/a: (\d+) of \1 laws hold\n✗ storage\/a: fail-paused has another result than before; raise version to 2\n/;
  t.match(await verify(), { exit: 1, stdout: changed });
  t.match(await verify('--write-lock'), { exit: 1, stdout: changed });
  t.equal(readFileSync(lock, 'utf8'), locked, 'the lock cannot be written over a verdict');

  change('check.ts', 'version: 1', 'version: 2');
  t.match(await verify(), {
    exit: 1,
    stdout: /storage\/a\/lock\.json is stale: kubefault verify --write-lock writes it/,
  });
  t.equal((await verify('--write-lock')).exit, 0);
  t.equal((await verify()).exit, 0);

  change('check.ts', 'version: 2', 'version: 1');
  t.match(await verify(), { exit: 1, stdout: /storage\/a: version 1 is below 2, which is locked/ });
});

t.test('a changed fixture may have another verdict without a new version', async t => {
  const { change, verify } = await checks(t);
  await verify('--write-lock');
  change('fixtures/pass-not-paused.yaml', 'replicas: 2', 'replicas: 3');
  t.match(await verify(), { exit: 1, stdout: /is stale/ });
  t.match(await verify('--write-lock'), { exit: 0 });
});

t.test('as soon as one check has a lock, a new check needs one', async t => {
  const { path, lock, verify } = await checks(t);
  await verify('--write-lock');
  const locked = readFileSync(lock, 'utf8');
  await withoutStack(t, ['new', 'check', 'storage/b', '--dir', path]);
  t.match(await verify(), {
    exit: 1,
    stdout: /\n✗ .*storage\/b\/lock\.json is missing: kubefault verify --write-lock writes it\n$/,
  });
  t.equal((await verify('--write-lock')).exit, 0);
  t.equal(readFileSync(lock, 'utf8'), locked);
  t.equal((await verify()).exit, 0);
});

t.test('a lock with a merge conflict is named', async t => {
  const { lock, verify } = await checks(t);
  writeFileSync(lock, '<<<<<<< HEAD\n{}\n');
  t.match(await verify(), { exit: 2, stderr: /storage\/a\/lock\.json cannot be read: .*\n.*--write-lock/ });
});

/** A folder of checks with the lock that `kubefault verify --write-lock` of version 0.1.0 wrote for this folder. */
const lockedByFirstRelease = (t: Test): string =>
  t.testdir({
    pods: {
      'host-network': {
        'check.ts': `
import { Pod } from 'kubefault/resources';
import { defineCheck } from 'kubefault/sdk';

export default defineCheck({
  version: 3,
  title: 'No Pod uses the network of its Node',
  severity: 'low',
  profile: 'workloads',
  reference: 'https://kubernetes.io/docs/',
  subject: Pod,
  messages: { shared: 'uses the network of its Node' },
  examine(pod, { report }) {
    if (pod.spec?.hostNetwork) report('shared', {});
  },
});`,
        'contract.ts': `
import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-own'],
  fail: { 'fail-shared': [{ on: 'Pod shop/web', message: 'shared' }] },
  healthyWithout: { 'Pod spec.hostNetwork': 'the Pod has a network of its own' },
});`,
        fixtures: {
          'pass-own.yaml': '{ apiVersion: v1, kind: Pod, metadata: { name: web, namespace: shop }, spec: {} }',
          'fail-shared.yaml':
            '{ apiVersion: v1, kind: Pod, metadata: { name: web, namespace: shop }, spec: { hostNetwork: true } }',
        },
      },
    },
    'contracts.lock.json': `{
  "pods/host-network": {
    "version": 3,
    "fixtures": {
      "fail-shared": {
        "fixture": "182d2bbbe16abc51",
        "verdict": "67375a0710fb82bc"
      },
      "pass-own": {
        "fixture": "0a3ec61e75caff93",
        "verdict": "2641b615b8b823bd"
      }
    }
  }
}
`,
  });

t.test('the single lock file of version 0.1.0 still applies, until --write-lock migrates its verdicts', async t => {
  const path = lockedByFirstRelease(t);
  const [old, own] = [join(path, 'contracts.lock.json'), join(path, 'pods/host-network/lock.json')];
  const locked = JSON.parse(readFileSync(old, 'utf8'))['pods/host-network'];
  const verify = (...more: string[]) => withoutStack(t, ['verify', path, ...more]);
  const check = join(path, 'pods/host-network/check.ts');
  const change = (from: string, to: string): void =>
    writeFileSync(check, readFileSync(check, 'utf8').replace(from, to));
  t.match(await verify(), { exit: 0, stdout: /^✓ pods\/host-network: (\d+) of \1 laws hold\n$/ });

  change("severity: 'low'", "severity: 'medium'");
  const changed = {
    exit: 1,
    stdout: /\n✗ pods\/host-network: fail-shared has another result than before; raise version to 4\n$/,
  };
  t.match(await verify(), changed);
  t.match(await verify('--write-lock'), changed);
  t.ok(existsSync(old) && !existsSync(own), 'a changed verdict is not moved');

  change('version: 3', 'version: 4');
  t.match(await verify(), {
    exit: 1,
    stdout: /contracts\.lock\.json is stale: kubefault verify --write-lock writes it/,
  });
  change('version: 4', 'version: 3');
  change("severity: 'medium'", "severity: 'low'");
  t.match(await verify('--write-lock'), {
    exit: 0,
    stdout: /contracts\.lock\.json was removed: its verdicts are now in a lock\.json in the folder of each check\n$/,
  });
  t.notOk(existsSync(old));
  t.same(JSON.parse(readFileSync(own, 'utf8')), locked, 'no verdict is lost');
  t.equal((await verify()).exit, 0);
  change("severity: 'low'", "severity: 'medium'");
  t.match(await verify(), changed);
});
