import { applyBaseline } from '../baseline/apply-baseline.ts';
import type { Baseline } from '../baseline/baseline.ts';
import { type Interval, intervalOver, timeless } from '../evidence/interval.ts';
import type { Table } from '../evidence/table.ts';
import type { CheckResult } from '../results/result.ts';
import type { Threshold } from '../results/severity.ts';
import type { Waiver } from '../results/waiver.ts';
import { applyWaivers } from '../waivers/apply-waivers.ts';
import type { Scope } from './scope.ts';

/** What the gate needs to decide whether a run blocks. */
export interface Gate {
  readonly failOn: Threshold;
  readonly waivers?: readonly Waiver[];
  readonly baseline?: Baseline | undefined;
  /** Only findings that the baseline lacks can block. */
  readonly onlyNew?: boolean;
  readonly namespaces?: readonly string[] | undefined;
  readonly scope?: Scope | undefined;
}

/**
 * Applies waivers and the baseline to the results. If there are waivers, a last result about the waivers themselves is
 * added.
 */
export function gate(results: readonly CheckResult[], tables: readonly Table[], options: Gate): readonly CheckResult[] {
  const { waivers = [], baseline, failOn, onlyNew = false, namespaces, scope } = options;
  const isLimited = scope !== undefined;
  const waived = applyWaivers(results, waivers, { now: timeOf(tables), failOn, onlyNew, namespaces, isLimited });
  const all = waived.own ? [...waived.results, waived.own] : waived.results;
  return baseline ? applyBaseline(all, baseline, { failOn, onlyNew }) : all;
}

/**
 * The time at which the lists were read, which decides whether a waiver has expired. An old recording needs the waivers
 * of its day. A refused list has an unknown time, and counts only if all lists were refused.
 */
function timeOf(tables: readonly Table[]): Interval {
  const times = tables.map(({ at }) => at);
  const known = times.filter(({ from }) => Number.isFinite(from));
  return (known.length > 0 ? known : times).reduce(intervalOver, timeless);
}
