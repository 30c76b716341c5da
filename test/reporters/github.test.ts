import t from 'tap';
import { github } from '../../src/reporters/github.ts';
import type { RunEvent } from '../../src/results/event.ts';
import { everyVerdict, nothing, onlyNew, outOfReach, stream, text } from './every-verdict.ts';

const print = async (events: readonly RunEvent[] = everyVerdict): Promise<readonly string[]> =>
  (await text(github(stream(events), { color: false }))).trimEnd().split('\n');

t.test('annotations of one level stay within the limit of GitHub, and the last one counts the rest', async t => {
  const lines = await print();
  const errors = lines.filter(line => line.startsWith('::error '));
  t.equal(errors.length, 10);
  const [, more] = /and (\d+) more annotations like these/.exec(errors.at(-1) ?? '') ?? [];
  t.ok(Number(more) > 0);
  t.ok(lines.filter(line => line.startsWith('::warning ')).length <= 10);
});

t.test('every line is one workflow command, whatever text the cluster contains', async t => {
  for (const line of await print()) {
    t.match(line, /^::(error|warning) title=[^:,]*::/);
    t.notMatch(line.slice(2), /\r|\n|##vso\[|##\[/);
  }
});

t.test('a blocking finding is an error, another finding is a warning, and a waived finding is omitted', async t => {
  const all = (await print(onlyNew)).join('\n');
  t.match(all, /^::error title=config\/waived-in-part in kind\.lab::Service shop\/cart: has come since$/m);
  t.match(all, /^::warning title=config\/waived-in-part in kind\.lab::Service shop\/cart: was there before$/m);
  t.match(all, /^::warning title=service\/fails-below-the-gate in/m);
  t.notMatch(all, /is accepted/);
});

t.test('an inconclusive check is an error', async t => {
  t.match(await print(nothing), [/^::error title=run in nothing could not be decided::the run was interrupted/]);
  const few = everyVerdict.filter(event => event.type !== 'check' || event.result.check.id === 'node/throws');
  t.match(await print(few), [
    /^::error title=node\/throws in kind\.lab could not be decided::TypeError: x is not a function$/,
  ]);
});

t.test('a gap that affects many checks takes only one annotation', async t => {
  t.match(await print(outOfReach), [
    /^::error title=4 checks in kind\.lab could not be decided::not seen: https:\/\/lab cannot be reached \(node\/not-applicable, .*\)$/,
  ]);
});
