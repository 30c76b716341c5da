import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, createReadStream, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import t from 'tap';
import { parse } from 'yaml';
import { packageRoot } from '../../src/package-root.ts';
import { version } from '../../src/version.ts';
import { needs } from './needs.ts';
import { runScript, unreachable } from './pipelines/run-script.ts';
import { release, repository } from './release.ts';

t.setTimeout(600_000);

t.test('a release', { timeout: 600_000 }, async t => {
  const folder = t.testdir({ out: {}, unpacked: {}, bin: {}, project: {} });
  const [out = '', unpacked = '', bin = '', cwd = ''] = ['out', 'unpacked', 'bin', 'project'].map(name =>
    join(folder, name),
  );
  const run = promisify(execFile);
  const { archive } = await release(out);
  await run('tar', ['-xzf', archive, '-C', unpacked, '--strip-components=1']);
  const program = join(unpacked, 'kubefault');
  /** Runs a program without any other program on the PATH. */
  const alone = (file: string, ...args: string[]): Promise<any> =>
    run(file, args, { cwd, env: { PATH: bin }, maxBuffer: 2 ** 26 }).catch(failed => failed);
  const example = [
    '--snapshot',
    (await alone(program, 'path', 'clusters/examples/staging.tar.gz')).stdout.trim(),
    '-A',
  ];

  await t.test('the checksums cover every file', async t => {
    const { stdout } = await run('sha256sum', ['-c', 'checksums.txt'], { cwd: out });
    t.equal(stdout.match(/: OK$/gm)?.length, 5);
  });

  await t.test('the archive needs no other program, and its SARIF has the address', async t => {
    const { code, stdout } = await alone(program, 'run', ...example, '-o', 'sarif');
    t.equal(code, 1);
    t.equal(JSON.parse(stdout).runs[0].tool.driver.informationUri, repository);
    t.equal((await run('find', [unpacked, '-type', 'l'])).stdout, '', 'krew refuses symbolic links');
  });

  await t.test('the archive loads plugins in TypeScript, and the scenarios', async t => {
    cpSync(join(packageRoot, 'test/types/plugin-of-0.1.0/checks'), join(cwd, 'checks'), { recursive: true });
    const { stdout } = await alone(program, 'run', ...example, '--plugin', './checks', 'local:*/*', '-o', 'json');
    t.equal(JSON.parse(stdout).checks.length, 4);
    t.match((await alone(program, 'scenario', 'list')).stdout, 'selector-typo');
  });

  await t.test('the link of krew starts the kubectl plugin', async t => {
    symlinkSync('../unpacked/kubefault', join(bin, 'kubectl-fault'));
    t.match((await run(join(bin, 'kubectl-fault'), ['--help'])).stdout, /^Usage: kubectl fault/);
    const [platform] = parse(readFileSync(join(out, 'krew.yaml'), 'utf8')).spec.platforms;
    t.equal(platform.uri, `${repository}/releases/download/v${version}/${basename(archive)}`);
    t.match(readFileSync(join(out, 'checksums.txt'), 'utf8'), `${platform.sha256}  ${basename(archive)}`);
  });

  await t.test('the SBOM has Node.js, installed and bundled packages, and no tools', t => {
    const { components } = JSON.parse(readFileSync(join(out, `kubefault-${version}.cdx.json`), 'utf8'));
    const names = components.map(({ name }: any) => name);
    const { dependencies } = JSON.parse(readFileSync(join(packageRoot, 'package.json'), 'utf8'));
    for (const name of ['node', 'tar', '@kubernetes/client-node', ...Object.keys(dependencies)])
      t.ok(names.includes(name), name);
    for (const name of ['typescript', 'tap']) t.notOk(names.includes(name), name);
    t.end();
  });

  await t.test('Helm reads the chart', async t => {
    const ended = await runScript(['helm', 'template', join(out, `kubefault-chart-${version}.tgz`)], { cwd }).catch(
      () => {},
    );
    if (ended) t.match(ended, { exit: 0, stdout: /kind: CronJob/ });
    else needs(t, 'helm');
  });

  await t.test('the jobs of init download the archive, and end as the run does', async t => {
    const server = createServer((_, response) => createReadStream(archive).pipe(response)).listen(0, '127.0.0.1');
    t.teardown(() => server.close());
    await once(server, 'listening');
    for (const ci of ['shell', 'gitlab', 'github']) await alone(program, 'init', '--ci', ci);
    const read = (file: string): string => readFileSync(join(cwd, file), 'utf8');
    t.match(
      read('kubefault-gate.sh'),
      `${repository}/releases/download/v${version}/kubefault-${version}-linux-x64.tar.gz`,
    );
    const env = { ARCHIVE_OF_KUBEFAULT: `http://127.0.0.1:${(server.address() as AddressInfo).port}/` };
    const gate = await runScript(['sh', 'kubefault-gate.sh', ...example], { cwd, env });
    t.equal(gate.exit, 1, gate.stderr);
    t.equal(JSON.parse(read('kubefault-reports/report.json')).exit, 1);

    const { steps } = parse(read('.github/workflows/kubefault.yaml')).jobs.gate;
    writeFileSync(join(cwd, 'kubeconfig'), unreachable);
    const jobs = [
      [steps[1].run + steps[2].run, unreachable],
      [parse(read('.gitlab/kubefault.yml')).kubefault.script[0], 'kubeconfig'],
    ];
    for (const [script, KUBECONFIG_OF_STAGING] of jobs) {
      const job = await runScript(['bash', '-ec', script], {
        cwd,
        env: { ...env, KUBECONFIG_OF_STAGING, RUNNER_TEMP: cwd },
      });
      t.match(job, { exit: 3, stdout: /127\.0\.0\.1:1|could not be decided/ }, job.stderr);
    }
  });
});
