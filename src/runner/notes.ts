import { baselineNotes } from '../baseline/baseline-notes.ts';
import { PodLogSample, ProbePlaces } from '../documents/index.ts';
import type { CheckResult } from '../results/result.ts';
import { plural } from '../text/plural.ts';
import type { Evidence } from './collect.ts';
import { notWaitedFor } from './report.ts';
import type { RunOptions } from './run-options.ts';

/** Says how the run of the baseline differs from this run: `That was another cluster`. Empty without a baseline. */
export function notesOnBaseline(
  { baseline, source, namespaces }: RunOptions,
  results: readonly CheckResult[],
  clusterUid: string | undefined,
): readonly string[] {
  const checks = results.map(({ check }) => check);
  return baseline ? baselineNotes(baseline, { cluster: source.cluster, clusterUid, checks, namespaces }) : [];
}

/** Says how many unsettled findings a run has left behind before its time was over. */
export function noteOnYoungProblems(results: readonly CheckResult[]): readonly string[] {
  const { length: count } = results.flatMap(({ findings }) => findings).filter(({ state }) => state === 'unsettled');
  const were = count === 1 ? 'was' : 'were';
  return count === 0 ? [] : [`${plural(count, 'young problem')} ${were} ${notWaitedFor}`];
}

/** Says what is outside of a sample: logs that were not searched, and Nodes from which the network was not tested. */
export function notesOnSamples({ documents }: Evidence): readonly string[] {
  const { wanted, read } = documents.sampleSize(PodLogSample);
  const places = documents.find({ document: ProbePlaces, key: {} })?.value as ProbePlaces | undefined;
  const tested = places?.places.map(({ node }) => node) ?? [];
  return [
    ...(read < wanted
      ? [`Of ${plural(wanted, 'container')} that seemed healthy, the logs of ${read} were searched for errors.`]
      : []),
    ...(places && tested.length < places.nodes
      ? [`The network was tested from ${tested.length} of ${plural(places.nodes, 'Node')}: ${tested.join(', ')}.`]
      : []),
  ];
}
