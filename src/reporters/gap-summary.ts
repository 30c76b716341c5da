import type { CheckResult } from '../results/result.ts';
import { plural } from '../text/plural.ts';
import type { WholeRun } from './whole-run.ts';
import { joinGaps, textsOf } from './wording.ts';

/** The most lines of a summary, with its heading. */
export const maxLinesOfSummary = 10;

const plainNames: Readonly<Record<string, string>> = {
  Cluster: 'the version',
  certificate: 'the certificate of the API server',
};

const some = (names: readonly string[], most = 5): string =>
  [...names.slice(0, most), ...(names.length > most ? [`${names.length - most} more`] : [])].join(', ');

/**
 * Sums up the gaps of a recording that lacks many lists, such as a cluster-info dump. One command records all of them.
 * Returns no lines if every list was recorded.
 *
 * @param blocking the checks that could not decide everything, and block the run for that
 * @param others the other checks that could not decide everything
 */
export function summaryOfGaps(
  { reads }: WholeRun,
  blocking: readonly CheckResult[],
  others: readonly CheckResult[],
): readonly string[] {
  const lacking = reads.filter(({ gaps }) => gaps.some(({ reason, key }) => reason === 'not-recorded' && !key));
  if (lacking.length === 0) return [];
  // The id of a list ends in its kind. A document without a key, such as `certificate`, cannot be recorded in part.
  const partial = lacking.filter(({ resource, count }) => count > 0 && /\/[A-Z]\w*$/.test(resource));
  const absent = lacking
    .filter(read => !partial.includes(read))
    .map(({ resource }) => plainNames[resource] ?? resource);
  // The ids of the core group have the fewest parts and letters. Their kinds are the best known.
  const kindsOf = (ids: readonly string[]): string =>
    some(ids.toSorted((a, b) => a.lastIndexOf('/') - b.lastIndexOf('/')).map(id => id.slice(id.lastIndexOf('/') + 1)));
  const otherGaps = joinGaps(reads.filter(read => !lacking.includes(read)).flatMap(({ gaps }) => gaps));
  const [otherGap] = otherGaps;
  const counted = (results: readonly CheckResult[], text: string): string =>
    `${plural(results.length, 'check')} ${text}: ${some(
      results.map(({ check }) => check.id),
      2,
    )}`;
  const failed = [...blocking, ...others].filter(({ error }) => error);
  return textsOf([
    absent.length > 0 && `not recorded: ${kindsOf(absent)}`,
    partial.length > 0 &&
      `recorded in part: ${kindsOf(partial.map(({ resource }) => resource))} (${partial[0]?.gaps[0]?.detail})`,
    otherGap &&
      `${otherGap.detail}${otherGap.others}${otherGaps.length > 1 ? `; and ${plural(otherGaps.length - 1, 'other gap')}` : ''}`,
    blocking.length > 0 && `? ${counted(blocking, 'that can block could not tell')}`,
    others.length > 0 && `· ${counted(others, 'that cannot block could not tell')}`,
    failed.length > 0 && counted(failed, 'had an error'),
    'record everything: kubefault snapshot create cluster.tar.gz',
    '-v lists each gap and each check',
  ]);
}
