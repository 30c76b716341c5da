import t from 'tap';
import { markdown } from '../../src/reporters/markdown.ts';
import type { RunEvent } from '../../src/results/event.ts';
import { everyVerdict, nothing, onlyNew, outOfReach, stream, text } from './every-verdict.ts';

const print = (events: readonly RunEvent[] = everyVerdict): Promise<string> =>
  text(markdown(stream(events), { color: false }));
const guide = { breaks: 'Callers *fail*.', confirm: 'x', repair: '```sh\nkubectl x\n```', waive: 'never' };
const withGuides = everyVerdict.map(event =>
  event.type === 'check' ? { ...event, result: { ...event.result, check: { ...event.result.check, guide } } } : event,
);

t.test('the verdict comes first, then causes, inconclusive checks, and repairs', async t => {
  const page = await print(withGuides);
  const order = [
    '### ❌ BLOCKED: `kind.lab`',
    '#### 18 findings, 8 causes',
    '  - explains',
    '#### Could not be decided',
    '<details>',
  ];
  const places = order.map(part => page.indexOf(part));
  t.ok(
    places.every(place => place >= 0),
    JSON.stringify(places),
  );
  t.same(
    places,
    places.toSorted((a, b) => a - b),
  );
  t.match(page, /\*\*Repair\*\*\n\n```sh\nkubectl x/);
  t.match(page, /- node\/throws: TypeError: x is not a function\n/);
});

t.test('blocking findings are bold', async t => {
  const page = await print();
  t.match(page, /- \*\*high\*\* `Service shop\/cart`: was there before /);
  t.match(page, /- low `Service shop\/cart`: is untidy /);
  t.match(page, /- (critical|high) `Service shop\/cart`: is accepted .*waived until 2027-01-31/);
  const compared = await print(onlyNew);
  t.match(compared, /- \*\*high\*\* `Service shop\/cart`: has come since /);
  t.match(compared, /- high `Service shop\/cart`: was there before /, 'beside one that blocks');
});

t.test('every cluster has a section, even if its run saw nothing', async t => {
  const page = await print([...everyVerdict, ...nothing]);
  t.match(page, /### ❌ BLOCKED: `kind\.lab`.*### ❓ INTERRUPTED: `nothing`\n\n- the run was interrupted/s);
});

t.test('a gap that affects many checks is shown once', async t => {
  const page = await print(outOfReach);
  t.match(
    page,
    /\n- node\/not-applicable, node\/throws, node\/undecided, node\/unsettled: not seen: https⁠:\/\/lab cannot be reached\n/,
  );
  t.match(await print(), /\n- node\/unsettled: the findings are younger than their grace, or of unknown age\n/);
});

t.test('the size limit never drops the verdict of a cluster', async t => {
  const large = everyVerdict.map(event => {
    if (event.type !== 'check') return event;
    const findings = event.result.findings.map(one => ({ ...one, text: 'x'.repeat(200_000) }));
    return { ...event, result: { ...event.result, findings } };
  });
  const page = await print([...large, ...nothing]);
  t.ok(page.endsWith('omitted because of the size limit. The other reports are complete.\n'));
  t.same(page.split('\n').slice(0, 2), ['- ❌ BLOCKED: `kind.lab`', '- ❓ INTERRUPTED: `nothing`']);
});

t.test('a summary that would be too long says how much is left out', async t => {
  const many = Array.from({ length: 60 }, () =>
    withGuides.map(event =>
      event.type === 'check' && event.result.check.guide
        ? {
            ...event,
            result: {
              ...event.result,
              check: { ...event.result.check, guide: { ...guide, breaks: 'x'.repeat(200_000) } },
            },
          }
        : event,
    ),
  ).flat();
  const page = await print(many);
  t.ok(Buffer.byteLength(page) < 1_048_576, `${page.length}`);
  t.match(page, /more parts of this summary omitted because of the size limit/);
});
