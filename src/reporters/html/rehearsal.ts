import type { Move, Rehearsal } from '../../results/rehearsal.ts';
import { plural } from '../../text/plural.ts';
import { stepGroupsOf } from '../upgrade-steps.ts';
import type { WholeRun } from '../whole-run.ts';
import { nameOf } from '../wording.ts';
import type { Anchors, SectionPosition } from './anchors.ts';
import { foreign } from './finding.ts';
import { leftOut, maxRows } from './left-out.ts';
import { type Markup, markup } from './markup.ts';

/** The steps of an upgrade, and which Pod moves to which Node. */
export const rehearsalSection = (
  run: WholeRun,
  { moves }: Rehearsal,
  anchors: Anchors,
  { prefix, level }: SectionPosition,
): Markup =>
  markup`<section aria-labelledby="${prefix}rehearsal ${prefix}verdict"><h${level} id="${prefix}rehearsal">Rehearsal</h${level}>
${[stepsTable(run, anchors), movesTable(moves)]}</section>\n`;

const table = (caption: string, columns: readonly string[], rows: readonly Markup[]): Markup =>
  markup`<div class="wide"><table class="stacked"><caption>${caption}</caption>
<thead><tr>${columns.map(name => markup`<th scope="col">${name}</th>`)}</tr></thead>
<tbody>${rows.slice(0, maxRows)}</tbody></table></div>${leftOut(rows.length - maxRows, 'row')}`;

function stepsTable(run: WholeRun, anchors: Anchors): Markup | undefined {
  const rows = stepGroupsOf(run).map(({ numbers, title, blockedBy }) => {
    const links = blockedBy.map(
      ({ id, on, text }) =>
        markup`<li><a href="#${anchors.finding(id) ?? anchors.check(id.split(' ')[0] ?? '')}">${foreign(nameOf(on))}</a> ${foreign(text)}</li>`,
    );
    const blockers = links.length > 0 ? markup`<ul class="plain">${links}</ul>` : 'no finding';
    return markup`<tr><th scope="row">${numbers}. ${foreign(title)}</th><td data-label="Blocked by">${blockers}</td></tr>`;
  });
  return rows.length > 0 ? table('The steps of the upgrade, in their order', ['Step', 'Blocked by'], rows) : undefined;
}

/** Pods with a problem come first. */
function movesTable(moves: readonly Move[]): Markup {
  if (moves.length === 0) return markup`<p>No Pod has to move.</p>`;
  const troubled = moves.filter(({ problem }) => problem !== undefined);
  const rows = [...troubled, ...moves.filter(({ problem }) => problem === undefined)].map(move => {
    const { pod, from, to, preemptedBy, problem } = move;
    const target = to === undefined ? markup`<strong>${problem ? 'no Node' : 'not known'}</strong>` : foreign(to);
    const remark = [preemptedBy && `preempted by ${nameOf(preemptedBy)}`, problem].filter(Boolean).join('; ');
    return markup`<tr>${[
      markup`<th scope="row">${foreign(`${pod.namespace}/${pod.name}`)}</th>`,
      markup`<td data-label="From">${foreign(from)}</td>`,
      markup`<td data-label="To">${target}</td>`,
      markup`<td>${foreign(remark)}</td>`,
    ]}</tr>`;
  });
  const caption = `${plural(moves.length, 'Pod')} to replace, ${troubled.length} with a problem. The scheduler may choose other Nodes`;
  return table(caption, ['Pod', 'From', 'To', 'Problem'], rows);
}
