import t from 'tap';
import { longestPause } from '../../src/sdk/cron.ts';
import { formatDuration } from '../../src/text/duration.ts';

for (const [schedule, pause] of [
  ['* * * * *', '1m'],
  ['*/15 * * * *', '15m'],
  ['5,35 * * * *', '30m'],
  ['5/20 * * * *', '20m'],
  ['0 */6 * * *', '6h'],
  ['0 8,20 * * *', '12h'],
  ['0 9-17 * * MON-FRI', '2d16h'],
  ['30 4 * * 1-5', '3d'],
  ['0 0 1 * ?', '31d'],
  ['0 0 31 * *', '61d'],
  ['0 0 1 1,4,7,10 *', '92d'],
  ['0 0 29 2 *', '1461d'],
  ['@hourly', '1h'],
  ['@every 1h30m', '1h30m'],
  ['@yearly', '366d'],
  // If the date and the weekday are both restricted, either starts a Job. A step of 1 restricts nothing.
  ['0 0 */2 * 1', '2d'],
  ['0 0 */1 * 1', '7d'],
  ['CRON_TZ=UTC 0 0 * * *', '1d'],
  ['0 0 31 2 *', undefined],
  ['61 * * * *', undefined],
  ['* * * * * *', undefined],
  ['', undefined],
] as const)
  t.test(schedule, async t => {
    const found = longestPause(schedule);
    t.equal(found === undefined ? undefined : formatDuration(found), pause);
  });
