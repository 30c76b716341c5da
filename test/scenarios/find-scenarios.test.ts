import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { loadBundle } from '../../src/cli/load-bundle.ts';
import { findScenarios, reasonsForNoScenario } from '../../src/scenarios/find-scenarios.ts';

const bundle = await loadBundle({ config: false });
const scenarios = await findScenarios(bundle.plugins);

t.test('every check is proven by a real fault, or gives a reason', async t => {
  const reasons = await reasonsForNoScenario(bundle);
  const proven = new Set(scenarios.flatMap(({ scenario }) => Object.keys(scenario.fails)));
  for (const { id } of bundle.registered) {
    t.ok(proven.has(id) || reasons[id] !== undefined, `${id} has a scenario or a reason for having none`);
    t.notOk(proven.has(id) && reasons[id] !== undefined, `${id} has not both`);
  }
  for (const [id, reason] of Object.entries(reasons))
    t.ok(reason.length >= 40, `${id}: a reason that convinces: ${reason}`);
});

t.test('every check and message that a scenario names exists', async t => {
  const messages = new Map(bundle.registered.map(({ id, check }) => [id, Object.keys(check.messages)]));
  for (const { name, scenario } of scenarios) {
    t.not(Object.keys(scenario.fails).length, 0, `${name} names what fails`);
    for (const [id, findings] of Object.entries(scenario.fails)) {
      t.not(findings.length, 0, `${name}: ${id} has a finding`);
      for (const { on, message } of findings) {
        for (const each of [message].flat())
          t.ok(messages.get(id)?.includes(each), `${name}: ${id} has a message ${each}`);
        t.match(on, /^[A-Z]\w+ \S+$/, `${name}: ${on} is a kind and a name`);
      }
    }
    for (const id of [...Object.keys(scenario.mayFail ?? {}), ...Object.keys(scenario.options ?? {})])
      t.ok(messages.has(id), `${name}: ${id} is a check`);
    t.notOk(scenario.title.endsWith('.'), `${name}: a title has no full stop`);
  }
});

t.test('scenarios of a plugin are found in its package, or beside its folder of checks', async t => {
  const folder = t.testdir({
    clusters: {
      scenarios: {
        'volume-unbacked': { 'scenario.ts': scenarioOf('acme:storage/volume-unbacked'), 'fault.yaml': 'kind: Pod' },
      },
    },
    checks: {},
  });
  const plugin = { name: 'acme', version: '1', sdk: 1 as const, checks: {}, root: join(folder, 'checks') };
  t.match(await findScenarios([plugin]), [
    { name: 'volume-unbacked', scenario: { title: 'It breaks' }, fault: 'kind: Pod' },
  ]);
  t.match(await findScenarios([{ ...plugin, root: folder }]), [{ name: 'volume-unbacked' }]);
  t.same(await findScenarios([{ ...plugin, root: join(folder, 'elsewhere/entirely') }]), []);
});

t.test('only steps and manifests change the digest of a scenario', async t => {
  const scenario = (title: string, message: string, step: string): string => `import { script } from '../shared.ts';
export default {
  title: '${title}',
  fails: {
    'acme:storage/full': [{ on: 'Pod a', message: '${message}' }],
  },
  ${step}
};`;
  const step = "fault: ({ onNode }) => onNode('worker', script),";
  const folder = t.testdir({
    clusters: {
      scenarios: {
        it: { 'scenario.ts': scenario('It breaks', 'a', step), 'fault.yaml': 'kind: Pod' },
        'shared.ts': "export { script } from './inner.ts';",
        'inner.ts': "export const script = 'true';",
      },
    },
    checks: { storage: { full: { 'check.ts': '' } } },
  });
  const plugin: any = {
    name: 'acme',
    version: '1',
    sdk: 1,
    checks: { 'storage/full': {} },
    root: join(folder, 'checks'),
  };
  const digest = async (): Promise<string | undefined> => (await findScenarios([plugin]))[0]?.digest;
  for (const [isChanged, file, text] of [
    [false, '../../checks/storage/full/check.ts', 'export const a = 1;'],
    [false, 'it/fault.yaml', '# A comment\n{ kind: Pod }'],
    [false, 'it/scenario.ts', scenario('Another title', 'b', `// A comment\n  /** Another */\n  ${step}`)],
    [true, 'it/scenario.ts', scenario('Another title', 'b', step.replace('worker', 'worker2'))],
    [true, 'it/fault.yaml', 'kind: Service'],
    [true, 'it/healthy.yaml', 'kind: Service'],
    [true, 'it/steps.ts', 'export const a = 1;'],
    [true, 'inner.ts', "export const script = 'false';"],
  ] as const) {
    const before = await digest();
    writeFileSync(join(folder, 'clusters/scenarios', file), text);
    t.equal((await digest()) !== before, isChanged, `${file}: ${text}`);
  }
});

t.test('an invalid scenario is refused with its path', async t => {
  const cases: readonly [string, Record<string, string>, RegExp][] = [
    ['empty', {}, /the folder contains no scenario\.ts/],
    ['nothing-exported', { 'scenario.ts': 'export const a = 1;' }, /expected defineScenario/],
    ['syntax', { 'scenario.ts': 'export default {' }, /scenario\.ts: /],
    ['breaks-nothing', { 'scenario.ts': scenarioOf('a/b') }, /the scenario has no fault/],
    ['repairs-nothing', { 'scenario.ts': scenarioOf('a/b', 'fault: async () => {}') }, /the scenario has no repair/],
    ['Bad_Name', { 'scenario.ts': scenarioOf('a/b'), 'fault.yaml': 'kind: Pod' }, /must be a valid namespace name/],
  ];
  for (const [name, files, pattern] of cases) {
    const root = t.testdir({});
    const folder = join(root, 'clusters/scenarios', name);
    mkdirSync(folder, { recursive: true });
    for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
    const plugin = { name: 'acme', version: '1', sdk: 1 as const, checks: {}, root };
    await t.rejects(findScenarios([plugin]), { code: 'ERR_SCENARIO', message: pattern }, name);
  }
});

function scenarioOf(check: string, more = ''): string {
  return `import { defineScenario } from 'kubefault/testing';
export default defineScenario({ title: 'It breaks', fails: { '${check}': [{ on: 'Pod a', message: 'b' }] }, ${more} });`;
}
