import { groupBy } from '../group-by.ts';
import { blockReason, blockReasonOfFinding } from '../results/gate.ts';
import { layerOf } from '../results/layer.ts';
import type { CheckResult, Finding } from '../results/result.ts';
import { remedyTexts } from './remedy-lines.ts';
import { oneLine } from './untrusted.ts';
import type { WholeRun } from './whole-run.ts';
import { explanationOf, nameOf, pinnedText, skippedText, textsOf, waiverText } from './wording.ts';

/** A test case, for formats that report tests. A case is a check or the run itself. */
export interface Case {
  /** The id of the check, or `run`. */
  readonly id: string;
  readonly title: string;
  readonly layer: string;
  /**
   * - `fails`: a finding blocks.
   * - `blind`: the check could not tell, and blocks.
   * - `noted`: the check has findings or gaps that do not block.
   * - `passes`: the check has neither findings nor gaps.
   * - `skipped`: the check was not selected, or had no object to examine.
   */
  readonly status: 'fails' | 'blind' | 'noted' | 'passes' | 'skipped';
  /**
   * Why a `blind` case could not tell, in one word. Why a `skipped` case did not run, in one sentence. Other cases need
   * no reason.
   */
  readonly reason: string;
  /** Text that is safe to print. Problems that block come first, because some readers show only the first line. */
  readonly lines: readonly string[];
  /** Milliseconds. */
  readonly took: number;
  /** Undefined: the check did not run, or the case is the run itself. */
  readonly result?: CheckResult;
}

/**
 * Does a case block for another reason than its findings? Formats that list findings need a message of its own for such
 * a case.
 */
export const blocksWithoutFinding = ({ status, reason }: Case): boolean => status === 'blind' && reason !== 'unsettled';

/** Groups cases with the same text. If a cluster is unreachable, many cases have one text, and reports show it once. */
export const groupByText = (cases: readonly Case[]): readonly (readonly Case[])[] => [
  ...groupBy(cases, ({ lines }) => lines.join('\n')).values(),
];

/** Sorts findings: settled findings that block, then unsettled findings that block, then all others. */
export function blockingFirst(findings: readonly Finding[], { start }: WholeRun): readonly Finding[] {
  const order = ['finding', 'could-not-tell', 'does not block'];
  const rank = (finding: Finding): number =>
    order.indexOf(blockReasonOfFinding(finding, start.failOn, start.failOnNew) ?? 'does not block');
  return findings.toSorted((a, b) => rank(a) - rank(b));
}

/** Findings that one case lists. */
const maxFindings = 50;

/** The entries of a report, like test cases in JUnit: first the run itself, then each check, by layer. */
export function casesOf(run: WholeRun): readonly Case[] {
  const explanation = explanationOf(run);
  const checks = [
    ...run.checks.map(({ result, took }) => caseOfCheck(result, took, run, explanation)),
    ...run.start.notSelected.map(
      ({ check, reason }): Case => ({
        id: check,
        title: '',
        layer: layerOf(check),
        status: 'skipped',
        reason: `not selected: ${reason}`,
        lines: [],
        took: 0,
      }),
    ),
  ];
  const layers = [...new Set(checks.map(({ layer }) => layer))].toSorted();
  return [caseOfRun(run), ...layers.flatMap(name => checks.filter(({ layer }) => layer === name))];
}

/** The case for problems that no check reports: missing parts of the cluster, and a signal. */
function caseOfRun(run: WholeRun): Case {
  const problems = problemsOfRun(run);
  return {
    id: 'run',
    title: 'The run finished and saw the complete cluster',
    layer: 'run',
    status: problems.length > 0 ? 'blind' : 'passes',
    reason: run.end.interrupted ? 'interrupted' : 'incomplete',
    lines: problems.map(oneLine),
    took: 0,
  };
}

/** The problems of a run that no other case reports. */
function problemsOfRun({ start, end, checks }: WholeRun): readonly string[] {
  const hasBlockingCheck = checks.some(({ result }) => blockReason(result, start.failOn, start.failOnNew));
  // The other reasons count the checks that block. Each of these checks has a case of its own.
  if (hasBlockingCheck && !end.interrupted) return end.absent ?? [];
  return end.exit === 0 ? [] : end.reasons;
}

function caseOfCheck(result: CheckResult, took: number, run: WholeRun, explanation: Explanation): Case {
  const blocksFor = blockReason(result, run.start.failOn, run.start.failOnNew);
  const { check } = result;
  const about = { id: check.id, title: check.title, layer: layerOf(check.id), took, result };
  if (result.verdict === 'not-applicable' && !blocksFor) {
    const reasons = result.skipped.map(skippedText).join('; ');
    const text = `not applicable: ${reasons || 'there is nothing to examine'}`;
    return { ...about, status: 'skipped', reason: text, lines: [] };
  }
  const lines = linesOfCheck(result, run, explanation);
  if (!blocksFor) return { ...about, status: lines.length > 0 ? 'noted' : 'passes', reason: '', lines };
  return { ...about, status: blocksFor === 'finding' ? 'fails' : 'blind', reason: whyBlind(result), lines };
}

type Explanation = ReturnType<typeof explanationOf>;

/** The findings and gaps of a check as lines. Whatever blocks comes first. */
function linesOfCheck(result: CheckResult, run: WholeRun, explanation: Explanation): readonly string[] {
  const { failOn, failOnNew } = run.start;
  const { findings } = result;
  const linesOf = (finding: Finding): readonly string[] => linesOfFinding(finding, explanation(finding.id));
  const blocks = (finding: Finding): boolean => blockReasonOfFinding(finding, failOn, failOnNew) !== undefined;

  const shown = blockingFirst(findings, run).slice(0, maxFindings);
  const blocking = shown.filter(blocks).flatMap(linesOf);
  const others = shown.filter(finding => !blocks(finding)).flatMap(linesOf);
  if (findings.length > maxFindings) others.push(`... ${findings.length - maxFindings} more findings`);
  const gaps = linesOfGaps(result);
  const gapsBlock = blockReason(result, failOn, failOnNew) === 'could-not-tell';
  const ordered = gapsBlock ? [blocking, gaps, others] : [blocking, others, gaps];
  return ordered.flat().map(oneLine);
}

/** What the check did not see or decide, as lines. */
const linesOfGaps = ({ gaps, undecided, error, waiver, novelty }: CheckResult): readonly string[] =>
  textsOf([
    error?.message,
    ...new Set(gaps.map(({ detail, remedy }) => `not seen: ${detail}${remedy ? `; ${remedy}` : ''}`)),
    ...undecided.map(({ reason, count }) => `${count} undecided: ${reason}`),
    waiver && `  ${waiverText(waiver)}`,
    novelty && `  ${novelty}`,
  ]);

/** A finding as lines: its text, then its details and evidence, indented. */
function linesOfFinding(finding: Finding, explanation: readonly string[]): readonly string[] {
  const { on, text, severity, since, state, count, evidence, novelty, waiver, exempt } = finding;
  const facts = textsOf([
    `severity: ${severity}`,
    since ? `since ${since}` : undefined,
    state === 'unsettled' && 'unsettled',
    count > 1 && `${count} objects`,
    novelty,
    exempt && pinnedText,
  ]);
  return textsOf([
    `${nameOf(on)}: ${text}`,
    `  ${facts.join(', ')}`,
    waiver && `  ${waiverText(waiver)}`,
    ...explanation.map(line => `  ${line}`),
    ...evidence.map(line => `  | ${line}`),
    ...remedyTexts(finding).map(line => `  ${line}`),
  ]);
}

/** Why a check could not tell, in one word. Waived gaps do not block, so they are not the reason. */
function whyBlind({ error, gaps, undecided, waiver }: CheckResult): string {
  if (error) return 'error';
  if (waiver) return 'unsettled';
  return gaps[0]?.reason ?? (undecided.length > 0 ? 'undecided' : 'unsettled');
}
