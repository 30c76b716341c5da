import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { packageRoot } from '../../../src/package-root.ts';
import { withoutStack } from '../without-stack.ts';

t.test('a new check is complete, and passes verification at once', async t => {
  const cwd = t.testdir({});
  const { exit, stdout } = await withoutStack(t, ['new', 'check', 'storage/volume-unbacked', '--dir', 'ours'], { cwd });
  t.equal(exit, 0);
  t.match(stdout, /^Wrote ours\/storage\/volume-unbacked: /);
  const folder = join(cwd, 'ours/storage/volume-unbacked');
  t.same(readdirSync(folder).toSorted(), ['README.md', 'check.ts', 'contract.ts', 'fixtures']);
  for (const file of ['README.md', 'check.ts', 'contract.ts'])
    t.notMatch(readFileSync(join(folder, file), 'utf8'), /_template/);
  for (const path of ['ours', './ours', join(cwd, 'ours')]) {
    const verified = await withoutStack(t, ['verify', path], { cwd });
    t.same([verified.exit, verified.stderr], [0, ''], path);
    t.match(verified.stdout, /^✓ storage\/volume-unbacked: (\d+) of \1 laws hold\n$/);
  }
});

t.test('the default folder is checks', async t => {
  const cwd = t.testdir({});
  t.equal((await withoutStack(t, ['new', 'check', 'storage/a'], { cwd })).exit, 0);
  t.ok(readdirSync(join(cwd, 'checks/storage/a')).includes('check.ts'));
});

t.test('an existing check is not overwritten', async t => {
  const cwd = t.testdir({});
  await withoutStack(t, ['new', 'check', 'storage/a'], { cwd });
  const file = join(cwd, 'checks/storage/a/check.ts');
  writeFileSync(file, '// mine');
  const { exit, stdout, stderr } = await withoutStack(t, ['new', 'check', 'storage/a'], { cwd });
  t.same([exit, stdout], [2, '']);
  t.match(stderr, /checks\/storage\/a already exists\n {2}choose another name; nothing was written/);
  t.equal(readFileSync(file, 'utf8'), '// mine');
});

t.test('an invalid id is refused, and nothing is written', async t => {
  const cwd = t.testdir({});
  for (const id of ['unbacked', 'Storage/x', 'a/b/c', '../x/y', 'a/', 'storage/un_backed', '_template/x']) {
    const { exit, stderr } = await withoutStack(t, ['new', 'check', id], { cwd });
    t.equal(exit, 2, id);
    t.match(stderr, /a check id has the form <layer>\/<what-is-wrong>/);
  }
  t.same(readdirSync(cwd), []);
});

t.test('a pending failure mode gives its title and causes to the new check, and is removed from the list', async t => {
  const list = {
    'storage/a': { title: 'A is wrong' },
    'storage/b': {
      title: "Claim's volume is gone",
      needs: ['probe'],
      causedBy: { 'node/not-ready': 'same-node', 'node/lease-stale': ['same-node', 'related'] },
    },
    'storage/c': { title: 'C is wrong', causedBy: { 'storage/b': 'related' } },
  };
  const cwd = t.testdir({ checks: { storage: { 'pending.json': `${JSON.stringify(list, undefined, 2)}\n` } } });
  const pending = (): string => readFileSync(join(cwd, 'checks/storage/pending.json'), 'utf8');
  const create = async (id: string) => await withoutStack(t, ['new', 'check', id], { cwd });
  t.match(await create('storage/b'), { exit: 0, stdout: /pending\.json listed this failure mode \(waits for probe\)/ });
  const check = readFileSync(join(cwd, 'checks/storage/b/check.ts'), 'utf8');
  t.match(check, `  title: "Claim's volume is gone",\n`);
  t.match(
    check,
    `  causedBy: {\n    'node/not-ready': 'same-node',\n    'node/lease-stale': ['same-node', 'related'],\n  },\n\n  examine(`,
  );
  t.equal((await withoutStack(t, ['verify', 'checks'], { cwd })).exit, 0, 'it holds from the first moment');
  const { 'storage/b': _, ...others } = list;
  t.equal(pending(), `${JSON.stringify(others, undefined, 2)}\n`);

  t.notMatch((await create('storage/unlisted')).stdout, /pending\.json/);
  await create('storage/c');
  t.same(JSON.parse(pending()), { 'storage/a': list['storage/a'] }, 'the last of several');
  await create('storage/a');
  t.equal(pending(), '{}\n', 'the only one');
});

t.test('a page that still describes the template is refused once the check has another title', async t => {
  const cwd = t.testdir({});
  await withoutStack(t, ['new', 'check', 'storage/a'], { cwd });
  const [check, page] = ['check.ts', 'README.md'].map(name => join(cwd, 'checks/storage/a', name)) as [string, string];
  writeFileSync(check, readFileSync(check, 'utf8').replace('No Deployment is paused', 'No Deployment waits'));
  const refused = await withoutStack(t, ['verify', 'checks'], { cwd });
  t.match(refused, {
    exit: 1,
    stdout: /the page describes the check\n +README\.md still describes "No Deployment is paused"/,
  });
  writeFileSync(page, readFileSync(page, 'utf8').replace(/<!-- this text.*\n/, ''));
  t.equal((await withoutStack(t, ['verify', 'checks'], { cwd })).exit, 0);
  t.notMatch((await withoutStack(t, ['explain', 'local:storage/a', '--plugin', './checks'], { cwd })).stdout, /<!--/);
});

t.test('--resource creates a complete package that works at once', async t => {
  const cwd = join(
    t.testdir({ 'acme-checks': { 'package.json': '{ "type": "commonjs", "private": true }' } }),
    'acme-checks',
  );
  const create = (id: string, resource: string) =>
    withoutStack(t, ['new', 'check', id, '--resource', resource], { cwd });
  const { exit, stdout } = await create('certs/certificate-not-ready', 'cert-manager.io/v1/Certificate');
  t.match([exit, stdout], [0, /^Wrote 12 files/]);
  t.match(JSON.parse(readFileSync(join(cwd, 'package.json'), 'utf8')), {
    private: true,
    type: 'module',
    exports: './index.ts',
  });
  for (const name of readdirSync(cwd, { recursive: true, encoding: 'utf8' }).filter(path => /\.\w+$/.test(path)))
    t.notMatch(`${name} ${readFileSync(join(cwd, name), 'utf8')}`, /backup|acme\.example/i, name);
  t.match(await withoutStack(t, ['verify', 'checks'], { cwd }), { exit: 0, stdout: /^✓ certs\/certificate-not-ready/ });
  const compiler = join(packageRoot, 'node_modules/typescript/bin/tsc');
  // The package finds kubefault as an installed package does.
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(packageRoot, join(cwd, 'node_modules/kubefault'));
  const compiled = spawnSync(process.execPath, [compiler, '-p', cwd], {
    encoding: 'utf8',
  });
  t.equal(compiled.stdout, '');
  const listed = await withoutStack(t, ['list', '--plugin', '.', 'acme-checks:certs'], { cwd });
  t.match(listed.stdout, /^acme-checks:certs\/certificate-not-ready +high/);

  const second = await create('certs/issuer-not-ready', 'cert-manager.io/v1/Issuer');
  t.match(second, {
    exit: 0,
    stdout: /Kept index\.ts, which already existed\. Add certs\/issuer-not-ready to its checks/,
  });
  t.match(await create('certs/issuer-not-ready', 'cert-manager.io/v1/Issuer'), { exit: 2, stderr: /already exists/ });
  t.match(await create('certs/x', 'Certificate'), {
    exit: 2,
    stderr: /<group>\/<version>\/<Kind>.*found "Certificate"/,
  });
});
