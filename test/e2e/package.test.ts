import { execFile } from 'node:child_process';
import { cpSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import t from 'tap';
import { packageRoot } from '../../src/package-root.ts';
import { report } from '../run-kubefault.ts';
import { release } from './release.ts';

const run = ([command = '', ...args]: readonly string[], cwd?: string): Promise<{ readonly stdout: string }> =>
  promisify(execFile)(command, args, { cwd });
const example = [
  '--snapshot',
  join(packageRoot, 'clusters/examples/broken-shop'),
  '--captured-at',
  '2026-11-21T19:23:11Z',
];
/** What is the same in two runs of the same checks on the same recording. */
const outcome = ({ exit, bundle, verdicts, reasons }: any): object => ({ exit, bundle, verdicts, reasons });

t.setTimeout(600_000);

t.test('kubefault does the same job however npm installs it', async t => {
  const own = outcome(await report(example));
  const folder = t.testdir({ packed: { 'package.json': '{}' }, git: { 'package.json': '{}' } });
  const { npmPackage } = await release(folder);
  for (const [from, source] of Object.entries({ packed: npmPackage, git: `git+file://${packageRoot}` })) {
    const cwd = join(folder, from);
    await run(['npm', 'install', '--prefer-offline', '--no-audit', '--no-fund', source], cwd);
    const program = join(cwd, 'node_modules/.bin/kubefault');
    const args = ['run', '--no-config', '-q', '-o', 'json', ...example];
    const { code, stdout } = await run([program, ...args], cwd).catch(failed => failed);
    t.equal(code, 1, `${from}: ends as a run with findings`);
    t.same(outcome(JSON.parse(stdout)), own, `${from}: the same checks, by their digest, say the same`);
    const { stdout: size } = await run(['du', '-sk', 'node_modules'], cwd);
    t.ok(
      Number.parseInt(size, 10) * 1024 < 30e6,
      `${from}: an installation takes less than 30 MB of the disk: ${size}`,
    );
    const recording = 'node_modules/kubefault/clusters/scenarios/selector-typo/recording.tar.gz';
    t.same(
      [join(recording, '../scenario.ts'), recording].map(file => existsSync(join(cwd, file))),
      [true, false],
      `${from}: scenarios come without their recordings`,
    );
    t.notOk(existsSync(join(cwd, 'node_modules/@kubernetes')), `${from}: only authors of kubefault need the library`);

    const verified = await run([program, 'verify', 'node_modules/kubefault/checks', 'node/not-ready'], cwd);
    t.match(verified.stdout, /node\/not-ready: (\d+) of \1 laws hold/, `${from}: the packed fixtures are found`);

    // These checks were written for 0.1.0. They are compiled with all declarations of the package.
    cpSync(join(packageRoot, 'test/types/plugin-of-0.1.0'), join(cwd, 'plugin'), { recursive: true });
    writeFileSync(join(cwd, 'plugin/package.json'), '{ "type": "module" }');
    const compiler = join(packageRoot, 'node_modules/typescript/bin/tsc');
    const compiled = await run([process.execPath, compiler, '-p', 'plugin'], cwd).catch(failed => failed);
    t.equal(compiled.stdout, '', `${from}: a plugin for 0.1.0 compiles`);
    const plugin = ['--plugin', './plugin/checks', 'local:*/*', '--settle', '0s'];
    const judged = await run([program, ...args, ...plugin], cwd).catch(failed => failed);
    t.equal(JSON.parse(judged.stdout).checks.length, 4, `${from}: a plugin for 0.1.0 runs`);
  }
});
