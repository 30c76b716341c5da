import t from 'tap';
import type { ContainerStatus } from '../../src/sdk/pods.ts';
import { crashLoopOf } from '../../src/sdk/restarts.ts';

const ended = (exitCode: number, from = '2026-01-01T11:00:00Z', to = '2026-01-01T11:00:05Z') => ({
  terminated: { exitCode, startedAt: from, finishedAt: to },
});
const running = { running: { startedAt: '2026-01-01T11:00:10Z' } };
const backOff = { waiting: { reason: 'CrashLoopBackOff' } };

const cases: readonly (readonly [string, ContainerStatus, boolean, string | undefined])[] = [
  [
    'the container waits for its next restart',
    { restartCount: 1, state: backOff, lastState: ended(0) },
    false,
    'backOff',
  ],
  ['it waits, and nothing else is known', { state: backOff }, false, 'backOff'],
  ['the container has just restarted', { restartCount: 3, state: running, lastState: ended(1) }, false, 'flapping'],
  ['the container has just terminated', { restartCount: 3, state: ended(1) }, false, 'flapping'],
  ['a missing restartCount does not count as low', { state: running, lastState: ended(1) }, false, 'flapping'],
  [
    'the container has run for a while since its restart',
    { restartCount: 3, state: running, lastState: ended(1) },
    true,
    undefined,
  ],
  ['the container restarted twice', { restartCount: 2, state: running, lastState: ended(1) }, false, undefined],
  ['the container exited with code 0', { restartCount: 3, state: running, lastState: ended(0) }, false, undefined],
  ['the container ran for ten minutes', { restartCount: 3, state: ended(1, '2026-01-01T10:50:05Z') }, false, undefined],
  [
    'the container waits for its image',
    { restartCount: 3, state: { waiting: { reason: 'ErrImagePull' } } },
    false,
    undefined,
  ],
];

for (const [name, status, settled, message] of cases)
  t.test(name, async t => {
    const loop = crashLoopOf(status, () => settled);
    t.equal(typeof loop === 'object' ? loop.message : loop, message);
  });

t.test('a crash loop without a recorded termination state is undecided', async t => {
  t.equal(
    crashLoopOf({ restartCount: 3, state: running }, () => false),
    'unknown',
  );
});

t.test('a crash loop has its counts, and begins with the newest crash', async t => {
  t.same(
    crashLoopOf({ name: 'cart', restartCount: 1, state: backOff, lastState: ended(1) }, () => false),
    {
      message: 'backOff',
      data: { container: 'cart', restarts: '1 restart', exitCode: 1 },
      since: '2026-01-01T11:00:05Z',
    },
  );
});
