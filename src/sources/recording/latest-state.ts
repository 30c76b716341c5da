import { failure } from '../../errors.ts';
import type { RawObject } from '../raw-object.ts';
import {
  ambiguous,
  compare,
  existedBefore,
  filesOf,
  keyOf,
  type ListComparison,
  mayBeFiltered,
} from './compare-answers.ts';
import { isFromCluster, manifestsAmong } from './manifests.ts';
import { resourceVersionOf, versionNumberOf } from './object-times.ts';
import { outdatedFiles } from './outdated-files.ts';
import { isWhole, type ListAnswer, overlapsIn } from './overlaps.ts';
import { noteOnFiles, type RecordedList } from './recorded-lists.ts';

export interface LatestState {
  readonly lists: readonly RecordedList[];
  /** Is this file from an earlier time than the lists? Also answers for files without lists, such as `readyz.txt`. */
  readonly isOutdated: (file: string) => boolean;
  /** Sentences for the report about what was left out. */
  readonly notes: readonly string[];
}

/**
 * Keeps only the latest state of the cluster. People keep manifests and the output of several days in one folder.
 * Merged, these files would show objects that no longer exist, or that never existed.
 *
 * @param path the recording, for errors
 * @throws KubefaultError if the files are of two clusters, or if they differ and do not show which state is the latest
 */
export function latestState(path: string, all: readonly RecordedList[]): LatestState {
  const manifests = manifestsAmong(all);
  const recorded = all.filter(list => !manifests.has(list));
  refuseTwoClusters(path, recorded);
  const overlaps = overlapsIn(recorded);
  const comparisons = overlaps.filter(([, second]) => isWhole(second)).map(compare);
  const isOutdated = outdatedFiles(path, recorded, comparisons);
  const areCurrent = (answers: readonly ListAnswer[]): boolean => !answers.some(({ list }) => isOutdated(list.file));
  const singles = overlaps.filter(overlap => !isWhole(overlap[1]) && areCurrent(overlap));
  const gone = new Set([
    ...comparisons.filter(({ answers }) => areCurrent(answers)).flatMap(comparison => deletedIn(path, comparison)),
    ...singles.flatMap(([whole, single]) => deletedSingles(path, whole, single)),
  ]);
  const repeated = new Set(singles.flatMap(([whole, single]) => repeatedIn(whole, single)));

  const current = recorded.filter(({ file }) => !isOutdated(file));
  return {
    lists: current.map(list => without(list, object => gone.has(object) || repeated.has(object))),
    isOutdated,
    notes: [
      ...noteOnFiles('Manifests do not show what exists in the cluster, and were skipped:', [...manifests].map(fileOf)),
      ...noteOnFiles('Skipped, because other files are newer:', recorded.map(fileOf).filter(isOutdated)),
      ...noteOnFiles(
        'Objects that a newer list no longer has were skipped in',
        current.filter(({ objects }) => objects.some(object => gone.has(object))).map(fileOf),
      ),
    ],
  };
}

const fileOf = ({ file }: RecordedList): string => file;

/** Removes objects from a list. A list that becomes empty must not count as the empty List of its file name. */
function without(list: RecordedList, isRemoved: (object: RawObject) => boolean): RecordedList {
  if (!list.objects.some(isRemoved)) return list;
  const objects = list.objects.filter(object => !isRemoved(object));
  return { ...list, objects, isComplete: list.isComplete && (objects.length > 0 || list.scope !== undefined) };
}

const nameOf = ({ kind, metadata }: RawObject): string =>
  `${String(kind)} ${[metadata?.namespace, metadata?.name].filter(Boolean).join('/')}`;

const onlyIn = ({ list }: ListAnswer, object: RawObject): string => `${nameOf(object)} is only in ${list.file}`;

/** Controllers can replace these objects by others of the same name while a recording is made. */
const recreatedKinds: ReadonlySet<unknown> = new Set(['Pod', 'Job', 'Event']);

/**
 * Refuses lists of two clusters. The Namespace `default`, for example, has another uid in each cluster.
 *
 * @throws KubefaultError
 */
export function refuseTwoClusters(path: string, lists: readonly RecordedList[]): void {
  const known = new Map<string, { readonly uid: unknown; readonly list: RecordedList }>();
  for (const list of lists)
    for (const object of list.objects) {
      const { kind, apiVersion, metadata } = object;
      if (metadata?.uid === undefined || recreatedKinds.has(kind)) continue;
      const key = `${String(apiVersion)} ${nameOf(object)}`;
      const other = known.get(key);
      if (other && other.uid !== metadata.uid)
        throw failure('ERR_SNAPSHOT', {
          path,
          reason: `${filesOf(other.list, list)} are of two clusters or times, because ${nameOf(object)} has two uids: give one recording at a time`,
        });
      known.set(key, { uid: metadata.uid, list });
    }
}

/**
 * Returns the objects that were deleted between two complete lists.
 *
 * @throws KubefaultError if the lists differ, and do not show why
 */
function deletedIn(
  path: string,
  { answers: [older, newer], isOrdered, unordered }: ListComparison,
): readonly RawObject[] {
  if (unordered) throw ambiguous(path, older.list, newer.list, `${nameOf(unordered)} has another status in each`);
  if (isOrdered && !mayBeFiltered(newer, older.own)) return older.own;
  for (const answer of [older, newer])
    if (answer.own[0]) throw ambiguous(path, older.list, newer.list, onlyIn(answer, answer.own[0]));
  return [];
}

const indexes = new WeakMap<readonly RawObject[], ReadonlyMap<string, RawObject>>();

/** Finds an object in a list. Many single objects are looked up in the same list, so its index is kept. */
function findIn({ objects }: RecordedList, object: RawObject): RawObject | undefined {
  const index = indexes.get(objects) ?? new Map(objects.map(item => [`${String(item.kind)} ${keyOf(item)}`, item]));
  indexes.set(objects, index);
  return index.get(`${String(object.kind)} ${keyOf(object)}`);
}

/**
 * Returns the single objects that were deleted before a complete list was made.
 *
 * @throws KubefaultError if the list lacks an object, and does not show why
 */
function deletedSingles(path: string, whole: ListAnswer, single: ListAnswer): readonly RawObject[] {
  const ofList = versionNumberOf(whole.list.resourceVersion);
  return single.objects.filter(object => {
    const isCreatedLater = ofList >= 0 && resourceVersionOf(object) > ofList;
    if (findIn(whole.list, object) || isCreatedLater) return false;
    if (!isFromCluster(object) || (existedBefore([object], whole) && !mayBeFiltered(whole, [object]))) return true;
    throw ambiguous(path, whole.list, single.list, onlyIn(single, object));
  });
}

/** Returns the single objects that a list has in the same or a newer version. A single object can be cut off. */
const repeatedIn = (whole: ListAnswer, single: ListAnswer): readonly RawObject[] =>
  single.objects.filter(object => {
    const listed = findIn(whole.list, object);
    return listed !== undefined && resourceVersionOf(listed) >= resourceVersionOf(object);
  });
