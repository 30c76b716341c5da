import { posix } from 'node:path';
import { failure } from '../../errors.ts';
import { Namespace, Node } from '../../resources/index.ts';
import { isOf } from '../raw-object.ts';
import { describeGap } from './coverage.ts';
import { latestState } from './latest-state.ts';
import { ContainerLogFile } from './logs.ts';
import { initialNamespaces } from './namespaces-in-paths.ts';
import { isListOf, joined, type RecordedList, RecordedLists, showsOnly } from './recorded-lists.ts';
import type { RecordingFiles } from './recording-files.ts';
import type { Recording } from './recording-source.ts';

/**
 * Matches `namespaces/shop/core/pods.yaml` and `cluster-scoped-resources/core/nodes/worker-1.yaml`. `oc` writes these
 * folders once for each image that gathers data, each time into another folder.
 */
const dataFile = /^(.*?)(?:namespaces\/([^/]+)\/[^/]+\/[^/]+|cluster-scoped-resources\/[^/]+\/.+)\.yaml$/;

/** `namespaces/shop/pods/web-1/web/web/logs/current.log` */
const logFile = /(?:^|\/)namespaces\/([^/]+)\/pods\/([^/]+)\/([^/]+)\/[^/]+\/logs\/(current|previous)\.log$/;

/**
 * Reads what `oc adm must-gather` and `oc adm inspect` write. Returns undefined for other recordings.
 *
 * @throws KubefaultError if the archive cannot be read, or if it has the output of several runs
 */
export async function readMustGather(files: RecordingFiles): Promise<Recording | undefined> {
  const dataFiles = dataFilesIn(files.names);
  if (![...dataFiles.keys()].some(name => name.includes('cluster-scoped-resources/'))) return undefined;
  const roots = [...new Set([...dataFiles.values()].map(({ root }) => root))];
  const isOfMustGather = (root: string): boolean => files.names.includes(`${root}version`);
  refuseSeveralRuns(files.path, roots.filter(isOfMustGather));
  const recorded = new RecordedLists(files, () => true);
  const logs: { readonly file: string; readonly key: string; readonly log: ContainerLogFile }[] = [];
  const modified = await files.read(name => {
    const [, namespace, pod, container, run] = logFile.exec(name) ?? [];
    if (run === undefined) return dataFiles.has(name) ? recorded.sink(name) : undefined;
    const log = new ContainerLogFile();
    logs.push({ file: name, key: `${namespace}/${pod}/${container} ${run}`, log });
    return log.sink();
  });
  const namespaceOf = ({ file }: RecordedList): string | undefined => dataFiles.get(file)?.namespace;
  const { lists, isOutdated, notes } = latestState(files.path, recorded.all);
  const currentLogs = new Map(logs.filter(({ file }) => !isOutdated(file)).map(({ key, log }) => [key, log]));
  const gathered = new Set(lists.flatMap(list => namespaceOf(list) ?? []));
  const objects = lists.flatMap(list => list.objects);
  /** Nodes and Namespaces have a file each. If such a file has no object, their list is incomplete. */
  const areAllRead = (plural: string): boolean =>
    !recorded.filesNotRead.some(file => file.includes(`cluster-scoped-resources/core/${plural}/`));
  const namespaces = objects.filter(object => isOf(Namespace, object)).map(({ metadata }) => String(metadata?.name));
  // If `oc` was asked for some namespaces, only their Namespace objects are there.
  const hasAllNamespaces =
    areAllRead('namespaces') &&
    initialNamespaces.every(name => namespaces.includes(name)) &&
    namespaces.every(name => gathered.has(name));
  // `oc adm inspect node/worker-1` writes a single Node in the same way. Only must-gather writes a `version` file.
  const isMustGather = roots.every(isOfMustGather);
  const hasAllNodes = isMustGather && areAllRead('nodes') && objects.some(object => isOf(Node, object));
  return {
    title: isMustGather ? 'must-gather' : 'oc adm inspect',
    objects,
    coverageOf: resource => {
      const listsOfResource = lists.filter(list => isListOf(resource, list));
      const complete = new Set(
        listsOfResource.flatMap(list => {
          const namespace = namespaceOf(list);
          return namespace !== undefined && showsOnly(namespace, list) ? namespace : [];
        }),
      );
      const isComplete = resource.namespaced
        ? hasAllNamespaces && namespaces.every(name => complete.has(name))
        : listsOfResource.length > 0 || (resource.id === Node.id && hasAllNodes);
      return { isComplete, namespaces: complete, gap: describeGap(resource, complete) };
    },
    version: recorded.versionIn(),
    logOf: ({ namespace, pod, container, previous }) =>
      currentLogs.get(`${namespace}/${pod}/${container} ${previous ? 'previous' : 'current'}`)?.log,
    hasHiddenValues: recorded.hasHiddenValues,
    notes: [
      `Gathered in ${joined([...gathered].toSorted())}${hasAllNamespaces ? '' : '; other namespaces were not recorded'}.`,
      ...notes,
      ...recorded.notes,
    ],
    modified,
  };
}

/**
 * Refuses the output of several runs of must-gather. Each run has a folder, with a folder for each image in it.
 *
 * @throws KubefaultError
 */
function refuseSeveralRuns(path: string, roots: readonly string[]): void {
  const runs = [...new Set(roots.map(root => `${posix.dirname(root)}/`))].toSorted();
  if (runs.length > 1)
    throw failure('ERR_SNAPSHOT', {
      path,
      reason: `the recording contains more than one must-gather, in ${joined(runs)}: give the path of one`,
    });
}

/** The location of a file with objects. */
interface DataFile {
  /** The folder above `namespaces` or `cluster-scoped-resources`. */
  readonly root: string;
  /** Undefined for objects without a namespace. */
  readonly namespace: string | undefined;
}

/** Finds the files that contain objects. Returns the location of each file by its name. */
function dataFilesIn(names: readonly string[]): ReadonlyMap<string, DataFile> {
  const found = new Map<string, DataFile>();
  for (const name of names) {
    const [, root, namespace] = dataFile.exec(name) ?? [];
    if (root !== undefined) found.set(name, { root, namespace });
  }
  return found;
}
