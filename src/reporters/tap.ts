import { stringify } from 'yaml';
import { groupBy } from '../group-by.ts';
import { plural } from '../text/plural.ts';
import { type Case, casesOf } from './cases.ts';
import { causeTrees, countsOf } from './cause-trees.ts';
import type { Reporter } from './reporter.ts';
import { oneLine } from './untrusted.ts';
import { type WholeRun, wholeRuns } from './whole-run.ts';
import { gateText } from './wording.ts';

/** TAP 14 with a subtest for each layer of each cluster. https://testanything.org/tap-version-14-specification.html */
export const tap: Reporter = async function* (events) {
  const runs = await wholeRuns(events);
  const suites = runs.flatMap(run =>
    [...groupBy(casesOf(run), ({ layer }) => layer)].map(([layer, cases]) => ({
      name: `${run.start.cluster} / ${layer}`,
      cases,
    })),
  );
  yield 'TAP version 14\n';
  for (const run of runs) yield comment(run);
  yield `1..${suites.length}\n`;
  for (const [i, { name, cases }] of suites.entries()) {
    yield `# Subtest: ${escape(name)}\n`;
    yield `    1..${cases.length}\n`;
    for (const [j, testCase] of cases.entries())
      yield indent(`${testPoint(testCase, j + 1)}${diagnostics(testCase)}`, '    ');
    const failed = cases.filter(blocks).length;
    yield `${failed > 0 ? 'not ok' : 'ok'} ${i + 1} - ${escape(name)}\n`;
    if (failed > 0) yield `# ${plural(failed, 'check')} of ${cases.length} block\n`;
  }
};

/** TAP 13 for old readers such as `prove`. The format has no subtests, and the details of a case are comments. */
export const tap13: Reporter = async function* (events) {
  const runs = await wholeRuns(events);
  const cases = runs.flatMap(run =>
    casesOf(run).map(testCase =>
      runs.length > 1 ? { ...testCase, id: `${run.start.cluster} ${testCase.id}` } : testCase,
    ),
  );
  yield 'TAP version 13\n';
  for (const run of runs) yield comment(run);
  yield `1..${cases.length}\n`;
  for (const [i, testCase] of cases.entries()) {
    yield testPoint(testCase, i + 1);
    for (const line of testCase.lines) yield `# ${line}\n`;
  }
};

/** Whether the run blocks, the name of the cluster, and the number of findings. */
const comment = (run: WholeRun): string =>
  `# ${oneLine(`${gateText(run)}: ${run.start.target}`)}\n# ${countsOf(causeTrees(run))}\n`;

const blocks = ({ status }: Case): boolean => status === 'fails' || status === 'blind';

/** The line of a case: `not ok 3 - service/no-endpoints Every Service has an endpoint`. */
function testPoint({ id, title, status, reason }: Case, number: number): string {
  const isOk = status === 'passes' || status === 'skipped';
  const name = escape(`${id} ${title}`.trim());
  let directive = '';
  if (status === 'skipped') directive = ` # SKIP ${escape(reason)}`;
  // Readers do not count a failure that is marked as TODO.
  if (status === 'noted') directive = ' # TODO does not block';
  return `${isOk ? 'ok' : 'not ok'} ${number} - ${name}${directive}\n`;
}

/** The details of a case as a YAML block. */
function diagnostics({ status, reason, lines, took, result }: Case): string {
  if (lines.length === 0) return '';
  const details = {
    message: lines[0] ?? '',
    ...(status === 'blind' && { error: reason }),
    ...(result && {
      severity: result.check.severity,
      checkVersion: result.check.version,
      reference: result.check.reference,
    }),
    found: lines,
    duration_ms: Math.round(took),
  };
  return indent(`---\n${stringify(details, { lineWidth: 0 })}...\n`, '  ');
}

const indent = (text: string, by: string): string => text.replace(/^(?=.)/gm, by);

/** Puts a backslash before `#`, which would start a directive such as `# SKIP`. */
const escape = (text: string): string => oneLine(text).replace(/[\\#]/g, '\\$&');
