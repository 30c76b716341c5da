import { plural } from '../text/plural.ts';
import type { ExitCode, Profile, RunEventOf } from './event.ts';
import { type CheckResult, type Finding, type Verdict, verdicts } from './result.ts';
import { reaches, severities, type Threshold } from './severity.ts';
import { isIncomplete, withoutExemptGaps } from './verdict.ts';
import { waiverCheck } from './waiver.ts';

/**
 * Why a check blocks the run. `finding`: the check has a settled finding that blocks. `could-not-tell`: an unsettled
 * finding or a gap may turn out as bad.
 */
export type BlockReason = 'finding' | 'could-not-tell';

/**
 * Why a check blocks the run. Undefined: the check does not block. Waived and exempt findings and gaps never block. With
 * `onlyNew`, known findings and gaps do not block either.
 */
export function blockReason(
  result: Omit<CheckResult, 'gate'>,
  failOn: Threshold,
  onlyNew = false,
): BlockReason | undefined {
  const reasons = result.findings.map(finding => blockReasonOfFinding(finding, failOn, onlyNew));
  if (reasons.includes('finding')) return 'finding';
  return reasons.includes('could-not-tell') || hasBlockingGap(result, failOn, onlyNew) ? 'could-not-tell' : undefined;
}

/** Does the check block because it may have missed a problem? The problem may be as severe as the check. */
function hasBlockingGap(result: Omit<CheckResult, 'gate'>, failOn: Threshold, onlyNew: boolean): boolean {
  // A waiver accepts gaps. It does not accept that the check itself fails.
  const isWaived = result.waiver !== undefined && result.error === undefined;
  const isAccepted = isWaived || result.exempt !== undefined || (onlyNew && result.novelty === 'known');
  return isIncomplete(withoutExemptGaps(result)) && !isAccepted && reaches(result.check.severity, failOn);
}

/**
 * Why a finding blocks the run. Undefined: the finding does not block. An unsettled finding may still pass within its
 * grace, so its reason is `could-not-tell`.
 */
export function blockReasonOfFinding(
  { severity, state, waiver, novelty, exempt }: Finding,
  failOn: Threshold,
  onlyNew = false,
): BlockReason | undefined {
  if (waiver || exempt || (onlyNew && novelty === 'known') || !reaches(severity, failOn)) return undefined;
  return state === 'settled' ? 'finding' : 'could-not-tell';
}

/**
 * The rank of a finding in a report, from 0 for a critical finding that blocks. Findings that do not block follow, the
 * most severe first. Waived findings come last.
 */
export const urgencyOf = (finding: Finding | undefined, failOn: Threshold, onlyNew = false): number =>
  finding && !finding.waiver
    ? severities.indexOf(finding.severity) + (blockReasonOfFinding(finding, failOn, onlyNew) ? 0 : severities.length)
    : 2 * severities.length;

/**
 * Adds to a result whether the check blocks. Call this function again after waivers or a baseline changed the result.
 */
export const withGate = (result: Omit<CheckResult, 'gate'>, failOn: Threshold, onlyNew = false): CheckResult => ({
  ...result,
  gate: blockReason(result, failOn, onlyNew) ? 'blocks' : 'ok',
});

export interface GateOptions {
  readonly failOn: Threshold;
  /** Only findings and gaps that the baseline lacks can block. */
  readonly onlyNew?: boolean | undefined;
  /** Parts of the cluster that are missing, one sentence each. */
  readonly absent: readonly string[];
  /** The exit code of the signal that ended the run early. */
  readonly signal?: 130 | 143 | undefined;
}

/**
 * Decides whether a run with these results blocks. Returns the exit code, the reasons, and the number of each verdict.
 * `absent` names parts of the cluster that the run could not see, so that the run does not pass.
 */
export function gateRun(
  results: readonly CheckResult[],
  { failOn, onlyNew, absent, signal }: GateOptions,
): Pick<RunEventOf<'end'>, 'verdicts' | 'exit' | 'interrupted' | 'reasons' | 'absent'> {
  const count = (reason: BlockReason): number =>
    results.filter(result => blockReason(result, failOn, onlyNew) === reason).length;
  const failing = count('finding');
  const undecided = count('could-not-tell');
  const reasons: string[] = [];
  if (signal) reasons.push('the run was interrupted: some evidence was not read');
  const findings = results
    .flatMap(result => result.findings)
    .filter(finding => blockReasonOfFinding(finding, failOn, onlyNew) === 'finding').length;
  const blockingSeverity = `of severity ${failOn}${failOn === 'critical' ? '' : ' or worse'}`;
  if (failing > 0) reasons.push(`${plural(findings, 'finding')} ${blockingSeverity}`);
  if (undecided > 0) reasons.push(`${plural(undecided, 'check')} ${blockingSeverity} could not be decided`);
  reasons.push(...absent);
  const exitWithoutFinding = reasons.length > 0 ? 3 : 0;
  const exitWithoutSignal = failing > 0 ? 1 : exitWithoutFinding;
  return {
    verdicts: countVerdicts(results),
    exit: signal ?? exitWithoutSignal,
    interrupted: signal !== undefined,
    reasons,
    absent,
  };
}

const countVerdicts = (results: readonly CheckResult[]): Readonly<Record<Verdict, number>> =>
  Object.fromEntries(
    verdicts.map(verdict => [verdict, results.filter(result => result.verdict === verdict).length]),
  ) as Record<Verdict, number>;

/**
 * Why a run that examined no object must not pass. Undefined in three cases:
 * - The run examined an object.
 * - A check blocks the run anyway.
 * - The user named single checks, and the cluster has no objects for them.
 *
 * `isLimited`: the user also named labels or namespaces, and may have mistyped them.
 */
export function nothingExamined(
  results: readonly CheckResult[],
  {
    profile,
    isLimited = false,
    failOn,
    onlyNew,
  }: Pick<GateOptions, 'failOn' | 'onlyNew'> & { readonly profile: Profile | undefined; readonly isLimited?: boolean },
): string | undefined {
  const checks = results.filter(({ check }) => check.id !== waiverCheck);
  if (checks.some(({ examined, findings }) => examined > 0 || findings.length > 0)) return undefined;
  if (checks.some(result => blockReason(result, failOn, onlyNew))) return undefined;
  if (checks.some(({ verdict }) => verdict !== 'not-applicable')) return 'no check could examine anything';
  // Without a profile, the user named single checks.
  return profile === undefined && !isLimited ? undefined : 'no check found anything to examine';
}

/** Every exit code except 0. The worst comes first. */
const worstExitFirst = [4, 130, 143, 2, 1, 3] as const;

export const worstExit = (exits: readonly ExitCode[]): ExitCode =>
  worstExitFirst.find(exit => exits.includes(exit)) ?? 0;
