import { groupBy } from '../group-by.ts';
import type { Ref } from '../resources/resource.ts';
import { formatRef } from '../resources/to-ref.ts';
import type { ExitCode } from '../results/event.ts';
import type { Gap } from '../results/gap.ts';
import type { CheckResult, Finding } from '../results/result.ts';
import { type Waived, waiverCheck } from '../results/waiver.ts';
import { plural } from '../text/plural.ts';
import type { CauseTree } from './cause-trees.ts';
import { remedyTexts } from './remedy-lines.ts';
import type { WholeRun } from './whole-run.ts';

/** Keeps the texts of a list. A part that does not apply is undefined or false, and is dropped. */
export const textsOf = (parts: readonly (string | undefined | false)[]): string[] =>
  parts.filter(part => typeof part === 'string');

/** Says in a few words what an exit code means. */
export function exitText(exit: ExitCode): string {
  if (exit === 0) return 'OK: nothing blocks';
  if (exit === 1) return 'BLOCKED';
  return exit === 3 ? 'COULD NOT TELL' : 'INTERRUPTED';
}

/** The first line of a report: whether the run blocks, and which profile was left out. */
export const gateText = (run: WholeRun): string =>
  `${examinedNothing(run) ? 'OK: there was nothing to examine' : exitText(run.end.exit)}${leftOutProfile(run)}`;

/** Does the run pass although its checks had no object to examine? */
const examinedNothing = ({ end, checks }: WholeRun): boolean =>
  end.exit === 0 &&
  checks.every(({ result }) => result.verdict === 'not-applicable' || result.check.id === waiverCheck);

/** The profile that the run did not examine. Empty if the run examined everything, or single checks. */
function leftOutProfile({ start: { profile } }: WholeRun): string {
  if (profile === 'platform') return '; workloads not examined (--profile all)';
  return profile === 'workloads' ? '; platform not examined (--profile all)' : '';
}

/** The counts of a run: `9 fail`, `66 pass`, `2 of 12 findings waived`. Counts of 0 are left out. */
export const countsOfRun = (run: WholeRun): readonly string[] => [
  ...textsOf(Object.entries(run.end.verdicts).map(([verdict, count]) => count > 0 && `${count} ${verdict}`)),
  ...acceptedFindings(run),
];

/** Counts the findings that are waived or known. Counts of 0 are left out. */
export function acceptedFindings({ checks }: WholeRun): readonly string[] {
  const findings = checks.flatMap(({ result }) => result.findings);
  const waived = findings.filter(({ waiver }) => waiver).length;
  const known = findings.filter(({ novelty }) => novelty === 'known').length;
  return textsOf([
    waived > 0 && `${waived} of ${findings.length} findings waived`,
    known > 0 && `${known} of ${findings.length} findings known`,
  ]);
}

export const checksThatRan = ({ start: { checks, notSelected } }: WholeRun): string =>
  `${checks} of ${checks + notSelected.length} checks ran`;

/** Counts the checks of a run: `75 of 78 checks ran: 9 fail, 66 pass`. */
export function tally(run: WholeRun): string {
  const counts = countsOfRun(run);
  return `${checksThatRan(run)}${counts.length > 0 ? `: ${counts.join(', ')}` : ''}`;
}

/** Objects that a check skipped, with the reason: `3 objects: is being deleted`. */
export const skippedText = ({ reason, count }: CheckResult['skipped'][number]): string =>
  `${plural(count, 'object')}: ${reason}`;

/** The name of an object. The cluster itself has only one name. */
export const nameOf = (on: Ref): string => (formatRef(on) === 'Cluster cluster' ? 'Cluster' : formatRef(on));

/** Says when an unsettled finding counts, if the problem lasts until then. */
export const unsettledText = ({ since, settles }: Finding): string => {
  if (settles !== undefined) return `unsettled: counts from ${settles}`;
  return `unsettled: ${since === undefined ? 'of unknown age' : 'younger than its grace'}`;
};

/** Says what a cause explains: `explains 3 findings`. Causes that act together explain some findings of each other. */
export const explainsText = ({ explained, explainedElsewhere }: CauseTree): readonly string[] =>
  textsOf([
    explained > 0 && `explains ${plural(explained, 'finding')}`,
    explainedElsewhere > 0 && `one of several causes of ${plural(explainedElsewhere, 'finding')} above`,
  ]);

/** A finding in one line, for formats without room for details: `Node worker-1: is cordoned; fix: ...`. */
export const findingText = (finding: Finding): string =>
  [`${nameOf(finding.on)}: ${finding.text}`, ...remedyTexts(finding)].join('; ');

export const waiverText = ({ reason, owner, until }: Waived): string => `waived until ${until} by ${owner}: ${reason}`;

/** Objects that a check could not decide: `Pod shop/cart-1, Pod shop/cart-2, ...: its status has no phase`. */
export const undecidedText = ({ reason, count, on }: CheckResult['undecided'][number]): string =>
  `${on.map(formatRef).join(', ')}${count > on.length ? ', ...' : ''}: ${reason}`;

/**
 * Prepares the search for causes and effects of single findings, for formats that list findings by check. The returned
 * function takes the id of a finding. It returns lines such as "explained by Node worker-1 (node/not-ready)" and
 * "explains 3 findings".
 */
export function explanationOf({ checks, end }: WholeRun): (finding: string) => readonly string[] {
  const names = new Map(
    checks.flatMap(({ result: { check, findings } }) =>
      findings.map(({ id, on }) => [id, `${nameOf(on)} (${check.id})`] as const),
    ),
  );
  const allExplained = end.causes.flatMap(({ explains }) => explains);
  const explanations = new Map(allExplained.map(explained => [explained.finding, explained]));
  const effects = groupBy([...explanations.values()], ({ by }) => by);
  return finding => {
    const explanation = explanations.get(finding);
    const via = explanation?.via.length ? `, possibly via ${explanation.via.join(', ')}` : '';
    const count = effects.get(finding)?.length ?? 0;
    return textsOf([
      explanation && `explained by ${names.get(explanation.by) ?? explanation.by}${via}`,
      count > 0 && `explains ${plural(count, 'finding')}`,
    ]);
  };
}

/** Gaps that reports show as one. */
export interface JoinedGap {
  readonly detail: string;
  /** Says how many other details are left out: ` (and 3 others like it)`. Empty if there are none. */
  readonly others: string;
  readonly remedy?: string | undefined;
}

/** Joins gaps that are alike, so that a report is not full of repetitions. */
export function joinGaps(gaps: readonly Gap[]): readonly JoinedGap[] {
  return [...groupBy(gaps, likenessOf).values()].map(group => {
    const [first] = group;
    const others = new Set(group.map(({ detail }) => detail)).size - 1;
    return {
      detail: first?.detail ?? '',
      others: others > 0 ? ` (and ${plural(others, 'other')} like it)` : '',
      remedy: first?.remedy,
    };
  });
}

/**
 * Two gaps are alike if this text is equal. Usually, the text is the detail. Gaps in documents of one kind, such as
 * logs, are also alike if only their remedy is equal.
 */
const likenessOf = ({ detail, of, key, remedy }: Gap): string =>
  key !== undefined && remedy !== undefined ? JSON.stringify([of, remedy]) : detail;

/** Marks a finding whose check is later than the pinned version of kubefault. */
export const pinnedText = 'does not block: later than the pin';
