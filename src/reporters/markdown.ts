import { blockReasonOfFinding } from '../results/gate.ts';
import type { Finding } from '../results/result.ts';
import { plural } from '../text/plural.ts';
import { blocksWithoutFinding, type Case, casesOf, groupByText } from './cases.ts';
import { type Branch, type CauseGroup, causeTrees, countsOf, groupAlike } from './cause-trees.ts';
import { remedyLines } from './remedy-lines.ts';
import type { Reporter } from './reporter.ts';
import { oneLine } from './untrusted.ts';
import { linesOfSteps, titleOfSteps } from './upgrade-steps.ts';
import { type WholeRun, wholeRuns } from './whole-run.ts';
import { gateText, nameOf, pinnedText, textsOf, unsettledText, waiverText } from './wording.ts';

/** GitHub Actions allows 1 MiB for the summary of a step. Other commands of the step need some of that space. */
const maxBytes = 900_000;
/** Objects or lines that one item of a list shows. */
const maxNamed = 3;

/** A summary for the page of a pipeline or for a comment. */
export const markdown: Reporter = async function* (events) {
  const runs = await wholeRuns(events);
  // A long summary is cut between two parts. So the results of all clusters come first, and the guides come last.
  const parts = [...overview(runs), ...runs.flatMap(partsOf), ...guides(runs)];
  let bytes = 0;
  for (const [i, part] of parts.entries()) {
    bytes += Buffer.byteLength(part);
    if (bytes > maxBytes) {
      yield `\n${plural(parts.length - i, 'more part')} of this summary omitted because of the size limit. The other reports are complete.\n`;
      return;
    }
    yield part;
  }
};

function signOf({ end }: WholeRun): string {
  if (end.exit === 0) return '✅';
  return end.exit === 1 ? '❌' : '❓';
}

/** The results of all clusters. Empty for a single cluster. */
function overview(runs: readonly WholeRun[]): readonly string[] {
  if (runs.length === 1) return [];
  const lines = runs.map(run => `- ${signOf(run)} ${gateText(run)}: ${codeSpan(run.start.cluster)}\n`);
  return [`${lines.join('')}\n`];
}

/** The summary of one cluster: the verdict, the findings, then the checks that could not tell. */
function partsOf(run: WholeRun): readonly string[] {
  const { start, end } = run;
  const verdicts = Object.entries(end.verdicts)
    .filter(([, count]) => count > 0)
    .map(([verdict, count]) => `${count} ${verdict}`);
  return [
    `### ${signOf(run)} ${gateText(run)}: ${codeSpan(start.cluster)}\n\n`,
    ...end.reasons.map(reason => `- ${escapeMarkdown(reason)}\n`),
    `\n${start.checks} of ${start.checks + start.notSelected.length} checks ran: ${verdicts.join(', ') || 'none'}.\n`,
    ...findingsOf(run),
    ...stepsOf(run),
    ...undecidedOf(run),
    '\n',
  ];
}

function stepsOf(run: WholeRun): readonly string[] {
  const lines = linesOfSteps(run).map(line => `- ${codeSpan(line)}\n`);
  return lines.length > 0 ? [`\n#### ${titleOfSteps}\n\n${lines.join('')}`] : [];
}

/** The findings of a run as a nested list, each below its cause. Empty if there are none. */
function findingsOf(run: WholeRun): readonly string[] {
  const trees = causeTrees(run);
  if (trees.length === 0) return [];
  return [`\n#### ${countsOf(trees)}\n\n`, ...groupAlike(trees).map(group => itemOfGroup(group, run))];
}

/** The first of some equal causes with its repair and the findings that it explains, then the names of the others. */
function itemOfGroup({ first: { root, branches, worst }, others }: CauseGroup, { start, end }: WholeRun): string {
  const { result, finding } = root;
  const blocks = blockReasonOfFinding(worst, start.failOn, start.failOnNew) !== undefined;
  const severity = blocks ? `**${worst.severity}**` : worst.severity;
  const check = `([${result.check.id}](${result.check.reference}))`;
  const like = others.map(({ root }) => root.finding);
  return [
    `- ${severity} ${codeSpan(nameOf(finding.on))}: ${escapeMarkdown(finding.text)} ${check}${marksOf(finding)}\n`,
    ...remedyItems(finding, end.asOf).map(item => `${item}\n`),
    ...itemsOfBranches(branches, '  '),
    like.length > 0 ? `  - and ${like.length} causes like this: ${namesOf(like)}\n` : '',
  ].join('');
}

/** The change, the advice and the commands of a finding, as items of a nested list. */
export const remedyItems = (finding: Finding, asOf?: string): readonly string[] =>
  remedyLines(finding, asOf).map(
    ({ label, text }) => `  - ${label ? `${label}: ${codeSpan(text)}` : escapeMarkdown(text)}`,
  );

/** The findings that another finding explains, as items of a nested list. */
function itemsOfBranches(branches: readonly Branch[], indentation: string): readonly string[] {
  return branches.flatMap(({ findings, branches: below }) => {
    const [{ result, finding }] = findings;
    const names = namesOf(findings.map(one => one.finding));
    const text = findings.length === 1 ? `: ${escapeMarkdown(finding.text)}` : '';
    return [
      `${indentation}- explains ${names}${text} (${result.check.id})${marksOf(finding)}\n`,
      ...itemsOfBranches(below, `${indentation}  `),
    ];
  });
}

/** The objects of some findings: the first names, then the number of the others. */
function namesOf(findings: readonly Finding[]): string {
  const names = findings.slice(0, maxNamed).map(({ on }) => codeSpan(nameOf(on)));
  return `${names.join(', ')}${findings.length > maxNamed ? ` and ${findings.length - maxNamed} more` : ''}`;
}

/** Labels that qualify a finding: `, unsettled, suspected`. Usually empty. */
const marksOf = (finding: Finding): string => {
  const { state, confidence, novelty, waiver, exempt } = finding;
  const marks = textsOf([
    state === 'unsettled' && unsettledText(finding),
    confidence === 'suspected' && 'suspected',
    novelty,
    exempt && pinnedText,
    waiver && escapeMarkdown(waiverText(waiver)),
  ]);
  return marks.map(mark => `, ${mark}`).join('');
};

/** The checks that could not tell, with the reasons. */
function undecidedOf(run: WholeRun): readonly string[] {
  const undecided = casesOf(run).filter(({ status }) => status === 'blind');
  if (undecided.length === 0) return [];
  const withGaps = groupByText(undecided.filter(blocksWithoutFinding));
  // The findings of these checks are listed above.
  const withYoungFindings = undecided.filter(testCase => !blocksWithoutFinding(testCase));
  return [
    '\n#### Could not be decided\n\n',
    ...withGaps.map(cases => itemOfUndecided(cases, cases[0]?.lines ?? [])),
    itemOfUndecided(withYoungFindings, ['the findings are younger than their grace, or of unknown age']),
  ];
}

/** The ids of some checks, then the first lines of their common reason. Empty if there are no checks. */
function itemOfUndecided(cases: readonly Case[], lines: readonly string[]): string {
  if (cases.length === 0) return '';
  const reasons = lines.slice(0, maxNamed).map(escapeMarkdown);
  const more = lines.length > maxNamed ? ', ...' : '';
  return `- ${cases.map(({ id }) => id).join(', ')}: ${reasons.join(', ')}${more}\n`;
}

/** What breaks and how to repair it, for each check with findings. A guide appears once, even for several clusters. */
function guides(runs: readonly WholeRun[]): readonly string[] {
  const results = runs.flatMap(({ checks }) => checks.map(({ result }) => result));
  const withFindings = results.filter(({ findings }) => findings.length > 0);
  const checks = new Map(withFindings.map(({ check }) => [check.id, check]));
  return [...checks.values()].flatMap(({ id, title, guide }) => {
    if (!guide) return [];
    const summary = `<summary>${id}: ${title.replace(/[&<>]/g, ' ')}</summary>`;
    return [`\n<details>${summary}\n\n${guide.breaks}\n\n**Repair**\n\n${guide.repair}\n\n</details>\n`];
  });
}

/**
 * Formats text from the cluster as a code span, in which markup, mentions and links have no effect. The fence has more
 * backticks than any sequence in the text.
 */
export function codeSpan(text: string): string {
  const line = oneLine(text).trim() || '(empty)';
  const longest = Math.max(0, ...(line.match(/`+/g) ?? []).map(({ length }) => length));
  const fence = '`'.repeat(longest + 1);
  const space = line.startsWith('`') || line.endsWith('`') ? ' ' : '';
  return `${fence}${space}${line}${space}${fence}`;
}

/**
 * Writes text from the cluster as plain text, in which markup, mentions and links have no effect. The invisible
 * character U+2060 separates `@` from a name, `#` from a number and `:` from `//`.
 */
export const escapeMarkdown = (text: string): string =>
  (oneLine(text).trim() || '(empty)')
    .replace(/[\\`*_{}[\]<>#~&$@]/g, '\\$&')
    .replace(/(?<=[@#!$~%&])(?=\w)|(?<=https?)(?=:)|(?<=www)(?=\.)/gi, '\u2060');
