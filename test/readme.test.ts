import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { packageRoot } from '../src/package-root.ts';
import { runKubefault } from './run-kubefault.ts';

t.test(
  'the example of the README is a whole recording, and all formats count its findings and causes alike',
  async t => {
    const cwd = t.testdir({});
    const formats = ['console', 'markdown', 'html', 'tap', 'junit', 'sarif', 'openmetrics', 'gitlab', 'json'];
    const example = ['--snapshot', join(packageRoot, 'clusters/examples/staging.tar.gz'), '-A'];
    const { exit } = await runKubefault(
      ['run', ...example, ...formats.flatMap(name => ['-r', `${name}=${name}`]), '--no-config'],
      { cwd },
    );
    t.equal(exit, 1, 'the example is broken, and blocks');
    const read = (name: string): string => readFileSync(join(cwd, name), 'utf8');
    t.notMatch(read('console'), 'could not be seen');
    t.equal(read('console').match(/^Not run/gm)?.length, 1);
    t.same(
      read('console').match(/(?<=^ {2}[✗·] )\w+/gm),
      ['high', 'high', 'medium', 'low'],
      'the worst cause comes first',
    );

    const report = JSON.parse(read('json'));
    const [findings, causes] = [report.checks.flatMap((check: any) => check.findings).length, report.causes.length];
    t.ok(findings > causes);
    for (const name of ['console', 'markdown', 'html', 'tap'])
      t.match(read(name), `${findings} findings, ${causes} causes`, name);
    t.match(read('junit'), new RegExp(`"findings" value="${findings}"/>\\s*<property name="causes" value="${causes}"`));
    t.match(JSON.parse(read('sarif')).runs[0], { properties: { findings, causes }, results: { length: findings } });
    t.equal(JSON.parse(read('gitlab')).length, findings);
    t.match(read('openmetrics'), new RegExp(`^kubefault_run_causes\\S+ ${causes}$`, 'm'));
  },
);

t.test('the waivers in the docs name existing checks', async t => {
  const page = await readFile(join(packageRoot, 'docs/waivers.md'), 'utf8');
  const shown = /^```yaml\n(waivers:.*?)^```$/ms.exec(page)?.[1] ?? '';
  const cwd = t.testdir({ 'waivers.yaml': shown });
  const { exit, stdout, stderr } = await runKubefault(['waivers', 'list', '--no-config', 'waivers.yaml'], { cwd });
  t.same([exit, stderr], [0, '']);
  t.equal(stdout.match(/^until /gm)?.length, 2);
});
