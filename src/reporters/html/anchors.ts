import type { CheckResult, Finding } from '../../results/result.ts';
import { blockingFirst } from '../cases.ts';
import type { WholeRun } from '../whole-run.ts';
import { fairShare, maxRows } from './left-out.ts';

/** Where a section stands on the page. */
export interface SectionPosition {
  /** Begins the id of each element in the section, because one page can show several clusters. */
  readonly prefix: string;
  /** The level of the heading: 2 for `h2`. */
  readonly level: number;
}

/** A finding that the page shows, with the id of its element. */
export interface AnchoredFinding {
  readonly anchor: string;
  readonly finding: Finding;
}

/** Finds the ids of elements on the page. No id contains text from the cluster. */
export interface Anchors {
  readonly check: (id: string) => string | undefined;
  /** The findings of a check that the page shows. Findings that block come first. */
  readonly of: (check: string) => readonly AnchoredFinding[];
  /** The id of a finding's element. Undefined: the finding is left out of the page. */
  readonly finding: (id: string) => string | undefined;
}

/** Chooses the findings that the page shows, and gives ids to the elements of checks and findings. */
export function anchorsOf(run: WholeRun, prefix: string): Anchors {
  const { checks, start } = run;
  const results = checks.map(({ result }) => result);
  const share = fairShare(
    results.map(({ findings }) => findings.length),
    maxRows,
  );
  const shownOf = ({ findings }: CheckResult, i: number): readonly AnchoredFinding[] =>
    blockingFirst(findings, run)
      .slice(0, share)
      .map((finding, k) => ({ anchor: `${prefix}finding-${i}-${k}`, finding }));
  const shownByCheck = new Map(results.map((result, i) => [result.check.id, shownOf(result, i)] as const));
  const shown = [...shownByCheck.values()].flat();
  const anchorByFinding = new Map(shown.map(({ finding, anchor }) => [finding.id, anchor]));
  const checkIds = [...results.map(({ check }) => check.id), ...start.notSelected.map(({ check }) => check)];
  const anchorByCheck = new Map(checkIds.map((id, i) => [id, `${prefix}check-${i}`]));
  return {
    check: id => anchorByCheck.get(id),
    of: check => shownByCheck.get(check) ?? [],
    finding: id => anchorByFinding.get(id),
  };
}
