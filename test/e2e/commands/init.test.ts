import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { parse } from 'yaml';
import { packageRoot } from '../../../src/package-root.ts';
import { version } from '../../../src/version.ts';
import { runKubefault } from '../../run-kubefault.ts';
import { needs } from '../needs.ts';
import { runScript } from '../pipelines/run-script.ts';

const written = (stdout: string): readonly string[] => stdout.match(/(?<=^Wrote ).*/gm) ?? [];

t.test('in an empty folder, init writes a valid, pinned configuration, and says how to get a job', async t => {
  const cwd = t.testdir({});
  const { exit, stdout } = await runKubefault(['init'], { cwd });
  t.same([exit, readdirSync(cwd)], [0, ['kubefault.config.yaml']]);
  t.match(stdout, 'kubefault init --ci ');
  t.match(parse((await runKubefault(['config', 'print'], { cwd })).stdout), { pin: version, profile: 'all' });
});

for (const [files, job] of [
  [{ '.github': {} }, '.github/workflows/kubefault.yaml'],
  [{ '.github': {}, '.gitlab-ci.yml': 'mine' }, '.gitlab/kubefault.yml'],
  [{ Jenkinsfile: '' }, 'kubefault-gate.sh'],
  [{ '.tekton': {} }, '.tekton/kubefault.yaml'],
] as const)
  t.test(`${Object.keys(files).join(' and ')}: init writes ${job}`, async t => {
    const cwd = t.testdir(files);
    t.same(written((await runKubefault(['init'], { cwd })).stdout), ['kubefault.config.yaml', job]);
    t.notMatch(readFileSync(join(cwd, job), 'utf8'), /%\w+%/);
  });

t.test('init overwrites nothing, and adds no second configuration', async t => {
  const files = { 'kubefault.config.json': '{}', 'kubefault-gate.sh': 'mine' };
  const cwd = t.testdir(files);
  const { exit, stdout } = await runKubefault(['init', '--ci', 'shell'], { cwd });
  t.same([exit, written(stdout)], [0, []]);
  t.same(Object.fromEntries(readdirSync(cwd).map(name => [name, readFileSync(join(cwd, name), 'utf8')])), files);
});

t.test('init does not hide the configuration of a folder above', async t => {
  const cwd = join(t.testdir({ 'kubefault.config.yaml': '', team: {} }), 'team');
  t.match((await runKubefault(['init'], { cwd })).stdout, 'Kept ../kubefault.config.yaml');
  t.same(readdirSync(cwd), []);
});

t.test('if the project depends on kubefault, the job installs with npm', async t => {
  const cwd = t.testdir({ 'package.json': '{ "devDependencies": { "kubefault": "file:kubefault.tgz" } }' });
  const { stdout } = await runKubefault(['init', '--ci', 'shell'], { cwd });
  t.match(
    readFileSync(join(cwd, 'kubefault-gate.sh'), 'utf8'),
    /^npm ci\n.*\nexec node_modules\/\.bin\/kubefault run/m,
  );
  t.notMatch(stdout, 'ARCHIVE_OF_KUBEFAULT');
});

t.test('without an address of the archive, the job fails and names the variable', async t => {
  const cwd = t.testdir({});
  t.match((await runKubefault(['init', '--ci', 'shell'], { cwd })).stdout, 'ARCHIVE_OF_KUBEFAULT');
  const { exit, stderr } = await runScript(['sh', 'kubefault-gate.sh'], { cwd });
  t.not(exit, 0);
  t.match(stderr, 'ARCHIVE_OF_KUBEFAULT: expected the URL');
});

t.test('a file in the place of a folder is an error without a stack', async t => {
  const { exit, stderr } = await runKubefault(['init'], { cwd: t.testdir({ '.github': '' }) });
  t.equal(exit, 2);
  t.match(stderr, /^kubefault: \.github\/workflows\/kubefault\.yaml cannot be written: .*\n.*\n$/);
});

t.test('actionlint accepts the workflow of init, and the workflows of this repository', async t => {
  const cwd = t.testdir({ '.git': {} });
  cpSync(join(packageRoot, '.github'), join(cwd, '.github'), { recursive: true });
  t.match((await runKubefault(['init'], { cwd })).stdout, 'Wrote .github/workflows/kubefault.yaml');
  const linted = await runScript(['actionlint', '-color=false'], { cwd }).catch(() => undefined);
  if (linted) t.same([linted.exit, linted.stdout], [0, '']);
  else needs(t, 'actionlint');
});

t.test('path prints the files of the package, and refuses a file that the package lacks', async t => {
  t.equal((await runKubefault(['path', 'pipelines/kubernetes'])).stdout, `${packageRoot}/pipelines/kubernetes\n`);
  t.match(await runKubefault(['path', 'pipelines/k8s']), {
    exit: 2,
    stdout: /^$/,
    stderr: /has no file "pipelines\/k8s"/,
  });
});
