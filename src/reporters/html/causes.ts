import type { CheckResult } from '../../results/result.ts';
import { plural } from '../../text/plural.ts';
import {
  type Branch,
  type CauseTree,
  causeTrees,
  countsOf,
  groupAlike,
  possiblyVia,
  type TreeFinding,
} from '../cause-trees.ts';
import type { WholeRun } from '../whole-run.ts';
import { explainsText } from '../wording.ts';
import type { Anchors, SectionPosition } from './anchors.ts';
import {
  evidence,
  facts,
  fieldOf,
  foreign,
  marks,
  objectName,
  objects,
  repair,
  severityTag,
  since,
} from './finding.ts';
import { guideText } from './guide.ts';
import { fairShare, leftOut, maxRows } from './left-out.ts';
import { commaSeparated, type Markup, markup, type Piece } from './markup.ts';
import { type Status, statusOf, statusTag } from './status.ts';

/** Findings in one folded list. */
const maxPerBranch = 25;
/** Objects that the title of a folded list names. */
const maxNamed = 3;

export interface CausesSection {
  readonly html: Markup;
  /** Maps a check whose guide is in this section to the id of the guide's element. */
  readonly guides: ReadonlyMap<string, string>;
}

export function causesSection(run: WholeRun, anchors: Anchors, { prefix, level }: SectionPosition): CausesSection {
  const trees = causeTrees(run);
  const shown = trees.slice(0, maxRows);
  const maxEffects = fairShare(
    shown.map(({ explained }) => explained),
    maxRows,
  );
  const guides = new Map<string, string>();
  /** The page shows the guide of a check once. Later causes of the same check link to it. */
  const guideFor = (check: CheckResult['check'], guideId: string): Markup => {
    const earlierGuide = guides.get(check.id);
    if (earlierGuide !== undefined) return linkToEarlierGuide(earlierGuide);
    guides.set(check.id, guideId);
    return foldedGuide(check, guideId, level + 2);
  };
  let articleCount = 0;
  const articleOf = (tree: CauseTree): Markup => {
    const i = articleCount++;
    const guide = guideFor(tree.root.result.check, `${prefix}guide-${i}`);
    return article(tree, run, anchors, { id: `${prefix}cause-${i}`, maxEffects, level: level + 1, guide });
  };
  const articles = groupAlike(shown).map(({ first, others }) => {
    const article = articleOf(first);
    if (others.length === 0) return article;
    const summary = `and ${others.length} causes like this`;
    return markup`${article}<details class="alike"><summary>${summary}</summary>${others.map(articleOf)}</details>\n`;
  });
  const heading = trees.length > 0 ? countsOf(trees) : 'No findings';
  const content = [
    trees.length === 0 && markup`<p>${withoutFindings(run)}</p>`,
    articles,
    leftOut(trees.length - shown.length, 'cause'),
  ];
  const labels = `${prefix}causes ${prefix}verdict`;
  const html = markup`<section aria-labelledby="${labels}"><h${level} id="${prefix}causes">${heading}</h${level}>
${content}</section>\n`;
  return { html, guides };
}

const titleOfGuide = 'What breaks, how to confirm and repair it';

const foldedGuide = (check: CheckResult['check'], id: string, level: number): Markup =>
  markup`<details id="${id}"><summary>${titleOfGuide}</summary>${guideText(check, level)}</details>`;

const linkToEarlierGuide = (id: string): Markup =>
  markup`<p class="facts"><a href="#${id}">${titleOfGuide}</a>: as above</p>`;

/** The text of the section if no check has a finding. */
function withoutFindings({ checks, end }: WholeRun): string {
  if (checks.length === 0) return 'No check ran.';
  return `No check reported a problem.${end.exit === 0 ? '' : ' What could not be seen may hide one.'}`;
}

interface ArticleOptions {
  readonly id: string;
  /** The highest number of effects that the article shows. */
  readonly maxEffects: number;
  readonly level: number;
  readonly guide: Markup;
}

/** A cause with its details, the findings that it explains, and the guide of its check. */
function article(
  tree: CauseTree,
  run: WholeRun,
  anchors: Anchors,
  { id, maxEffects, level, guide }: ArticleOptions,
): Markup {
  const { root, branches, explained, worst } = tree;
  const { result, finding } = root;
  const status = statusOf(worst, run);
  const { severity } = worst;
  const title = markup`${statusTag(status)} ${severityTag(severity)} ${objectName(finding.on)} ${foreign(finding.text)}`;
  const about = facts([
    checkLink(result, anchors),
    fieldOf(finding),
    since(finding, run.end.asOf),
    severity !== finding.severity && `${finding.severity} by itself`,
    ...marks(finding),
    ...explainsText(tree),
  ]);
  const effects =
    explained > 0 &&
    markup`<details open><summary>Effects of this cause: ${plural(explained, 'finding')}</summary>${treeList(branches, run, anchors, { left: maxEffects })}</details>`;
  const data = markup`data-kind="cause" data-status="${status}" data-severity="${severity}"`;
  return markup`<article class="cause ${status}" id="${id}" aria-labelledby="${id}-title" ${data}>
<h${level} id="${id}-title">${title}</h${level}>
${about}
<p class="expected">Expected: ${result.check.title}</p>
${objects(finding)}${evidence(finding)}${repair(finding, run.end.asOf)}
${effects}
${guide}
</article>\n`;
}

const checkLink = ({ check }: CheckResult, anchors: Anchors): Markup =>
  markup`<a href="#${anchors.check(check.id)}"><code>${check.id}@${check.version}</code></a>`;

/** How many more findings a tree may show. Each finding that is added to the page lowers the number. */
interface RowBudget {
  left: number;
}

/** Branches as a nested list. If the budget is used up, only the number of the other findings is shown. */
function treeList(branches: readonly Branch[], run: WholeRun, anchors: Anchors, budget: RowBudget): Markup {
  const rows: Piece[] = [];
  let notShown = 0;
  for (const branch of branches) {
    if (budget.left <= 0) notShown += countFindings(branch);
    else rows.push(markup`<li>${branchRow(branch, run, anchors, budget)}</li>`);
  }
  return markup`<ul class="tree">${rows}${notShown > 0 && markup`<li>${leftOut(notShown, 'finding')}</li>`}</ul>`;
}

const countFindings = ({ findings, branches }: Branch): number =>
  branches.reduce((sum, branch) => sum + countFindings(branch), findings.length);

/** A branch with the branches below it. A single finding is a line. Several findings are a folded list. */
function branchRow(branch: Branch, run: WholeRun, anchors: Anchors, budget: RowBudget): Markup {
  const { findings, branches } = branch;
  const [first] = findings;
  const shown = findings.slice(0, Math.min(maxPerBranch, budget.left));
  budget.left -= shown.length;
  const below = branches.length > 0 && treeList(branches, run, anchors, budget);
  const check = checkLink(first.result, anchors);
  const possibly = possiblyVia(branch, run);
  const factsOf = ({ finding }: TreeFinding): readonly Piece[] => [since(finding, run.end.asOf), ...marks(finding)];
  if (findings.length === 1)
    return markup`${findingLine(first, run, anchors)} ${facts([check, ...factsOf(first), ...possibly])}${below}`;

  const names = commaSeparated(findings.slice(0, maxNamed).map(({ finding }) => objectName(finding.on)));
  const more = findings.length > maxNamed && `, ${findings.length - maxNamed} more`;
  const status = statusTag(worstStatus(findings, run));
  const items = shown.map(one => markup`<li>${findingLine(one, run, anchors)} ${facts(factsOf(one))}</li>`);
  return markup`<details><summary>${status} ${plural(findings.length, 'finding')}: ${names}${more}</summary>
<ul>${items}</ul>${leftOut(findings.length - shown.length, 'finding')}</details>
${facts([check, ...possibly])}${below}`;
}

/** A finding with a link to its details. */
function findingLine({ finding }: TreeFinding, run: WholeRun, anchors: Anchors): Markup {
  const anchor = anchors.finding(finding.id);
  const name = objectName(finding.on);
  const link = anchor ? markup`<a href="#${anchor}">${name}</a>` : name;
  return markup`${statusTag(statusOf(finding, run))} ${severityTag(finding.severity)} ${link} ${foreign(finding.text)}`;
}

function worstStatus(findings: readonly TreeFinding[], run: WholeRun): Status {
  const statuses = findings.map(({ finding }) => statusOf(finding, run));
  if (statuses.includes('fails')) return 'fails';
  return statuses.includes('blind') ? 'blind' : 'noted';
}
