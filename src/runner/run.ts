import { setTimeout as sleep } from 'node:timers/promises';
import { failure } from '../errors.ts';
import type { Table } from '../evidence/table.ts';
import { groupBy } from '../group-by.ts';
import { Namespace, Node } from '../resources/index.ts';
import type { RunEvent, RunEventOf } from '../results/event.ts';
import { gateRun, nothingExamined } from '../results/gate.ts';
import type { CheckResult } from '../results/result.ts';
import { isIncomplete } from '../results/verdict.ts';
import { notesOnWaivers } from '../results/waiver.ts';
import { Evidence } from './collect.ts';
import { examineInFull } from './examine.ts';
import { notesOnExemptions, withExemption } from './exemptions.ts';
import { unmet } from './expectations.ts';
import { explain } from './explain.ts';
import { gate } from './gate.ts';
import { lookUntilSettled, prepareLooks } from './looks.ts';
import { noteOnYoungProblems, notesOnBaseline, notesOnSamples, notesOnSheets } from './notes.ts';
import { missingEssentials, notesOnEmptyParts } from './presence.ts';
import type { Registered } from './registry.ts';
import { rehearsalOf } from './rehearsal.ts';
import { withRepairs } from './repair.ts';
import { resultsOf } from './report.ts';
import type { Clock, RunOptions } from './run-options.ts';

const unconfirmed = 'the watches may have missed changes, and the lists could not be read again';

const wallClock: Clock = { now: Date.now, sleep: (time, signal) => sleep(time, undefined, { signal }) };

/**
 * Runs a plan over a cluster: collect, examine, settle, gate, explain, repair, report. Verdicts depend on the server's time
 * only. The clock of this machine dates the report and measures waits.
 */
export async function* run(options: RunOptions): AsyncGenerator<RunEvent> {
  const { plan, source, namespaces, clock = wallClock } = options;
  const evidence = options.evidence ?? new Evidence(source, plan, namespaces);
  const deadline = clock.now() + (options.settle ?? 0);
  yield startOf(options, clock);

  const began = clock.now();
  await evidence.listPlanned();
  yield* listsRead(evidence, options);
  const expected = compareExpectations(options, evidence.tables);
  if (expected.broken.length > 0) throw failure('ERR_EXPECTATION', { reason: expected.broken.join('; ') });

  const looks = prepareLooks(options, evidence);
  const first = await examineInFull(plan.selected, looks);
  const examined = yield* lookUntilSettled(first, looks, { began, deadline, clock }, () =>
    listsRead(evidence, options),
  );
  // The time limit is for reading, and the run has read everything.
  options.limit?.pause();
  yield* documentsRead(evidence, options);

  const ungated = resultsOf(examined, evidence.tables, options);
  const gated = gate(ungated, evidence.tables, options);
  const mayPassWrongly = evidence.lagging.size > 0 && !gated.some(result => result.gate === 'blocks');
  const rehearsed = rehearsalOf(options, evidence.tables, examined, gated);
  const absent = absentEvidence(options, evidence.tables, gated, [
    ...expected.unknown,
    ...(rehearsed?.absent ?? []),
    ...(mayPassWrongly ? [unconfirmed] : []),
  ]);
  const causes = explain({ ...options, evidence, examined, results: gated });
  const results = await withRepairs(gated, { ...options, evidence, examined, causes });
  for (const [i, result] of results.entries()) {
    // The results have the order of `examined`. If there are waivers, a last result is about the waivers themselves.
    const check = examined[i];
    yield { type: 'check', result: check ? withGuide(result, check.entry, options) : result, took: check?.took ?? 0 };
  }

  const clusterUid = uidOf(evidence.tables);
  const notes = [
    ...(rehearsed?.notes ?? []),
    ...notesOnExemptions(ungated, options),
    ...(rehearsed ? [] : notesOnEmptyParts(plan, ungated, evidence.tables, namespaces)),
    ...notesOnBaseline(options, results, clusterUid),
    ...notesOnWaivers(options.waivers),
    ...notesOnSamples(evidence),
    ...notesOnSheets(plan, evidence.tables),
    ...(deadline > clock.now() && source.kind === 'live' ? noteOnYoungProblems(results) : []),
  ];
  yield {
    type: 'end',
    ended: new Date(clock.now()).toISOString(),
    ...asOf(evidence),
    causes,
    ...(rehearsed && { rehearsal: rehearsed.rehearsal }),
    ...(clusterUid !== undefined && { clusterUid }),
    ...(notes.length > 0 && { notes }),
    ...gateRun(results, { ...options, absent, signal: options.interrupted?.() }),
  };
}

const startOf = (options: RunOptions, clock: Clock): RunEventOf<'start'> => ({
  type: 'start',
  target: options.source.target,
  // With several clusters, the context names the cluster, because the context is known even without a connection.
  cluster: options.cluster ?? options.fleet?.context ?? options.source.cluster,
  started: new Date(clock.now()).toISOString(),
  failOn: options.failOn,
  ...(options.onlyNew && { failOnNew: true }),
  ...(options.namespaces && { namespaces: options.namespaces }),
  ...(options.scope && { scope: options.scope.text }),
  ...(options.plan.profile && { profile: options.plan.profile }),
  bundle: options.bundle,
  ...(options.plan.shard && { shard: options.plan.shard }),
  ...(options.fleet && { fleet: options.fleet }),
  checks: options.plan.selected.length,
  notSelected: options.plan.notSelected,
  notes: [...(options.scope ? [`Only ${options.scope.text} were examined.`] : []), ...options.source.notes],
});

/** What the run needs and did not see, one sentence each. A run with such a sentence never passes. */
function absentEvidence(
  options: RunOptions,
  tables: readonly Table[],
  results: readonly CheckResult[],
  unknown: readonly string[],
): readonly string[] {
  const { plan, limit, namespaces, scope } = options;
  const absent = [
    ...(limit?.reached === undefined ? [] : [`${limit.reached}: some evidence was not read`]),
    ...missingEssentials(tables, namespaces),
    ...unknown,
  ];
  // With `--shard`, another run may examine objects, even if this run examined none.
  if (absent.length > 0 || plan.shard) return absent;
  const nothing = nothingExamined(results, { ...options, profile: plan.profile, isLimited: scope !== undefined });
  return nothing === undefined ? [] : [nothing];
}

/** If a result has a problem, adds the explanations from the README.md of its check. */
function withGuide(result: CheckResult, entry: Registered, { guideOf }: RunOptions): CheckResult {
  const hasProblem = result.findings.length > 0 || isIncomplete(result);
  const guide = hasProblem ? guideOf?.(entry) : undefined;
  return guide ? { ...result, check: { ...result.check, guide } } : result;
}

/** Compares the cluster with `expect` of the configuration. */
function compareExpectations({ expect }: RunOptions, tables: readonly Table[]): ReturnType<typeof unmet> {
  const nodes = tables.find(({ resource }) => resource.id === Node.id);
  const namespaces = tables.find(({ resource }) => resource.id === Namespace.id);
  return expect && nodes && namespaces ? unmet(expect, { nodes, namespaces }) : { broken: [], unknown: [] };
}

/** The uid of Namespace kube-system, which identifies the cluster. */
const uidOf = (tables: readonly Table[]): string | undefined =>
  tables.find(({ resource }) => resource.id === Namespace.id)?.peek({ name: 'kube-system' })?.metadata.uid;

/** The events that tell how many objects each list has. */
function* listsRead({ tables }: Evidence, options: RunOptions): Generator<RunEvent> {
  for (const { resource, objects, gap } of tables) {
    const gaps = gap ? [withExemption(gap, tables, options, { isOfFamily: resource.only !== undefined })] : [];
    // Most custom kinds have no objects. A note names the kinds that were not read.
    const isQuiet = resource.only && objects.length === 0 && gaps.every(({ exempt }) => exempt);
    if (!isQuiet) yield { type: 'read', resource: resource.id, count: objects.length, gaps };
  }
}

/** The events that tell how many documents of each kind were read. */
function* documentsRead({ documents, tables }: Evidence, options: RunOptions): Generator<RunEvent> {
  const byKind = groupBy(documents.all(), ({ want }) => want.document.id);
  for (const [resource, reads] of byKind) {
    const gaps = reads.flatMap(({ gap }) => (gap ? withExemption(gap, tables, options) : []));
    yield { type: 'read', resource, count: reads.length, gaps };
  }
}

/**
 * When the newest list was read, by the server's clock. This time is known only as a range, such as 10:00 to 10:03 for
 * a recording. If the range is longer than a minute, the result is empty.
 */
function asOf({ tables }: Evidence): Pick<RunEventOf<'end'>, 'asOf'> {
  const dated = tables.map(({ at }) => at).filter(({ from, to }) => Number.isFinite(from) && to >= from);
  const newest = dated.toSorted((a, b) => b.from - a.from)[0];
  const minute = 60_000;
  return newest && newest.to - newest.from <= minute ? { asOf: new Date(newest.from).toISOString() } : {};
}
