import { waiverCheck } from '../results/waiver.ts';
import type { Baseline } from './baseline.ts';

export interface ComparedRun {
  readonly cluster: string;
  readonly clusterUid?: string | undefined;
  readonly checks: readonly { readonly id: string; readonly version: number }[];
  /** Absent: the objects of all namespaces are examined. */
  readonly namespaces?: readonly string[] | undefined;
}

/** Says how the run of the baseline differs from this run, one sentence each. An example is another cluster. */
export function baselineNotes(
  baseline: Baseline,
  { cluster, clusterUid, checks, namespaces }: ComparedRun,
): readonly string[] {
  const versionsBefore = new Map(baseline.checks.map(({ id, version }) => [id, version]));
  const idsNow = new Set(checks.map(({ id }) => id));
  // The check of the waivers is left out, because it runs only if there are waivers.
  const added = checks.map(({ id }) => id).filter(id => !versionsBefore.has(id) && id !== waiverCheck);
  const gone = baseline.checks.map(({ id }) => id).filter(id => !idsNow.has(id) && id !== waiverCheck);
  const changed = checks.flatMap(({ id, version }) => {
    const versionBefore = versionsBefore.get(id) ?? version;
    return versionBefore === version ? [] : [`${id} from version ${versionBefore} to ${version}`];
  });
  const namespacesBefore = baseline.namespaces;
  const hasNewNamespaces =
    namespacesBefore !== undefined && !namespaces?.every(namespace => namespacesBefore.includes(namespace));

  const notes = [`Compared with a run on ${baseline.cluster} that ended at ${baseline.ended}.`];
  if (isOtherCluster(baseline, { cluster, clusterUid }))
    notes.push(
      `The baseline is from another cluster, or the cluster was renamed: ${nameOf(baseline)} then, ${nameOf({ cluster, clusterUid })} now.`,
    );
  if (hasNewNamespaces)
    notes.push(`The baseline covers ${namespacesBefore.join(', ')} only: findings elsewhere count as new.`);
  if (added.length > 0)
    notes.push(`Checks that are not in the baseline, so all their findings count as new: ${listOf(added)}.`);
  if (gone.length > 0) notes.push(`Checks that are in the baseline and did not run now: ${listOf(gone)}.`);
  if (changed.length > 0)
    notes.push(`Checks that changed since the baseline, which may explain new findings: ${listOf(changed)}.`);
  return notes;
}

type ClusterName = Pick<ComparedRun, 'cluster' | 'clusterUid'>;

/** Compares the uids of the clusters. If a uid is unknown, compares the names. */
const isOtherCluster = (a: ClusterName, b: ClusterName): boolean =>
  a.clusterUid !== undefined && b.clusterUid !== undefined ? a.clusterUid !== b.clusterUid : a.cluster !== b.cluster;

const nameOf = ({ cluster, clusterUid }: ClusterName): string =>
  clusterUid === undefined ? cluster : `${cluster} (${clusterUid})`;

/** Joins names: `a, b`. More than six names become `a, b, c, d, e and 4 more`. */
const listOf = (list: readonly string[]): string =>
  list.length > 6 ? `${list.slice(0, 5).join(', ')} and ${list.length - 5} more` : list.join(', ');
