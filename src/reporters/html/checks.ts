import { formatRef } from '../../resources/to-ref.ts';
import { worst } from '../../results/severity.ts';
import { formatDuration } from '../../text/duration.ts';
import { plural } from '../../text/plural.ts';
import type { Case } from '../cases.ts';
import type { WholeRun } from '../whole-run.ts';
import { explanationOf, skippedText, textsOf, waiverText } from '../wording.ts';
import type { AnchoredFinding, Anchors, SectionPosition } from './anchors.ts';
import { evidence, facts, fieldOf, foreign, marks, objectName, objects, severityTag, since } from './finding.ts';
import { guideText } from './guide.ts';
import { leftOut } from './left-out.ts';
import { type Markup, markup, type Piece } from './markup.ts';
import { type Status, statuses, statusOf, statusTag } from './status.ts';

/** Checks that block come first. */
const order = Object.keys(statuses) as readonly Status[];

const columns = ['Status', 'Check', 'Verdict', 'Severity', 'Examined', 'Findings', 'Time'] as const;
type Column = (typeof columns)[number];

/** The class attribute of a cell. Columns with numbers are aligned to the right. */
const classOf = (column: Column): Markup | undefined =>
  ['Examined', 'Findings', 'Time'].includes(column) ? markup` class="number"` : undefined;

/**
 * The section with a table of all checks.
 *
 * @param guides - Maps a check to the id of its guide, if another section has the guide.
 */
export function checksSection(
  run: WholeRun,
  cases: readonly Case[],
  anchors: Anchors,
  guides: ReadonlyMap<string, string>,
  { prefix, level }: SectionPosition,
): Markup {
  const allExplained = run.end.causes.flatMap(({ explains }) => explains);
  const causes = new Map(allExplained.map(({ finding, by }) => [finding, by]));
  const context: RowContext = { run, anchors, guides, explanation: explanationOf(run), causes, level };
  const labels = `${prefix}checks ${prefix}verdict`;
  return markup`<section aria-labelledby="${labels}"><h${level} id="${prefix}checks">Checks</h${level}>
${cases.length === 0 ? markup`<p>No check ran.</p>` : markup`${legend()}\n${tableOf(cases, context)}`}</section>\n`;
}

/** What each status means. */
function legend(): Markup {
  const entries = order.map(
    status => markup`<div><dt>${statusTag(status)}</dt><dd>${statuses[status].means}</dd></div>`,
  );
  return markup`<dl class="legend">${entries}</dl>`;
}

function tableOf(cases: readonly Case[], context: RowContext): Markup {
  const sorted = cases.toSorted((a, b) => order.indexOf(a.status) - order.indexOf(b.status));
  const caption = `${plural(cases.length, 'check')}, blocking checks first`;
  return markup`<div class="wide"><table class="checks stacked"><caption>${caption}</caption>
<thead><tr>${columns.map(name => markup`<th scope="col"${classOf(name)}>${name}</th>`)}</tr></thead>
${sorted.map(testCase => rowOf(testCase, context))}</table></div>`;
}

interface RowContext {
  readonly run: WholeRun;
  readonly anchors: Anchors;
  readonly guides: ReadonlyMap<string, string>;
  /** Returns lines about the cause and the effects of a finding. */
  readonly explanation: (finding: string) => readonly string[];
  /** Maps the id of a finding to the id of the finding that explains it. */
  readonly causes: ReadonlyMap<string, string>;
  /** The level of the section's heading. */
  readonly level: number;
}

/** A check with its numbers, and below them the folded details. */
function rowOf(testCase: Case, context: RowContext): Markup {
  const { id, title, status, reason, result, took } = testCase;
  const found = (result?.findings ?? []).map(({ severity }) => severity);
  // The severity of a check is that of its worst possible finding. If the check saw everything, only real findings
  // count.
  const severity = found.length > 0 && status !== 'blind' ? worst(found) : result?.check.severity;
  const severities = new Set([...(severity ? [severity] : []), ...found]);
  const details = detailsOf(testCase, context);
  const name = [
    markup`<code>${id}</code>`,
    title && markup`<span class="title">${title}</span>`,
    status === 'skipped' && markup`<span class="title">${foreign(reason)}</span>`,
  ];
  const cells = [
    cell('Verdict', result?.verdict ?? 'not run'),
    cell('Severity', severity && severityTag(severity)),
    cell('Examined', result?.examined),
    cell('Findings', result?.findings.length),
    cell('Time', result && (took < 1000 ? `${Math.round(took)}ms` : formatDuration(took))),
  ];
  const data = markup`data-kind="check" data-status="${status}" data-severity="${[...severities].join(' ')}"`;
  return markup`<tbody id="${context.anchors.check(id)}" class="${status}" ${data}>
<tr><td>${statusTag(status)}</td><th scope="row">${name}</th>${cells}</tr>
${details && markup`<tr class="more"><td colspan="${columns.length}">${details}</td></tr>\n`}</tbody>\n`;
}

/** A cell of the table. If there is no value, the cell shows a dash. */
const cell = (column: Column, value: Piece): Markup =>
  markup`<td data-label="${column}"${classOf(column)}>${value ?? markup`<span class="nothing">–</span>`}</td>`;

/** Everything about a check that has more to say than its row. Undefined: there is nothing more. */
function detailsOf({ id, result, status, reason }: Case, context: RowContext): Markup | undefined {
  if (!result) return undefined;
  const { findings, gaps, undecided, error, skipped, waiver, novelty } = result;
  const contents = textsOf([
    findings.length > 0 && plural(findings.length, 'finding'),
    gaps.length > 0 && `${gaps.length} not seen`,
    undecided.length > 0 && `${total(undecided)} undecided`,
    error && 'error',
    waiver && 'waived',
    novelty,
    // The row of a skipped check has this text already.
    status !== 'skipped' && skipped.length > 0 && `${total(skipped)} skipped`,
  ]);
  if (contents.length === 0) return undefined;
  const saysReason = contents.some(text => text.endsWith(reason));
  const because = status === 'blind' && !saysReason && ` (${reason})`;
  const shown = context.anchors.of(id);
  return markup`<details><summary>${contents.join(', ')}${because}</summary>
${[
  error && markup`<p>The check itself failed: ${foreign(error.message)}</p>`,
  waiver && markup`<p><span class="tag">waived</span> ${foreign(waiverText(waiver))}</p>`,
  shown.length > 0 && markup`<ul class="findings">${shown.map(finding => findingItem(finding, context))}</ul>`,
  leftOut(findings.length - shown.length, 'finding'),
  list(
    'Not seen',
    gaps.map(({ detail, remedy }) => `${detail}${remedy ? `; ${remedy}` : ''}`),
  ),
  list(
    'Undecided',
    undecided.map(({ reason, count, on }) => {
      const names = on.map(formatRef).join(', ');
      return `${count}: ${reason} (${names}${count > on.length ? ', ...' : ''})`;
    }),
  ),
  list('Skipped', skipped.map(skippedText)),
  guideOf(result, status, context),
]}</details>`;
}

const total = (groups: readonly { readonly count: number }[]): number =>
  groups.reduce((sum, { count }) => sum + count, 0);

/** The guide of a check, or a link to the guide in another section. Undefined: the check has no problem to repair. */
function guideOf(
  { check, findings }: NonNullable<Case['result']>,
  status: Status,
  { guides, level }: RowContext,
): Markup | undefined {
  const title = 'What breaks, how to confirm and repair it';
  const elsewhere = guides.get(check.id);
  if (elsewhere !== undefined) return markup`<p><a href="#${elsewhere}">${title}</a></p>`;
  if (!check.guide || (findings.length === 0 && status !== 'blind')) return undefined;
  return markup`<details><summary>${title}</summary>${guideText(check, level + 1)}</details>`;
}

/** A finding with its details and evidence. */
function findingItem({ finding, anchor }: AnchoredFinding, context: RowContext): Markup {
  const { run, anchors, explanation, causes } = context;
  const cause = anchors.finding(causes.get(finding.id) ?? '');
  const explained = explanation(finding.id).map((line, i) => {
    // If the finding has a cause, the first line names it.
    const namesCause = cause !== undefined && i === 0;
    return namesCause ? markup`<a href="#${cause}">${foreign(line)}</a>` : foreign(line);
  });
  const about = facts([
    markup`message <code>${finding.message}</code>`,
    finding.key === undefined ? undefined : markup`<code>${finding.key}</code>`,
    fieldOf(finding),
    since(finding, run.end.asOf),
    ...marks(finding),
    ...explained,
  ]);
  const tags = markup`${statusTag(statusOf(finding, run))} ${severityTag(finding.severity)}`;
  return markup`<li id="${anchor}"><p>${tags} ${objectName(finding.on)} ${foreign(finding.text)}</p>
${about}${objects(finding)}${evidence(finding)}</li>`;
}

/** Lines in one list. */
const maxLines = 50;

/** A list with a title. Undefined: there are no lines. */
function list(title: string, lines: readonly string[]): Markup | undefined {
  if (lines.length === 0) return undefined;
  const items = lines.slice(0, maxLines).map(line => markup`<li>${foreign(line)}</li>`);
  return markup`<p class="list-title">${title}</p><ul>${items}</ul>${leftOut(lines.length - maxLines, 'line')}`;
}
