/** `DRAINS=1-200 npm run test:e2e -- real-drains` compares the clusters of these seeds. */
import t from 'tap';
import { missing } from './api-server.ts';
import { needs } from './needs.ts';
import { type Comparison, compareDrains } from './real-drains/compare.ts';

const [first = 1, last = first] = (process.env['DRAINS'] ?? '1-12').split('-').map(Number);
const seedsAtOnce = 25;

async function suite(): Promise<void> {
  const all: Comparison[] = [];
  for (let start = first; start <= last; start += seedsAtOnce) {
    const length = Math.min(seedsAtOnce, last - start + 1);
    all.push(...(await compareDrains(Array.from({ length }, (_, i) => start + i))));
  }
  const harmful = all.filter(({ happened }) => happened.length > 0);
  const harmless = all.filter(({ happened }) => happened.length === 0);
  const missed = harmful.filter(({ predicted }) => predicted.length === 0);
  const falseAlarms = harmless.filter(({ predicted }) => predicted.length > 0);
  t.comment(
    `${harmful.length} harmful, ${missed.length} missed; ${harmless.length} harmless, ${falseAlarms.length} false alarms`,
  );
  for (const comparison of falseAlarms) t.comment(JSON.stringify(comparison));
  t.ok(harmful.length > 0 && harmless.length > 0, 'the sample has both kinds of drains');
  t.same(missed, [], 'no harmful drain is called harmless');
  t.ok(falseAlarms.length <= 0.02 * harmless.length, 'at most 2% of harmless drains are called harmful', {
    falseAlarms,
  });
}

if (missing) needs(t, missing);
else await suite();
