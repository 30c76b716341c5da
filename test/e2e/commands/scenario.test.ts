import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { withoutStack } from '../without-stack.ts';

t.test('each scenario is listed with the checks that it proves', async t => {
  const { exit, stdout } = await withoutStack(t, ['scenario', 'list', '--no-config']);
  t.equal(exit, 0);
  t.match(stdout, /^selector-typo: .+\n {2}.*service\/selector-matches-no-pods/m);
});

t.test('an unknown scenario or a missing input is refused before a cluster is created', async t => {
  const cwd = t.testdir({
    'report.json': '{"checks": []}',
    'odd.json': '{"scenarios": {"a": {"on": {"v1": 5}}}}',
    no: '',
  });
  const run = async (...args: string[]): Promise<string> => {
    const { exit, stdout, stderr } = await withoutStack(t, ['scenario', 'run', '--no-config', ...args], { cwd });
    t.same([exit, stdout], [2, '']);
    return stderr;
  };
  t.match(await run('selector-tpyo'), /selector-typo/);
  t.match(await run('--repeat', '0'), /integer above 0/);
  t.match(await run('--add'), /--add needs --json <file>/);
  for (const file of ['report.json', 'odd.json', 'no']) {
    const before = readFileSync(join(cwd, file), 'utf8');
    t.match(await run('--add', '--json', file), new RegExp(`${file} was not written by scenario run --json`));
    t.equal(readFileSync(join(cwd, file), 'utf8'), before, 'and stays as it is');
  }
});
