import type { Table } from '../evidence/table.ts';
import { Node } from '../resources/node.ts';
import type { Cause } from '../results/cause.ts';
import { blockReasonOfFinding } from '../results/gate.ts';
import type { Finding } from '../results/result.ts';
import { reaches } from '../results/severity.ts';
import type { Evidence } from './collect.ts';
import type { ExaminedCheck } from './examine.ts';
import { explain } from './explain.ts';
import { gate } from './gate.ts';
import { resultsOf } from './report.ts';
import type { RunOptions } from './run-options.ts';

/**
 * Milliseconds. The parts of a new cluster start one after another, and each reports problems until the next has
 * started. So no finding is final in a cluster whose first Node is younger than this.
 */
const timeToStart = 300_000;

/** The findings that block a run, while other problems are still too young to count. */
interface Blocking {
  readonly findings: readonly Finding[];
  /**
   * True if one of the findings blocks whatever becomes of the young problems. The run then need not wait for them.
   *
   * This finding must be settled, and so must all findings that explain it. Otherwise, both may still pass: the Service
   * of a new Pod has no endpoint until the Pod is ready.
   */
  readonly isFinal: boolean;
}

const nothing: Blocking = { findings: [], isFinal: false };

/** Finds out what blocks a run that could still wait for young problems. */
export function blockingSoFar(options: RunOptions, evidence: Evidence, examined: readonly ExaminedCheck[]): Blocking {
  const { failOn, onlyNew } = options;
  const canBlock = examined.some(({ examination }) =>
    examination.reported.some(({ state, severity }) => state === 'settled' && reaches(severity, failOn)),
  );
  // Most runs end here. The rest takes time in a large cluster.
  if (!canBlock) return nothing;
  const results = gate(resultsOf(examined, evidence.tables, options), evidence.tables, options);
  const all = results.flatMap(result => result.findings);
  const findings = all.filter(finding => blockReasonOfFinding(finding, failOn, onlyNew) === 'finding');
  if (findings.length === 0 || isNewCluster(evidence.tables)) return { findings, isFinal: false };
  const unsettled = new Set(all.filter(({ state }) => state === 'unsettled').map(({ id }) => id));
  const uncertain = effectsOf(unsettled, explain({ ...options, evidence, examined, results }));
  return { findings, isFinal: findings.some(({ id }) => !uncertain.has(id)) };
}

/**
 * The ids of all findings that one of these findings explains, directly or not. A finding also counts if only an
 * incomplete check connects it with its cause.
 */
function effectsOf(findings: ReadonlySet<string>, causes: readonly Cause[]): ReadonlySet<string> {
  const effects = new Set<string>();
  // Each consequence comes after the finding that explains it.
  for (const { finding, by, also, via } of causes.flatMap(({ explains }) => explains)) {
    const isEffect = [by, ...also].some(cause => findings.has(cause) || effects.has(cause));
    if (isEffect || via.length > 0) effects.add(finding);
  }
  return effects;
}

/** Was the first Node created a moment ago? If no Node was seen, the cluster does not count as new. */
function isNewCluster(tables: readonly Table[]): boolean {
  const nodes = tables.find(({ resource }) => resource.id === Node.id)?.objects ?? [];
  const created = nodes.map(({ metadata }) => Date.parse(metadata.creationTimestamp ?? ''));
  const now = Math.max(...tables.map(({ at }) => at.to).filter(Number.isFinite));
  return created.length > 0 && now - Math.min(...created) < timeToStart;
}

/** Would the run end with another exit code than 0 because of a check? */
export const isBlocked = (options: RunOptions, { tables }: Evidence, examined: readonly ExaminedCheck[]): boolean =>
  gate(resultsOf(examined, tables, options), tables, options).some(result => result.gate === 'blocks');
