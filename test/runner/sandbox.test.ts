import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import t from 'tap';

const signals = 100;

/** Does nothing but short batches, and says when it has heard a signal. */
const program = `
  import { setImmediate } from 'node:timers/promises';
  import { runInSandbox } from ${JSON.stringify(import.meta.resolve('../../src/runner/sandbox.js'))};
  let heard = 0;
  process.on('SIGINT', () => console.log(++heard));
  console.log('ready');
  while (heard < ${signals}) {
    runInSandbox(60_000, () => { for (const until = performance.now() + 0.2; performance.now() < until; ); });
    await setImmediate();
  }`;

t.test('no signal is lost between batches, and no signal kills the process', async t => {
  const child = spawn(process.execPath, ['--input-type=module', '-e', program], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(child, 'exit');
  const lost = setTimeout(() => child.kill('SIGKILL'), 60_000);
  let heard = -1;
  for await (const _ of createInterface({ input: child.stdout })) {
    if (++heard === signals) break;
    await sleep(Math.random() * 5);
    child.kill('SIGINT');
  }
  t.same(await ended, [0, null]);
  clearTimeout(lost);
  t.equal(heard, signals);
});
