import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { packageRoot } from '../src/package-root.ts';
import { runKubefault } from './run-kubefault.ts';

t.test('the README shows what the example prints', async t => {
  const [readme, manifest] = await Promise.all(
    ['README.md', 'package.json'].map(name => readFile(join(packageRoot, name), 'utf8')),
  );
  const shown =
    /^```\n(BLOCKED.*?)^```$/ms
      .exec(readme ?? '')?.[1]
      ?.trimEnd()
      .split('\n') ?? [];
  const { example } = (JSON.parse(manifest ?? '{}') as { scripts: Record<string, string> }).scripts;
  const args = /main\.js (run .*?) -r console/.exec(example ?? '')?.[1]?.split(' ') ?? [];
  const { exit, stdout } = await runKubefault([...args, '-q'], { cwd: packageRoot });
  t.equal(exit, 1, 'the example is broken, and blocks');
  const printed = stdout.trimEnd().split('\n');
  // Each new check changes these numbers.
  const withoutCounts = (line: string): string => line.replace(/\d+ of \d+ checks ran: .*/, 'checks ran');
  // The README leaves lines out, and cuts long lines. Both places have dots.
  let from = 0;
  for (const line of shown.filter(text => text.trim() !== '...')) {
    const isShown = (text: string): boolean =>
      line.endsWith('...') ? text.startsWith(line.slice(0, -3)) : withoutCounts(text) === withoutCounts(line);
    const at = printed.findIndex((text, i) => i >= from && isShown(text));
    t.ok(at >= 0, `is printed, in this order: ${line}`);
    from = at + 1;
  }
});

t.test('the waivers in the docs name existing checks', async t => {
  const page = await readFile(join(packageRoot, 'docs/waivers.md'), 'utf8');
  const shown = /^```yaml\n(waivers:.*?)^```$/ms.exec(page)?.[1] ?? '';
  const cwd = t.testdir({ 'waivers.yaml': shown });
  const { exit, stdout, stderr } = await runKubefault(['waivers', 'list', '--no-config', 'waivers.yaml'], { cwd });
  t.same([exit, stderr], [0, '']);
  t.equal(stdout.match(/^until /gm)?.length, 2);
});
