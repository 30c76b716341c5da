import { baselineNotes } from '../baseline/baseline-notes.ts';
import { PodLogSample, ProbePlaces } from '../documents/index.ts';
import type { Table } from '../evidence/table.ts';
import { CustomResourceDefinition } from '../resources/index.ts';
import type { CheckResult } from '../results/result.ts';
import type { Sheet } from '../sdk/custom-resources/sheet.ts';
import { isSheetOf } from '../sdk/custom-resources/sheets.ts';
import { nearestHint } from '../text/nearest.ts';
import { plural } from '../text/plural.ts';
import type { Evidence } from './collect.ts';
import { groupAndKindIn } from './custom-kinds.ts';
import type { Plan } from './plan.ts';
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

/** Names the sheets of a team that match no installed kind. A misspelt kind would otherwise go unnoticed. */
export function notesOnSheets({ families, sheets }: Plan, tables: readonly Table[]): readonly string[] {
  const definitions = tables.find(({ resource }) => resource.id === CustomResourceDefinition.id);
  if (families.length === 0 || definitions?.gap) return [];
  const installed = tables.filter(({ resource }) => resource.custom).map(({ resource }) => groupAndKindIn(resource));
  const nameOf = ({ kind, group }: Sheet): string => (kind === undefined ? group : `${kind}.${group}`);
  return sheets
    .filter(sheet => !sheet.ignore && !installed.some(kind => isSheetOf(sheet, kind)))
    .map(
      sheet =>
        `No installed kind matches the sheet for ${nameOf(sheet)}${nearestHint(nameOf(sheet), installed.map(nameOf)) || '.'}`,
    );
}
