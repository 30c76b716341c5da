import { blockReason, blockReasonOfFinding } from '../results/gate.ts';
import type { Report } from '../results/report.ts';
import type { CheckResult, Finding, Verdict } from '../results/result.ts';
import { isIncomplete } from '../results/verdict.ts';
import { waiverCheck } from '../results/waiver.ts';
import { applyBaseline } from './apply-baseline.ts';
import { baselineOf } from './baseline.ts';
import { baselineNotes } from './baseline-notes.ts';

export interface CheckFinding {
  readonly check: string;
  readonly finding: Finding;
}

/** The changes between two reports. */
export interface Difference {
  readonly added: readonly (CheckFinding & { readonly blocks: boolean })[];
  readonly fixed: readonly CheckFinding[];
  readonly remaining: readonly CheckFinding[];
  /** Findings that only the old report has, but that may still exist. Their checks did not run or had a gap. */
  readonly notLookedAt: readonly (CheckFinding & { readonly reason: string })[];
  /** Checks whose verdict has changed. `blocks`: the check has a new finding or gap that blocks. */
  readonly verdicts: readonly {
    readonly check: string;
    readonly from: Verdict;
    readonly to: Verdict;
    readonly blocks: boolean;
  }[];
  /** Checks that ran in only one of both runs. */
  readonly ranOnce: readonly { readonly check: string; readonly in: 'old' | 'new'; readonly reason: string }[];
  readonly notes: readonly string[];
  /** 1: a new finding blocks. 3: a new gap blocks. The threshold is that of the new report. */
  readonly exit: 0 | 1 | 3;
  /** The reasons for an exit code other than 0, one sentence each. */
  readonly reasons: readonly string[];
}

/** A comparison blocks only on new findings and new gaps. */
const onlyNew = true;

/** Compares two reports. A finding of `before` counts as fixed only if its check ran again and saw everything. */
export function diffReports(before: Report, after: Report): Difference {
  const { failOn } = after;
  const results = applyBaseline(after.checks, baselineOf(before), { failOn, onlyNew });
  const resultsNow = new Map(results.map(result => [result.check.id, result]));
  const resultsBefore = new Map(before.checks.map(result => [result.check.id, result]));

  const found = results.flatMap(({ check, findings }) => findings.map(finding => ({ check: check.id, finding })));
  const gone = before.checks.flatMap(({ check, findings }) => {
    const idsNow = new Set(resultsNow.get(check.id)?.findings.map(({ id }) => id));
    return findings.filter(({ id }) => !idsNow.has(id)).map(finding => ({ check: check.id, finding }));
  });
  const whyInDoubt = (finding: CheckFinding): string | undefined =>
    whyPerhapsNotFixed(finding, resultsNow.get(finding.check), after);

  const added = found
    .filter(({ finding }) => finding.novelty === 'new')
    .map(each => ({ ...each, blocks: blockReasonOfFinding(each.finding, failOn, onlyNew) !== undefined }));
  const remaining = found.filter(({ finding }) => finding.novelty === 'known');
  const fixed = gone.filter(finding => whyInDoubt(finding) === undefined);
  const notLookedAt = gone.flatMap(finding => {
    const reason = whyInDoubt(finding);
    return reason === undefined ? [] : [{ ...finding, reason }];
  });
  const verdicts = results.flatMap(result => {
    const { check, verdict: to } = result;
    const from = resultsBefore.get(check.id)?.verdict ?? to;
    const blocks = blockReason(result, failOn, onlyNew) !== undefined;
    return from === to ? [] : [{ check: check.id, from, to, blocks }];
  });
  const ranOnce = [
    ...onlyRunBy(before, after).map(check => ({ check, in: 'old' as const, reason: whyNotRun(after, check) })),
    ...onlyRunBy(after, before).map(check => ({ check, in: 'new' as const, reason: whyNotRun(before, check) })),
  ];
  const notes = notesOnReports(before, after);
  return { added, fixed, remaining, notLookedAt, verdicts, ranOnce, notes, ...exitOf(results, after) };
}

/** Says what a reader of the comparison must know, such as that the reports are of different clusters. */
function notesOnReports(before: Report, after: Report): readonly string[] {
  const { cluster, clusterUid, namespaces } = after;
  const checks = after.checks.map(({ check }) => check);
  const notes = baselineNotes(baselineOf(before), { cluster, clusterUid, checks, namespaces });
  const isWrongOrder = Date.parse(after.started) < Date.parse(before.started);
  return isWrongOrder
    ? [...notes, 'The first report is newer than the second: fixed and new findings may be swapped.']
    : notes;
}

/** Decides whether the new findings and gaps of the later report block. Returns the exit code and its reasons. */
function exitOf(results: readonly CheckResult[], after: Report): Pick<Difference, 'exit' | 'reasons'> {
  const { failOn } = after;
  const blockReasons = results.map(result => blockReason(result, failOn, onlyNew));
  const failing = blockReasons.filter(reason => reason === 'finding').length;
  const incomplete = blockReasons.filter(reason => reason === 'could-not-tell').length;
  const reasons: string[] = [];
  if (failing > 0) reasons.push(`${checksHave(failing)} new findings of severity ${failOn} or worse`);
  if (incomplete > 0) reasons.push(`${checksHave(incomplete)} new inconclusive results`);
  if (failOn !== 'never') reasons.push(...absentIn(after));
  const exitWithoutFinding = reasons.length > 0 ? 3 : 0;
  return { exit: failing > 0 ? 1 : exitWithoutFinding, reasons };
}

const checksHave = (count: number): string => (count === 1 ? '1 check has' : `${count} checks have`);

/**
 * Says why a finding that is missing from the later report may still exist. `result` is the later result of its check.
 * Undefined: the problem is fixed.
 */
function whyPerhapsNotFixed(
  { check, finding: { on } }: CheckFinding,
  result: CheckResult | undefined,
  after: Report,
): string | undefined {
  // The check of the waivers does not run without waivers, so its findings are fixed.
  if (!result) return check === waiverCheck ? undefined : whyNotRun(after, check);
  if (isIncomplete(result)) return `${check} is ${result.verdict}, and could not see everything`;
  const wasExamined = !after.namespaces || (on.namespace !== undefined && after.namespaces.includes(on.namespace));
  if (!wasExamined) return `only objects of ${after.namespaces?.join(', ')} were examined`;
  // The report does not have the labels of objects.
  if (after.scope !== undefined) return `only ${after.scope} were examined`;
  return absentIn(after)[0];
}

/** The checks that ran for `report` and not for `other`. The check of the waivers runs only if there are waivers. */
const onlyRunBy = (report: Report, other: Report): readonly string[] => {
  const others = new Set(other.checks.map(({ check }) => check.id));
  return report.checks.map(({ check }) => check.id).filter(id => !others.has(id) && id !== waiverCheck);
};

const whyNotRun = ({ notSelected }: Report, check: string): string => {
  const skipped = notSelected.find(other => other.check === check);
  return skipped
    ? `${check} did not run: ${skipped.reason}`
    : `${check} did not run: the check was not installed in that run`;
};

/**
 * Parts of the cluster or of the run that are missing in a report, one sentence each. Their findings are missing too.
 */
function absentIn({ absent, exit, reasons, checks, failOn, failOnNew, shard }: Report): readonly string[] {
  const otherParts =
    shard && shard.of > 1
      ? [`the second report is part ${shard.index} of ${shard.of}: the other parts were not examined`]
      : [];
  if (absent) return [...otherParts, ...absent];
  // Old reports lack the field `absent`. If no check explains their exit code 3, `reasons` name the missing parts.
  const isExplained = checks.some(check => blockReason(check, failOn, failOnNew) === 'could-not-tell');
  return exit === 3 && !isExplained ? [...otherParts, ...reasons] : otherParts;
}
