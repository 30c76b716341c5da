import type { UpgradeStep } from '../results/rehearsal.ts';
import type { Finding } from '../results/result.ts';
import type { WholeRun } from './whole-run.ts';
import { nameOf } from './wording.ts';

/** Steps of an upgrade that follow each other, and that the same findings block. */
export interface StepGroup {
  /** `2` or `2-14`. */
  readonly numbers: string;
  readonly title: string;
  readonly blockedBy: readonly Finding[];
}

export function stepGroupsOf({ checks, end }: WholeRun): readonly StepGroup[] {
  const findings = new Map(checks.flatMap(({ result }) => result.findings.map(finding => [finding.id, finding])));
  const groups: { readonly first: number; readonly steps: UpgradeStep[] }[] = [];
  for (const [i, step] of (end.rehearsal?.steps ?? []).entries()) {
    const last = groups.at(-1)?.steps;
    const isAlike = last?.[0]?.node !== undefined && String(last[0].blockedBy) === String(step.blockedBy);
    if (isAlike) last.push(step);
    else groups.push({ first: i + 1, steps: [step] });
  }
  return groups.map(({ first, steps: [step, ...others] }) => ({
    numbers: others.length > 0 ? `${first}-${first + others.length}` : String(first),
    title: `${step?.title}${others.length > 1 ? `, ...` : ''}${others.length > 0 ? `, then ${others.at(-1)?.node}` : ''}`,
    blockedBy: step?.blockedBy.flatMap(id => findings.get(id) ?? []) ?? [],
  }));
}

export const titleOfSteps = 'Steps of the upgrade';

const mostLines = 20;
const mostNames = 3;

/** The steps for a terminal or a comment. Empty: the run is no rehearsal of an upgrade. */
export function linesOfSteps(run: WholeRun): string[] {
  const groups = stepGroupsOf(run);
  const lines = groups.slice(0, mostLines).map(({ numbers, title, blockedBy }) => {
    const names = [...new Set(blockedBy.map(({ on }) => nameOf(on)))];
    const more = names.length > mostNames ? `, ${names.length - mostNames} more` : '';
    const state = names.length > 0 ? `blocked by ${names.slice(0, mostNames).join(', ')}${more}` : 'no finding blocks';
    return `${numbers}. ${title}: ${state}`;
  });
  const rest = groups.length > mostLines ? ['The JSON report has the other steps.'] : [];
  return [...lines, ...rest];
}
