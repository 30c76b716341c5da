import { blockReasonOfFinding } from '../results/gate.ts';
import { severities } from '../results/severity.ts';
import { plural } from '../text/plural.ts';
import { blocksWithoutFinding, type Case, casesOf, groupByText } from './cases.ts';
import type { Reporter } from './reporter.ts';
import { oneLine } from './untrusted.ts';
import { type WholeRun, wholeRuns } from './whole-run.ts';
import { findingText } from './wording.ts';

/**
 * GitHub shows at most ten annotations of each level for one step.
 * https://docs.github.com/actions/reference/workflow-commands-for-github-actions
 */
const maxPerLevel = 10;

interface Annotation {
  readonly level: 'error' | 'warning';
  /** 0 for the worst severity. Annotations with a low rank come first. */
  readonly rank: number;
  readonly title: string;
  readonly text: string;
}

/** Annotations of a GitHub Actions job. A finding that blocks is an error, any other finding is a warning. */
export const github: Reporter = async function* (events) {
  const all = (await wholeRuns(events)).flatMap(annotationsOf).toSorted((a, b) => a.rank - b.rank);
  for (const level of ['error', 'warning'] as const) {
    const annotations = all.filter(annotation => annotation.level === level);
    // If some annotations are left out, the last annotation says how many.
    const shown = annotations.length > maxPerLevel ? annotations.slice(0, maxPerLevel - 1) : annotations;
    for (const { title, text } of shown) yield command(level, title, text);
    const more = annotations.length - shown.length;
    if (more > 0)
      yield command(level, 'kubefault', `and ${plural(more, 'more annotation')} like these: see the report`);
  }
};

/** The findings of a run, then the checks that could not tell. Waived findings are left out. */
function annotationsOf(run: WholeRun): readonly Annotation[] {
  const { start, checks } = run;
  const findings = checks.flatMap(({ result: { check, findings } }) =>
    findings
      .filter(({ waiver }) => !waiver)
      .map(
        (finding): Annotation => ({
          level: blockReasonOfFinding(finding, start.failOn, start.failOnNew) ? 'error' : 'warning',
          rank: severities.indexOf(finding.severity),
          title: `${check.id} in ${start.cluster}`,
          text: findingText(finding),
        }),
      ),
  );
  const undecided = groupByText(casesOf(run).filter(blocksWithoutFinding));
  return [...findings, ...undecided.map(cases => annotationOfUndecided(cases, start.cluster))];
}

/** One annotation for all checks that could not tell for the same reason. */
function annotationOfUndecided(cases: readonly Case[], cluster: string): Annotation {
  const ids = cases.map(({ id }) => id);
  const isSingle = ids.length === 1;
  return {
    level: 'error',
    // A gap can hide the worst finding of the check.
    rank: Math.min(...cases.map(({ result }) => (result ? severities.indexOf(result.check.severity) : 0))),
    title: `${isSingle ? ids[0] : `${ids.length} checks`} in ${cluster} could not be decided`,
    text: `${cases[0]?.lines[0] ?? ''}${isSingle ? '' : ` (${ids.join(', ')})`}`,
  };
}

/** Writes a workflow command, which GitHub turns into an annotation: `::error title=...::...`. */
const command = (level: string, title: string, text: string): string =>
  `::${level} title=${escapeProperty(oneLine(title))}::${escape(oneLine(text))}\n`;

const escape = (text: string): string => text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');

const escapeProperty = (text: string): string => escape(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
