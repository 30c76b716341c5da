import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { loadBundle } from '../../src/cli/load-bundle.ts';
import { packageRoot } from '../../src/package-root.ts';
import { findScenarios } from '../../src/scenarios/find-scenarios.ts';
import { replay } from '../../src/scenarios/recordings.ts';

const { plugins, registered, pending } = await loadBundle({ config: false });
const scenarios = await findScenarios(plugins);
const { scenarios: proofs } = JSON.parse(readFileSync(join(packageRoot, 'clusters/scenarios/matrix.json'), 'utf8'));
const options = { registered, pending, grace: 0, signal: new AbortController().signal };

t.test('the recording of each scenario gives its findings, its first cause and its proven command', async t => {
  for (const found of scenarios)
    if (existsSync(found.recording)) t.same(await replay(found, options, proofs[found.name]?.commands), [], found.name);
    else t.fail(`${found.name} has no recording: npm run scenarios -- ${found.name}`);
});

t.test('a replay notices an unproven command, a missing finding, a wrong first cause and changed steps', async t => {
  const found = scenarios.find(({ name }) => name === 'image-tag-missing');
  if (!found) throw new Error('the scenario is missing');
  const { commands } = proofs[found.name];
  t.match(await replay(found, options), [/^expected the proven command "", found "kubectl /]);
  const withoutCheck = registered.filter(({ id }) => id !== 'workload/image-pull-failure');
  t.match(await replay(found, { ...options, registered: withoutCheck }, commands), [
    /^not found: workload.image-pull-failure/,
  ]);
  const fails = Object.fromEntries(Object.entries(found.scenario.fails).toReversed());
  t.match(await replay({ ...found, scenario: { ...found.scenario, fails } }, options, commands), [/first cause/]);
  t.match(await replay({ ...found, digest: 'sha256:other' }, options), [/npm run scenarios -- image-tag-missing$/]);
});

t.test('each scenario has passed on a real cluster since its last change', async t => {
  const isProven = ({ name, digest }: any): boolean =>
    proofs[name]?.digest === digest && Object.values<any>(proofs[name].on).some(({ well }) => well > 0);
  t.same(
    scenarios.filter(found => !isProven(found)).map(({ name }) => name),
    [],
  );
});

t.test('the recordings take at most 20 MB', async t => {
  const bytes = scenarios.reduce((sum, { recording }) => sum + statSync(recording).size, 0);
  t.ok(bytes <= 20e6, `${bytes} bytes`);
});
