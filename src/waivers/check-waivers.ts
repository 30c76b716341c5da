import type { Interval } from '../evidence/interval.ts';
import { formatRef } from '../resources/to-ref.ts';
import { withGate } from '../results/gate.ts';
import type { CheckResult, Finding } from '../results/result.ts';
import { type Severity, worstFirst } from '../results/severity.ts';
import { isIncomplete, verdictOf } from '../results/verdict.ts';
import { waiverCheck } from '../results/waiver.ts';
import type { RunWaiver, WaiverOptions } from './run-waiver.ts';

/** 366 days, in milliseconds. A waiver that lasts longer is reported as too broad. */
const longestWaiver = 366 * 86_400_000;

/**
 * Finds waivers that are expired, too broad or unused. `results` are the results of all other checks. Reports show
 * these problems like the findings of any other check.
 */
export function checkWaivers(
  waivers: readonly RunWaiver[],
  results: readonly CheckResult[],
  options: WaiverOptions,
): CheckResult {
  const usedIds = new Set<string>();
  const findings = waivers
    .flatMap(waiver => problemsOf(waiver, results, options).map(problem => findingOf(waiver, problem, usedIds)))
    .toSorted(worstFirst);
  const parts = {
    check: {
      id: waiverCheck,
      version: 1,
      title: 'Every waiver is unexpired, narrow and needed',
      severity: 'medium' as const,
      reference: 'urn:kubefault:waivers:1',
    },
    examined: waivers.length,
    skipped: [],
    findings,
    gaps: [],
    undecided: [],
  };
  return withGate({ ...parts, verdict: verdictOf(parts) }, options.failOn, options.onlyNew);
}

/** One problem of a waiver. `text` follows the name of the waiver. */
interface Problem {
  readonly message: 'expired' | 'perhapsExpired' | 'tooBroad' | 'unused';
  readonly severity: Severity;
  readonly text: string;
  readonly since?: string;
}

function problemsOf(runWaiver: RunWaiver, results: readonly CheckResult[], options: WaiverOptions): readonly Problem[] {
  const { waiver, state, end } = runWaiver;
  if (state === 'over')
    return [
      {
        message: 'expired',
        severity: 'medium',
        text: `expired after ${waiver.until} and covers nothing`,
        ...(Number.isFinite(end) && { since: new Date(end).toISOString() }),
      },
    ];
  if (state === 'unknown')
    return [
      {
        message: 'perhapsExpired',
        severity: 'medium',
        text: `covers nothing: whether it expired after ${waiver.until} is unknown, because the time of the evidence is too imprecise (for a recording, give --captured-at)`,
      },
    ];
  const problems: Problem[] = [];
  const whyBroad = whyTooBroad(runWaiver, options.now);
  if (whyBroad.length > 0)
    problems.push({ message: 'tooBroad', severity: 'medium', text: `is too broad: ${whyBroad.join(', ')}` });
  if (isUnused(runWaiver, results, options))
    problems.push({ message: 'unused', severity: 'low', text: 'no longer covers anything: remove the waiver' });
  return problems;
}

/** Says why a waiver covers more than it should, such as every Pod. Empty: the waiver is narrow enough. */
function whyTooBroad({ waiver, pattern }: RunWaiver, now: Interval): readonly string[] {
  const matchesAll = (text: string | undefined): boolean => text === undefined || /^\*+$/.test(text);
  const coversGaps = waiver.verdict === 'inconclusive';
  const namesOneCheck = waiver.checks.length === 1 && waiver.checks[0] === waiver.check;
  const reasons: string[] = [];
  if (!namesOneCheck) reasons.push(`${waiver.check} is a pattern (name one check)`);
  if (!pattern && !coversGaps) reasons.push('it matches every object (name one under "on")');
  if (!pattern && coversGaps && waiver.of === undefined)
    reasons.push('it accepts every gap of the check (name the missing resource under "of")');
  if (pattern && matchesAll(pattern.namespace) && matchesAll(pattern.name))
    reasons.push(`it matches every ${pattern.kind} (name one, or a part of its name)`);
  if (Date.parse(waiver.until) - now.to > longestWaiver) reasons.push('it lasts for more than 366 days');
  return reasons;
}

/**
 * Did the waiver cover nothing, although its checks saw everything? If a check did not run or had a gap, the waiver may
 * still be needed.
 */
function isUnused(
  { waiver, pattern, isUsed }: RunWaiver,
  results: readonly CheckResult[],
  { namespaces, isLimited }: WaiverOptions,
): boolean {
  if (isUsed || isLimited) return false;
  // With `-n`, the run does not examine the objects of waivers for other namespaces.
  const areObjectsExamined = !namespaces || namespaces.some(namespace => namespace === pattern?.namespace);
  const resultsOfChecks = results.filter(({ check }) => waiver.checks.includes(check.id));
  const haveAllRun = resultsOfChecks.length === waiver.checks.length;
  return areObjectsExamined && haveAllRun && !resultsOfChecks.some(isIncomplete);
}

/**
 * Converts a problem of a waiver to a finding. `usedIds` has the ids of earlier findings, and gets the new id. If an id
 * is already used, a number is added: `... | 2`.
 */
function findingOf({ waiver }: RunWaiver, problem: Problem, usedIds: Set<string>): Finding {
  const { check, on, message, key, verdict, of, reason, owner, until, place } = waiver;
  const ref = { kind: 'Waiver', name: on === undefined ? check : `${check} ${on}` };
  const findingKey = [message, key, verdict, of].filter(part => part !== undefined).join(' ');
  const baseId = [waiverCheck, formatRef(ref), problem.message, ...(findingKey ? [findingKey] : [])].join(' | ');
  let id = baseId;
  for (let i = 2; usedIds.has(id); i++) id = `${baseId} | ${i}`;
  usedIds.add(id);
  return {
    id,
    on: ref,
    instances: [ref],
    count: 1,
    message: problem.message,
    ...(findingKey && { key: findingKey }),
    text: `${problem.text}; owner ${owner}: ${reason} (${place})`,
    data: { reason, owner, until, place },
    severity: problem.severity,
    confidence: 'confirmed',
    ...(problem.since !== undefined && { since: problem.since }),
    state: 'settled',
    related: [],
    evidence: [],
  };
}
