import { spawnSync } from 'node:child_process';
import t from 'tap';
import type { Reporter } from '../../../src/reporters/reporter.ts';
import { tap13 } from '../../../src/reporters/tap.ts';
import type { RunEvent } from '../../../src/results/event.ts';
import { everyVerdict, onlyNew, stream, text } from '../../reporters/every-verdict.ts';
import { needs } from '../needs.ts';

const print = (reporter: Reporter, events: readonly RunEvent[]): Promise<string> =>
  text(reporter(stream(events), { color: false }));
t.test("Perl's prove accepts TAP 13", async t => {
  if (spawnSync('prove', ['--version']).error) return needs(t, 'prove (Debian: perl)');
  const cwd = t.testdir({
    'red.tap': await print(tap13, everyVerdict),
    'two.tap': await print(tap13, [...everyVerdict, ...onlyNew]),
  });
  for (const file of ['red.tap', 'two.tap']) {
    const { status, stdout } = spawnSync('prove', ['-v', '-e', 'cat', file], { cwd, encoding: 'utf8' });
    t.equal(status, 1);
    t.notMatch(stdout, /Parse errors/, stdout);
  }
});
