import picocolors from 'picocolors';
import { groupBy } from '../group-by.ts';
import type { Gap } from '../results/gap.ts';
import { blockReason, blockReasonOfFinding } from '../results/gate.ts';
import type { CheckResult, Finding } from '../results/result.ts';
import { severities } from '../results/severity.ts';
import { isIncomplete, withoutExemptGaps } from '../results/verdict.ts';
import { formatDuration } from '../text/duration.ts';
import { plural } from '../text/plural.ts';
import {
  type Branch,
  type CauseGroup,
  type CauseTree,
  causeTrees,
  countsOf,
  groupAlike,
  possiblyVia,
} from './cause-trees.ts';
import { maxLinesOfSummary, summaryOfGaps } from './gap-summary.ts';
import { remedyLines } from './remedy-lines.ts';
import type { Reporter } from './reporter.ts';
import { oneLine } from './untrusted.ts';
import { linesOfSteps, titleOfSteps } from './upgrade-steps.ts';
import { type WholeRun, wholeRuns } from './whole-run.ts';
import {
  explainsText,
  gateText,
  joinGaps,
  nameOf,
  pinnedText,
  tally,
  textsOf,
  undecidedText,
  unsettledText,
  waiverText,
} from './wording.ts';
import { wrapped } from './wrapped.ts';

type Colors = ReturnType<typeof picocolors.createColors>;

/** What the lines of a report depend on, beside the finding. */
interface Style {
  readonly run: WholeRun;
  readonly colors: Colors;
  /** The most objects and checks that one line names. */
  readonly maxNamed: number;
}

/** The report for people at a terminal. */
export const console: Reporter = async function* (events, { color, width = Number.POSITIVE_INFINITY, verbose }) {
  const runs = await wholeRuns(events);
  const colors = picocolors.createColors(color);
  const maxNamed = verbose ? Number.POSITIVE_INFINITY : 3;
  for (const run of runs) {
    const style: Style = { run, colors, maxNamed };
    const trees = causeTrees(run);
    const groups = verbose ? trees.map(tree => ({ first: tree, others: [] })) : groupAlike(trees);
    const steps = linesOfSteps(run).map(line => `  ${oneLine(line)}`);
    const sections = [
      linesOfVerdict(run, colors),
      trees.length > 0 ? [colors.bold(countsOf(trees)), ...groups.flatMap(group => linesOfGroup(group, style))] : [],
      steps.length > 0 ? [colors.bold(titleOfSteps), ...steps] : [],
      linesOfGaps(style),
      linesOfNotSelected(run, verbose === true),
      linesOfTotal(trees, style),
    ];
    for (const lines of sections)
      if (lines.length > 0) yield `${lines.map(line => wrapped(line, width)).join('\n')}\n\n`;
  }
  // The overview comes last, because a terminal shows the end of the output.
  if (runs.length > 1) yield `${linesOfClusters(runs, colors).join('\n')}\n`;
};

/** The same report with all findings listed, as with `--verbose`. */
export const wide: Reporter = (events, options) => console(events, { ...options, verbose: true });

/** The overview of several clusters. */
const linesOfClusters = (runs: readonly WholeRun[], colors: Colors): string[] => [
  colors.bold(plural(runs.length, 'cluster')),
  ...runs.map(run => `  ${coloredGate(run, colors)}  ${oneLine(run.start.cluster)}`),
];

/** Whether the run blocks, in green or red. */
function coloredGate(run: WholeRun, colors: Colors): string {
  const text = colors.bold(gateText(run));
  return run.end.exit === 0 ? colors.green(text) : colors.red(text);
}

/** Whether the run blocks, and why. */
function linesOfVerdict(run: WholeRun, colors: Colors): string[] {
  const { start, end } = run;
  const name = start.target.includes(start.cluster) ? start.target : `${start.cluster}: ${start.target}`;
  return [
    `${coloredGate(run, colors)}  ${oneLine(name)}`,
    ...end.reasons.map(reason => `  ${oneLine(reason)}`),
    ...start.notes.map(note => colors.dim(`  ${oneLine(note)}`)),
  ];
}

/** Spaces below a finding, up to the column in which its text begins. */
const margin = ' '.repeat(13);

/** The first of some equal causes in full, then the names of the others. */
function linesOfGroup({ first, others }: CauseGroup, style: Style): string[] {
  const lines = linesOfTree(first, style);
  if (others.length === 0) return lines;
  const { colors, maxNamed } = style;
  const names = others.slice(0, maxNamed).map(({ root }) => nameOf(root.finding.on));
  const notNamed = others.length - names.length;
  const explained = others.reduce((sum, tree) => sum + tree.explained, 0);
  const about = textsOf([explained > 0 && `explain ${plural(explained, 'finding')}`, '-v shows all']).join(' · ');
  const title = colors.bold(`and ${others.length} causes like this`);
  const list = oneLine(`${names.join(', ')}${notNamed > 0 ? `, ${notNamed} more` : ''}`);
  return [...lines, `${margin}${title}: ${list} ${colors.dim(`(${about})`)}`];
}

/** A cause with its details, its evidence and its repair, then the findings that it explains. */
function linesOfTree(tree: CauseTree, style: Style): string[] {
  const { root, branches, worst } = tree;
  const { run, colors } = style;
  const { result, finding } = root;
  const name = colors.bold(oneLine(nameOf(finding.on)));
  const text = `${oneLine(finding.text)}${oneLine(instancesText(finding))}`;
  const facts = textsOf([
    `${result.check.id}@${result.check.version}`,
    finding.since ? `since ${finding.since}${ageText(finding.since, run.end.asOf)}` : undefined,
    worst.severity !== finding.severity && `${finding.severity} by itself`,
    ...marksOf(finding),
    ...explainsText(tree),
  ]);
  return [
    `  ${signOf([worst], style)} ${worst.severity.padEnd(8)} ${name}: ${text}`,
    colors.dim(`${margin}${oneLine(facts.join(' · '))}`),
    ...finding.evidence.map(line => colors.dim(`${margin}| ${oneLine(line)}`)),
    ...remedyLines(finding, run.end.asOf).map(
      ({ label, text }) => `${margin}${label ? colors.cyan(`${label}: ${oneLine(text)}`) : oneLine(text)}`,
    ),
    ...linesOfBranches(branches, margin, style),
  ];
}

/** The objects behind a finding on a controller: ` (12 objects: web-1, web-2, ...)`. Empty for a single object. */
function instancesText({ count, instances }: Finding): string {
  if (count <= 1) return '';
  const names = instances.map(({ name }) => name).join(', ');
  return ` (${count} objects: ${names}${count > instances.length ? ', ...' : ''})`;
}

/** Draws branches as a tree. `indentation` stands before each line. */
function linesOfBranches(branches: readonly Branch[], indentation: string, style: Style): string[] {
  return branches.flatMap((branch, i) => {
    const isLast = i === branches.length - 1;
    return [
      `${indentation}${isLast ? '└ ' : '├ '}${lineOfBranch(branch, style)}`,
      ...linesOfBranches(branch.branches, `${indentation}${isLast ? '  ' : '│ '}`, style),
    ];
  });
}

/** One line for all findings of a branch. A single finding has its text, several findings have their number. */
function lineOfBranch(branch: Branch, style: Style): string {
  const { run, colors, maxNamed } = style;
  const { findings } = branch;
  const [{ result, finding }] = findings;
  const isSingle = findings.length === 1;
  const names = findings.slice(0, maxNamed).map(({ finding }) => nameOf(finding.on));
  const more = findings.length > maxNamed ? `, ${findings.length - maxNamed} more` : '';
  const text = isSingle
    ? `${colors.bold(oneLine(nameOf(finding.on)))}: ${oneLine(finding.text)}`
    : `${findings.length} findings: ${oneLine(names.join(', '))}${more}`;
  const facts = [result.check.id, ...(isSingle ? marksOf(finding) : []), ...possiblyVia(branch, run)];
  const sign = signOf(
    findings.map(one => one.finding),
    style,
  );
  return `${sign} ${text} ${colors.dim(oneLine(`(${facts.join(' · ')})`))}`;
}

/** Labels that qualify a finding: unsettled, suspected, new or known, waived. */
const marksOf = (finding: Finding): string[] => {
  const { state, confidence, novelty, waiver, exempt } = finding;
  return textsOf([
    state === 'unsettled' && unsettledText(finding),
    confidence === 'suspected' && 'suspected',
    novelty,
    exempt && pinnedText,
    waiver && waiverText(waiver),
  ]);
};

/** How long a problem has lasted: ` (2h30m)`. `asOf` is the time of the cluster. Empty if a time is not known. */
function ageText(since: string, asOf: string | undefined): string {
  const milliseconds = Date.parse(asOf ?? '') - Date.parse(since);
  return milliseconds >= 0 ? ` (${formatDuration(milliseconds)})` : '';
}

/** Returns `✗` if one of the findings blocks, `?` if an unsettled finding blocks, and `·` if nothing blocks. */
function signOf(findings: readonly Finding[], { run: { start }, colors }: Style): string {
  const reasons = findings.map(finding => blockReasonOfFinding(finding, start.failOn, start.failOnNew));
  if (reasons.includes('finding')) return colors.red('✗');
  return reasons.includes('could-not-tell') ? colors.yellow('?') : colors.dim('·');
}

/** What the run could not see: first the gaps, then the checks that could not decide everything. */
function linesOfGaps({ run, colors, maxNamed }: Style): string[] {
  const { checks, start } = run;
  const isVerbose = maxNamed === Number.POSITIVE_INFINITY;
  // A note at the top names the gaps that are exempt.
  const reads = isVerbose ? run.reads : run.reads.map(withoutExemptGaps);
  const unseen = reads.flatMap(({ gaps }) => gaps);
  const incomplete = checks.map(({ result }) => (isVerbose ? result : withoutExemptGaps(result))).filter(isIncomplete);
  if (unseen.length === 0 && incomplete.length === 0) return [];
  const blocks = (result: CheckResult): boolean =>
    blockReason(result, start.failOn, start.failOnNew) === 'could-not-tell';
  const blocking = incomplete.filter(blocks);
  const others = incomplete.filter(result => !blocks(result));
  const heading = colors.bold('What could not be seen');
  if (isUnreachable(unseen) && !isVerbose) return [heading, ...linesWithoutCluster(incomplete, unseen)];
  const lines = [
    heading,
    ...joinGaps(unseen).flatMap(({ detail, others, remedy }) =>
      textsOf([`  ${oneLine(detail)}${others}`, remedy ? `      ${oneLine(remedy)}` : undefined]),
    ),
    ...linesOfIncomplete(blocking, unseen, colors.yellow('?'), maxNamed),
    ...linesOfIncomplete(others, unseen, colors.dim('·'), maxNamed),
  ];
  const summary =
    isVerbose || lines.length <= maxLinesOfSummary ? [] : summaryOfGaps({ ...run, reads }, blocking, others);
  return summary.length > 0 ? [heading, ...summary.map(line => `  ${oneLine(line)}`)] : lines;
}

/** Do all gaps have the same reason, as for a cluster that cannot be reached? */
const isUnreachable = (unseen: readonly Gap[]): boolean =>
  unseen.length > 1 &&
  unseen.every(
    ({ detail, reason }) => detail === unseen[0]?.detail && ['unreachable', 'unauthenticated'].includes(reason),
  );

/** Without the cluster, the ids of its checks tell nothing. Only checks that have more to say are named. */
function linesWithoutCluster(incomplete: readonly CheckResult[], [gap]: readonly Gap[]): string[] {
  return textsOf([
    gap && `  ${oneLine(gap.detail)}`,
    gap?.remedy && `      ${oneLine(gap.remedy)}`,
    `  ${plural(incomplete.length, 'check')} could not read the cluster. -v lists them`,
    ...incomplete.flatMap(({ check, undecided, error }) =>
      textsOf([error?.message, ...undecided.map(undecidedText)]).map(text => `  ${check.id}: ${oneLine(text)}`),
    ),
  ]);
}

/** Checks that could not decide everything. Many checks with the same verdict and reasons share a line. */
function linesOfIncomplete(
  results: readonly CheckResult[],
  unseen: readonly Gap[],
  sign: string,
  maxNamed: number,
): string[] {
  const groups = groupBy(
    results,
    result => `${result.verdict}: ${oneLine(reasonsOfIncomplete(result, unseen).join('; '))}`,
  );
  return [...groups].flatMap(([verdict, group]) => {
    const ids = group.map(({ check }) => check.id);
    return ids.length > maxNamed
      ? [`  ${sign} each of ${ids.length} checks is ${verdict}`, `      ${ids.join(', ')}`]
      : ids.map(id => `  ${sign} ${id} is ${verdict}`);
  });
}

/** Why a check could not decide everything. `unseen` are the gaps that the report already lists. */
function reasonsOfIncomplete(result: CheckResult, unseen: readonly Gap[]): string[] {
  const { gaps, undecided, error, waiver, novelty } = result;
  const needs = gaps.map(({ of, detail }) => {
    const isListed = unseen.some(gap => gap.of === of);
    if (!isListed) return detail;
    return isUnreachable(unseen) ? 'needs the cluster' : `needs ${of}`;
  });
  return textsOf([
    error?.message,
    ...new Set(needs),
    ...undecided.map(undecidedText),
    novelty,
    waiver && waiverText(waiver),
  ]);
}

/** More checks than this are counted, not named. */
const maxNotSelected = 6;

/** The checks that did not run, in one line. A verbose report has a line for each reason. */
function linesOfNotSelected({ start: { notSelected } }: WholeRun, isVerbose: boolean): string[] {
  const groups = groupBy(notSelected, ({ reason }) => reason);
  if (groups.size > 1 && !isVerbose) {
    const denied = notSelected.filter(({ reason }) => reason.includes('--allow')).length;
    return [
      `Not run: ${notSelected.length} checks${denied > 0 ? `, ${denied} for lack of --allow` : ''}. -v lists the reasons`,
    ];
  }
  return [...groups].map(([reason, checks]) => {
    const names =
      checks.length > maxNotSelected ? `${checks.length} checks` : checks.map(({ check }) => check).join(', ');
    return `Not run: ${names}: ${reason}`;
  });
}

/** The end of the report. A terminal shows the end first, so the verdict stands here again if there was a problem. */
function linesOfTotal(trees: readonly CauseTree[], { run, colors }: Style): string[] {
  const { start, end } = run;
  if (trees.length === 0 && end.exit === 0) return [tally(run)];
  const blocking = trees.filter(({ worst }) => blockReasonOfFinding(worst, start.failOn, start.failOnNew));
  const counts = severities.flatMap(severity => {
    const count = blocking.filter(({ worst }) => worst.severity === severity).length;
    return count > 0 ? `${count} ${severity}` : [];
  });
  const part = blocking.length < trees.length ? `${blocking.length} of ` : '';
  const causes = blocking.length > 0 ? `: ${part}${plural(trees.length, 'cause')} (${counts.join(', ')})` : '';
  // The most urgent cause comes first.
  const [mostUrgent] = blocking;
  return textsOf([
    tally(run),
    mostUrgent && `More about a cause and its repair: kubefault explain ${mostUrgent.root.result.check.id}`,
    `${coloredGate(run, colors)}${causes}, exit code ${end.exit}`,
  ]);
}
