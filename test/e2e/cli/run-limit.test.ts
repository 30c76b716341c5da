import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { RunLimit } from '../../../src/cli/run-limit.ts';
import { kubeconfigFor } from '../../sources/kubeconfig-for.ts';
import { serve } from '../../sources/serve.ts';
import { withoutStack } from '../without-stack.ts';

t.test('the time runs only between resume and pause', async t => {
  const { signal } = new AbortController();
  const limit = new RunLimit(1, '1ms', signal);
  limit.resume();
  limit.pause();
  limit.resume();
  t.equal(limit.reached, undefined);
  await once(limit.signal, 'abort');
  t.equal(limit.reached, 'the run timed out after 1ms (--run-timeout)');
  t.match(limit.signal.reason, { name: 'TimeoutError', message: limit.reached });
});

t.test('a signal stops the reading too, and does not count as a timeout', async t => {
  const interruption = new AbortController();
  const limit = new RunLimit(2 ** 40, '34 years', interruption.signal);
  limit.resume();
  interruption.abort();
  t.same([limit.signal.aborted, limit.reached], [true, undefined]);
  limit.pause();
});

t.test('if the server hangs, the run times out and the report says so', async t => {
  const { server } = await serve(t, ({ url }) => (url === '/version' ? { gitVersion: 'v1.34.0' } : undefined));
  const files = { config: kubeconfigFor(server), 'limit.yaml': 'runTimeout: 1s\n' };
  for (const [args, env] of [
    [['--no-config', '--run-timeout', '1s'], {}],
    [['--no-config'], { KUBEFAULT_RUN_TIMEOUT: '1s' }],
    [['--config', 'limit.yaml'], {}],
  ] as const) {
    const cwd = t.testdir(files);
    const { exit, stderr } = await withoutStack(
      t,
      ['run', '-q', '--kubeconfig', 'config', '-r', 'json=out.json', ...args],
      { cwd, env },
    );
    t.equal(exit, 3, stderr);
    const report = JSON.parse(readFileSync(join(cwd, 'out.json'), 'utf8'));
    t.match(report, { exit: 3, interrupted: false, verdicts: { pass: 0, fail: 0 } });
    const limit = 'the run timed out after 1s (--run-timeout)';
    t.ok(report.reasons.includes(`${limit}: some evidence was not read`), report.reasons.join());
    const isCut = ({ gaps }: any): boolean => gaps.some(({ detail }: any) => detail.includes(limit));
    // A check of planned upgrades needs no list if no upgrade is planned.
    t.ok(report.checks.every((check: any) => isCut(check) || check.verdict === 'not-applicable'));
    t.notOk(report.checks.some(({ verdict }: any) => verdict === 'pass'));
  }
});

t.test('a limit that is not a duration is refused', async t => {
  const { exit, stderr } = await withoutStack(t, ['run', '--no-config', '--run-timeout', 'soon']);
  t.equal(exit, 2);
  t.match(stderr, /--run-timeout takes a duration such as 90s or 1h30m, found "soon"/);
});
