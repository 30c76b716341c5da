import t from 'tap';
import { fullSarif, sarif } from '../../src/reporters/sarif.ts';
import type { RunEvent } from '../../src/results/event.ts';
import { everyVerdict, hostile, nothing, onlyNew, stream, text } from './every-verdict.ts';

const profiles = { github: sarif, full: fullSarif };
const print = async (profile: keyof typeof profiles, events: readonly RunEvent[] = everyVerdict): Promise<any> =>
  JSON.parse(await text(profiles[profile](stream(events), { color: false })));
const log = { github: await print('github'), full: await print('full') };
const results = (of: any): any[] => of.runs.flatMap((run: any) => run.results);
const corpus = { everyVerdict, onlyNew, nothing, two: [...everyVerdict, ...everyVerdict] };

t.test('every result has the fields that GitHub requires', async t => {
  for (const one of results(log.github)) {
    const [{ physicalLocation }, ...others] = one.locations;
    t.equal(others.length, 0);
    const { uri } = physicalLocation.artifactLocation;
    t.match(uri, /^clusters\/kind\.lab\/[\w.~%-]+\/[\w.~%-]+(\/[\w.~%-]+)?\.yaml$/);
    t.notMatch(uri.split('/')[0], /:/);
    t.equal(physicalLocation.region.startLine, 1);
    t.match(one.partialFingerprints.primaryLocationLineHash, /^[0-9a-f]{16}:1$/);
    t.ok(one.message.text.length > 0);
    t.equal(one.kind === 'fail', one.level !== 'none', 'a level belongs to what failed');
  }
  const prints = results(log.github).map(one => one.partialFingerprints.primaryLocationLineHash);
  t.equal(new Set(prints).size, prints.length);
  for (const rule of log.github.runs[0].tool.driver.rules) {
    for (const member of ['shortDescription', 'fullDescription', 'help']) t.ok(rule[member].text, member);
    t.ok(rule.fullDescription.text.length <= 1024);
    t.ok(rule.properties.tags.length <= 10);
    t.notOk('security-severity' in rule.properties);
  }
});

t.test('passed and waived results are omitted for GitHub, and included in the full profile', async t => {
  t.same([...new Set(results(log.github).map(({ kind }) => kind))].toSorted(), ['fail', 'open']);
  t.notOk(results(log.github).some(({ message }) => message.text.startsWith('Service shop/cart: is accepted')));
  t.same([...new Set(results(log.full).map(({ kind }) => kind))].toSorted(), ['fail', 'notApplicable', 'open', 'pass']);
  const waived = results(log.full).filter(({ suppressions }) => suppressions?.length > 0);
  t.match(waived[0], { suppressions: [{ kind: 'external', status: 'accepted', properties: { until: '2027-01-31' } }] });
  t.equal(waived.length, 3);
  t.ok(
    results(log.full).every(({ suppressions }) => Array.isArray(suppressions)),
    'the specification wants them on all results or on none',
  );
  t.notOk(results(log.github).some(one => 'suppressions' in one));
  const states = results(log.full).map(({ baselineState }) => baselineState);
  t.ok(states.includes('new') && states.includes('unchanged'));
});

t.test('a blocking finding is an error, and a blocking gap is an open result', async t => {
  const of = (id: string): any[] => results(log.github).filter(({ ruleId }) => ruleId === id);
  t.equal(
    of('service/fails').every(({ level, kind }) => level === 'error' && kind === 'fail'),
    true,
  );
  t.match(of('service/fails-below-the-gate'), [{ level: 'note', kind: 'fail' }]);
  t.match(of('node/unsettled'), [{ level: 'none', kind: 'open' }]);
  for (const id of ['node/undecided', 'node/throws', 'service/fails-and-is-blind'])
    t.ok(
      of(id).some(({ kind }) => kind === 'open'),
      id,
    );
  const compared = await print('github', onlyNew);
  const levels = results(compared)
    .filter(({ ruleId }) => ruleId === 'config/waived-in-part')
    .map(({ level }) => level);
  t.same(levels.toSorted(), ['error', 'note'], 'what is known does not block');
});

t.test('the full profile has every check, including a check with a waived gap', async t => {
  const told = new Set(results(log.full).map(({ ruleId }) => ruleId));
  for (const event of everyVerdict)
    if (event.type === 'check') t.ok(told.has(event.result.check.id), event.result.check.id);
  const [accepted] = results(log.full).filter(({ ruleId }) => ruleId === 'config/waived-blindness');
  t.match(accepted, { kind: 'open', message: { text: /listing secrets: refused .* to me\nwaived until 2027-01-31/ } });
});

t.test('a run with gaps is not marked as successful', async t => {
  const [invocation] = log.github.runs[0].invocations;
  t.equal(invocation.executionSuccessful, false);
  t.match(
    invocation.toolExecutionNotifications.map(({ message }: any) => message.text),
    [/./],
  );
  const none = await print('github', nothing);
  t.match(none.runs[0].invocations, [{ executionSuccessful: false, exitCode: 143 }]);
  t.match(results(none), [{ kind: 'open', ruleId: 'run' }]);
});

t.test('each cluster has its own category, and each plugin its own rules', async t => {
  const { runs } = await print('github', corpus.two);
  const categories = runs.map(({ automationDetails }: any) => automationDetails.id.replace(/\/[^/]*$/, ''));
  t.same(categories, ['kubefault/kind.lab', 'kubefault/kind.lab-2']);
  const [run] = log.full.runs;
  for (const { ruleId, rule, ruleIndex } of run.results) {
    const component = rule ? run.tool.extensions[rule.toolComponent.index] : run.tool.driver;
    const index = rule?.index ?? ruleIndex;
    if (index !== undefined) t.equal(component.rules[index].id, ruleId);
    else t.match(ruleId, /^(run|node\/skipped)$/, 'only what has no check has no rule');
  }
});

t.test('more clusters than GitHub accepts in one file are refused with a hint', async t => {
  const clusters = (count: number): readonly RunEvent[] => Array.from({ length: count }, () => nothing).flat();
  t.equal((await print('github', clusters(20))).runs.length, 20);
  await t.rejects(print('github', clusters(21)), {
    code: 'ERR_SARIF_CLUSTERS',
    message: /more than 20 runs.*21 clusters/,
  });
  t.equal((await print('full', clusters(21))).runs.length, 21);
});

t.test('if there are too many results, the least severe are omitted with a notice', async t => {
  const many = everyVerdict.map(event => {
    if (event.type !== 'check' || event.result.check.id !== 'service/fails') return event;
    const [first] = event.result.findings;
    if (!first) throw new Error('a finding is missing');
    const findings = Array.from({ length: 6_000 }, (_, i) => ({
      ...first,
      id: `x ${i}`,
      severity: i === 5_999 ? ('critical' as const) : ('low' as const),
    }));
    return { ...event, result: { ...event.result, findings } };
  });
  const [run] = (await print('github', many)).runs;
  t.equal(run.results.length, 5_000);
  t.equal(run.results[0].properties.severity, 'critical');
  t.match(
    JSON.stringify(run.invocations[0].toolExecutionNotifications),
    /results with the lowest severity were omitted/,
  );
  for (const id of ['node/undecided', 'node/throws', 'config/waived-in-part'])
    t.ok(
      run.results.some(({ ruleId }: any) => ruleId === id),
      `${id} blocks, and is there`,
    );
});

t.test('strings from the cluster create no links or paths', async t => {
  const evil = ['../../../etc/passwd', '.', '..', 'a b', '[x](https://example.org)', 'C:\\x', ...hostile];
  const events = everyVerdict.map(event => {
    if (event.type !== 'check' || event.result.check.id !== 'service/fails') return event;
    const [first] = event.result.findings;
    if (!first) throw new Error('a finding is missing');
    const findings = evil.map(name => ({
      ...first,
      id: name,
      text: name,
      on: { kind: 'Certificate', namespace: name, name },
    }));
    return { ...event, result: { ...event.result, findings } };
  });
  for (const { locations, message } of results(await print('github', events))) {
    const { uri } = locations[0].physicalLocation.artifactLocation;
    t.equal(new URL(uri, 'file:///checkout/').pathname, `/checkout/${uri}`, 'it is a path below the checkout');
    t.notMatch(message.text, /\]\(/);
  }
});
