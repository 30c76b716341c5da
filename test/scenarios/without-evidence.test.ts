import { join } from 'node:path';
import t from 'tap';
import builtin from '../../checks/index.ts';
import { documentGap, nameOf } from '../../src/evidence/document-table.ts';
import { anytime } from '../../src/evidence/interval.ts';
import type { Source } from '../../src/evidence/source.ts';
import type { Collected } from '../../src/evidence/table.ts';
import { builtinChecks } from '../../src/plugins/load-contracts.ts';
import type { AnyResource } from '../../src/resources/resource.ts';
import type { GapReason } from '../../src/results/gap.ts';
import { worst } from '../../src/results/severity.ts';
import { judge } from '../../src/testing/judge.ts';
import { loadFixtures } from '../../src/testing/load-fixtures.ts';
import { random } from '../random.ts';
import { openScenario, scenarios } from './recorded-runs.ts';

const reasons = [
  'forbidden',
  'timeout',
  'server-error',
  'unreachable',
  'truncated',
  'malformed',
  'not-served',
] as const;

/** A source that cannot read one list or document. `seen` gets the names of all that a run asks for. */
const without = (source: Source, piece: string, reason: GapReason, seen = new Set<string>()): Source => ({
  ...source,
  collect: async (resource, request) => {
    seen.add(resource.id);
    const gap = { of: resource.id, reason, detail: 'taken away' };
    return resource.id === piece
      ? { resource, objects: [], gap, at: anytime }
      : await source.collect(resource, request);
  },
  read: async want => {
    seen.add(nameOf(want));
    return nameOf(want) === piece
      ? { gap: documentGap(want, reason, 'taken away'), at: anytime }
      : await source.read(want);
  },
});

/** The rights of a team. `isGranted` says which lists of all namespaces the team may read. Logs need the list of Pods. */
const asTeam = (
  source: Source,
  namespace: string,
  isGranted: (resource: AnyResource) => 'all' | 'own' | 'none',
): Source => ({
  ...source,
  collect: async (resource, request) => {
    const collected = await source.collect(resource, request);
    const granted = resource.id === 'Cluster' ? 'all' : isGranted(resource);
    if (granted === 'all' || (resource.custom && collected.objects.length === 0)) return collected;
    const seen = new Set(granted === 'own' ? [namespace] : []);
    const objects = collected.objects.filter(({ metadata }) => seen.has(metadata.namespace ?? ''));
    return { ...collected, objects, seen, gap: { of: resource.id, reason: 'forbidden', detail: 'refused' } };
  },
});

const roles: Readonly<Record<string, Parameters<typeof asTeam>[2]>> = {
  'the printed role': ({ namespaced }) => (namespaced ? 'own' : 'all'),
  'view in the namespace': ({ namespaced, plural, custom }) =>
    namespaced && !custom && !['roles', 'rolebindings', 'leases'].includes(plural) ? 'own' : 'none',
};

t.setTimeout(600_000);

t.test('a team without Nodes learns that a Ready Pod cannot resolve the name of a Service', async t => {
  const id = 'config/dependency-name-unresolvable';
  const objects = (await loadFixtures(join(builtinChecks, id, 'fixtures'))).get('fail-log-of-healthy-pod') ?? [];
  const gap = { of: 'v1/Node', reason: 'forbidden', detail: 'refused' } as const;
  const change = (list: Collected) => (list.resource.id === gap.of ? { ...list, objects: [], gap } : list);
  t.equal(judge(builtin.checks[id] as any, objects, {}, { change }).result.verdict, 'fail');
});

t.test(
  'no recorded fault passes if evidence is missing, or with the rights of a team',
  { timeout: 600_000 },
  async t => {
    const next = random(1);
    const passes: string[] = [];
    let runs = 0;
    for (const found of scenarios) {
      const { source, examine } = await openScenario(found);
      // Each check runs alone, so that no other check can keep the exit code from 0.
      for (const check of Object.keys(found.scenario.fails)) {
        const pieces = new Set<string>();
        const { results } = await examine([check], { source: without(source, '', 'forbidden', pieces) });
        const failOn = worst(results.flatMap(({ findings }) => findings.map(({ severity }) => severity)));
        for (const piece of pieces) {
          const reason = reasons[Math.floor(next() * reasons.length)] ?? 'forbidden';
          const { exit } = await examine([check], { failOn, source: without(source, piece, reason) });
          if (exit === 0) passes.push(`${found.name}: ${check} passes without ${piece} (${reason})`);
          runs++;
        }
      }

      const namespaces = [found.name];
      if (!JSON.stringify(found.scenario.fails).includes(`${found.name}/`)) continue;
      const { fails, mayFail } = found.scenario;
      const checks = Object.keys({ ...fails, ...mayFail });
      const full = await examine(checks, { namespaces });
      if (full.exit !== 1) continue;
      for (const [role, isGranted] of Object.entries(roles)) {
        const { exit } = await examine(checks, { namespaces, source: asTeam(source, found.name, isGranted) });
        // Probes read more of the platform. With exit code 3, their faults still block.
        const blocks = exit === 1 || (exit === 3 && found.scenario.allow?.includes('probe'));
        if (!blocks) passes.push(`${found.name}: exit code ${exit} with ${role}`);
      }
    }
    // Only a Node shows that a drain waits for a budget. This role has no custom kinds, and a note says so.
    t.same(passes, [
      'certificate-not-issued: exit code 3 with view in the namespace',
      'drain-blocked: exit code 0 with view in the namespace',
      'flux-source-moved: exit code 0 with view in the namespace',
      'operator-scaled-to-zero: exit code 3 with view in the namespace',
      'rollout-aborted: exit code 3 with view in the namespace',
    ]);
    t.ok(runs > 1000, `${runs} runs`);
  },
);
