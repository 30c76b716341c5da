import type { CheckFinding, Difference } from '../baseline/diff-reports.ts';
import { codeSpan, escapeMarkdown, remedyItems } from '../reporters/markdown.ts';
import { remedyTexts } from '../reporters/remedy-lines.ts';
import { oneLine } from '../reporters/untrusted.ts';
import { nameOf } from '../reporters/wording.ts';
import type { Cause } from '../results/cause.ts';
import type { Finding } from '../results/result.ts';
import { severities } from '../results/severity.ts';
import { plural } from '../text/plural.ts';

/** A finding, or another change, in one line. */
interface Item {
  /** `✗`: blocks. `?`: may block. `·`: does not block. `✓`: is fixed. */
  readonly mark: '✗' | '?' | '·' | '✓';
  /** Plain text for a terminal. */
  readonly text: string;
  readonly markdown: string;
  /** The finding whose repair is shown. */
  readonly cause?: Finding;
}

/** The differences between two reports for a terminal. */
export function differenceText(difference: Difference, causes: readonly Cause[]): string {
  const { exit, reasons, notes } = difference;
  const lines = sectionsOf(difference, causes).flatMap(([title, items]) => [
    `${title}: ${items.length}`,
    ...items.flatMap(({ mark, text, cause }) => [
      `  ${mark} ${oneLine(text)}`,
      ...(cause ? remedyTexts(cause) : []).map(line => `             ${oneLine(line)}`),
    ]),
    '',
  ]);
  return [decisions[exit], ...[...reasons, ...notes].map(line => `  ${oneLine(line)}`), '', ...lines].join('\n');
}

/** The differences between two reports as Markdown, for an issue, a comment or a chat. */
export function differenceMarkdown(difference: Difference, causes: readonly Cause[], cluster: string): string {
  const { exit, reasons, notes } = difference;
  const sign = { 0: '✅', 1: '❌', 3: '❓' }[exit];
  const lines = sectionsOf(difference, causes).flatMap(([title, items]) => [
    `#### ${title}: ${items.length}`,
    '',
    ...items.flatMap(({ mark, markdown, cause }) => [`- ${mark} ${markdown}`, ...(cause ? remedyItems(cause) : [])]),
    '',
  ]);
  return [
    `### ${sign} ${decisions[exit]}: ${codeSpan(cluster)}`,
    '',
    ...[...reasons, ...notes].map(line => `- ${escapeMarkdown(line)}`),
    '',
    ...lines,
  ].join('\n');
}

const decisions = { 0: 'OK: nothing new blocks', 1: 'BLOCKED', 3: 'COULD NOT TELL' } as const;

/** All kinds of differences with their items. Kinds without an item are left out. */
function sectionsOf(
  { added, fixed, remaining, notLookedAt, verdicts, ranOnce }: Difference,
  causes: readonly Cause[],
): readonly (readonly [title: string, items: readonly Item[]])[] {
  const sections: Readonly<Record<string, readonly Item[]>> = {
    New: itemsOfCauses(added, causes).map(({ item, cause }) => ({ ...item, cause })),
    'Gone, but not examined again': notLookedAt.map(finding => itemOf('?', finding, 0, `: ${finding.reason}`)),
    Fixed: fixed.map(finding => itemOf('✓', finding)),
    'Still present': itemsOfCauses(remaining, causes).map(({ item }) => item),
    'Changed verdicts': verdicts.map(({ check, from, to, blocks }) => {
      const markOfBlocking = to === 'fail' ? '✗' : '?';
      return plainItem(blocks ? markOfBlocking : '·', `${check}: ${from}, now ${to}`);
    }),
    'Ran in only one report': ranOnce.map(({ check, in: report, reason }) =>
      plainItem('·', `${check}: in the ${report} report; ${reason}`),
    ),
  };
  return Object.entries(sections).filter(([, items]) => items.length > 0);
}

const plainItem = (mark: Item['mark'], text: string): Item => ({ mark, text, markdown: escapeMarkdown(text) });

/** `high     Service shop/cart: has no endpoint (service/no-ready-endpoints), explains 2 findings` */
function itemOf(mark: Item['mark'], { check, finding }: CheckFinding, effects = 0, end = ''): Item {
  const { severity, on, text, waiver } = finding;
  const about = `(${check}${waiver ? `, waived until ${waiver.until}` : ''})`;
  const rest = `${about}${effects > 0 ? `, explains ${plural(effects, 'finding')}` : ''}${end}`;
  return {
    mark,
    text: `${severity.padEnd(8)} ${nameOf(on)}: ${text} ${rest}`,
    markdown: `${severity} ${codeSpan(nameOf(on))}: ${escapeMarkdown(`${text} ${rest}`)}`,
  };
}

type ListedFinding = CheckFinding & { readonly blocks?: boolean };

function markOf({ blocks, finding }: ListedFinding): Item['mark'] {
  if (!blocks) return '·';
  return finding.state === 'settled' ? '✗' : '?';
}

/** Ranks blocking findings first, and then by severity. */
const rankOf = (one: ListedFinding): number =>
  '✗?·'.indexOf(markOf(one)) * severities.length + severities.indexOf(one.finding.severity);

/**
 * Leaves out each finding whose cause is in the same list, and counts it as an effect of this cause. A cause has the mark and
 * the rank of its most urgent effect.
 */
function itemsOfCauses(
  findings: readonly ListedFinding[],
  causes: readonly Cause[],
): readonly { readonly item: Item; readonly cause: Finding }[] {
  const ids = new Set(findings.map(({ finding }) => finding.id));
  const causeOf = new Map(
    causes
      .filter(({ finding }) => ids.has(finding))
      .flatMap(({ finding, explains }) => explains.map(effect => [effect.finding, finding] as const)),
  );
  return findings
    .filter(({ finding }) => !causeOf.has(finding.id))
    .map(cause => {
      const effects = findings.filter(({ finding }) => causeOf.get(finding.id) === cause.finding.id);
      const [worst = cause] = [cause, ...effects].toSorted((a, b) => rankOf(a) - rankOf(b));
      return { item: itemOf(markOf(worst), cause, effects.length), cause: cause.finding, rank: rankOf(worst) };
    })
    .toSorted((a, b) => a.rank - b.rank);
}
