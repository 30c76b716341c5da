import type { Ref } from '../../resources/resource.ts';
import { formatRef } from '../../resources/to-ref.ts';
import type { Finding } from '../../results/result.ts';
import type { Severity } from '../../results/severity.ts';
import { formatDuration } from '../../text/duration.ts';
import { plural } from '../../text/plural.ts';
import { remedyLines } from '../remedy-lines.ts';
import { nameOf, pinnedText, unsettledText, waiverText } from '../wording.ts';
import { commaSeparated, type Markup, markup, type Piece } from './markup.ts';

/** Lines of evidence that one finding shows. */
const maxLines = 50;
/** Objects that one line names. */
const maxNamed = 10;

/** Shows text from the cluster. The element `bdi` keeps right-to-left letters from reordering the text around it. */
export const foreign = (text: string): Markup => markup`<bdi>${text}</bdi>`;

export const objectName = (on: Ref): Markup => markup`<bdi class="object">${nameOf(on)}</bdi>`;

export const severityTag = (severity: Severity): Markup =>
  markup`<span class="severity ${severity}">${severity}</span>`;

/** Shows a time (RFC 3339) without fractions of a second. */
export const moment = (time: string): Markup =>
  markup`<time datetime="${time}">${time.replace(/\.\d+(?=Z$)/, '')}</time>`;

/** Since when a problem lasts, and how long: `since 2026-01-01T11:00:00Z (1h)`. `asOf` is the time of the cluster. */
export function since(finding: Finding, asOf: string | undefined): Markup | undefined {
  if (finding.since === undefined) return undefined;
  const age = Date.parse(asOf ?? '') - Date.parse(finding.since);
  return markup`since ${moment(finding.since)}${age >= 0 ? ` (${formatDuration(age)})` : ''}`;
}

/** The field path of the problem in the object: `at spec.ports.0.targetPort`. */
export const fieldOf = ({ path }: Finding): Markup | undefined =>
  path && path.length > 0 ? markup`at <code>${path.join('.')}</code>` : undefined;

/** Labels that qualify a finding: unsettled, suspected, new or known, waived. */
export const marks = (finding: Finding): readonly Markup[] => [
  ...(finding.state === 'unsettled'
    ? [markup`<span class="tag">unsettled</span> ${unsettledText(finding).replace(/^unsettled: /, '')}`]
    : []),
  ...(finding.confidence === 'suspected' ? [markup`<span class="tag">suspected</span>`] : []),
  ...(finding.novelty ? [markup`<span class="tag">${finding.novelty}</span>`] : []),
  ...(finding.exempt ? [markup`<span class="tag">${pinnedText}</span>`] : []),
  ...(finding.waiver
    ? [markup`<span class="tag">waived</span> ${foreign(waiverText(finding.waiver).replace(/^waived /, ''))}`]
    : []),
];

/** One line with short facts, separated by dots. Undefined and false are left out. */
export function facts(parts: readonly Piece[]): Markup {
  const dot = markup` <span aria-hidden="true">·</span> `;
  const spans = parts
    .filter(part => part !== undefined && part !== false)
    .map((part, i) => [i > 0 && dot, markup`<span>${part}</span>`]);
  return markup`<p class="facts">${spans}</p>`;
}

/**
 * Names the objects behind a finding, such as the Pods of a Deployment, and the related objects. Undefined: there are
 * no others than the object of the finding.
 */
export function objects({ on, instances, count, related }: Finding): Markup | undefined {
  const hasOthers = count > 1 || instances.some(instance => formatRef(instance) !== formatRef(on));
  const rows = [
    hasOthers && objectsRow(plural(count, 'object'), instances, count),
    related.length > 0 && objectsRow('related', related, related.length),
  ];
  return rows.some(Boolean) ? markup`<dl class="objects">${rows}</dl>` : undefined;
}

/** Names the first of some objects. `count` can be greater than the number of known names. */
function objectsRow(title: string, known: readonly Ref[], count: number): Markup {
  const named = known.slice(0, maxNamed);
  const more = count > named.length && ` and ${count - named.length} more`;
  return markup`<div><dt>${title}</dt><dd>${commaSeparated(named.map(objectName))}${more}</dd></div>`;
}

/** The evidence of a finding as a list. Undefined: there is none. */
export function evidence({ evidence: lines }: Finding): Markup | undefined {
  if (lines.length === 0) return undefined;
  const items = lines.slice(0, maxLines).map(line => markup`<li>${foreign(line)}</li>`);
  const more = lines.length > maxLines && markup`<li>... ${plural(lines.length - maxLines, 'more line')}</li>`;
  return markup`<ul class="evidence">${items}${more}</ul>`;
}

/** What was changed, the advice, and the commands. The script of the page shows the buttons. */
export const repair = (finding: Finding, asOf: string | undefined): readonly Markup[] =>
  remedyLines(finding, asOf).map(({ label, text }) =>
    label
      ? markup`<p class="fix">${label === 'fix' ? 'Fix' : 'Look'}: <code>${foreign(text)}</code> <button type="button" class="copy" hidden>Copy</button></p>`
      : markup`<p>${foreign(text)}</p>`,
  );
