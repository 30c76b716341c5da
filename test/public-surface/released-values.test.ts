import { join } from 'node:path';
import t from 'tap';
import { packageRoot } from '../../src/package-root.ts';
import { runKubefault } from '../run-kubefault.ts';

const example = [
  '--snapshot',
  join(packageRoot, 'clusters/examples/broken-shop'),
  '--captured-at',
  '2026-11-21T19:23:11Z',
];

t.test('a waiver for a resource that its check no longer reads loads with a note', async t => {
  const waiver = {
    check: 'rollout/hpa-inactive',
    verdict: 'inconclusive',
    reason: 'r',
    owner: 'o',
    until: '2027-01-31',
  };
  const cwd = t.testdir({
    'kubefault.config.json': JSON.stringify({ waivers: [{ ...waiver, of: 'v1/Pod' }] }),
    'wrong.json': JSON.stringify({ waivers: [{ ...waiver, of: 'v1/Secret' }] }),
  });
  const note = /kubefault\.config\.json:1:\d+: rollout\/hpa-inactive no longer needs v1\/Pod/;
  t.match(await runKubefault(['run', '-A', ...example], { cwd }), { exit: 1, stdout: note });
  t.match(await runKubefault(['config', 'validate'], { cwd }), { exit: 0, stdout: note });
  t.match(await runKubefault(['waivers', 'lint', 'wrong.json'], { cwd }), { exit: 2, stderr: /found "v1\/Secret"/ });
});

t.test('every check accepts the option grace, and --grace caps the value', async t => {
  const id = 'workload/image-pull-failure';
  const cwd = t.testdir({
    'kubefault.config.json': JSON.stringify({ checks: { [id]: { options: { grace: '1h' } } } }),
  });
  t.match(await runKubefault(['run', id, ...example, '--no-config'], { cwd }), { exit: 1 });
  t.match(await runKubefault(['run', id, ...example], { cwd }), { exit: 3, stdout: /unsettled/ });
  t.match(await runKubefault(['run', id, ...example, '--grace', '1m'], { cwd }), { exit: 1 });
});
