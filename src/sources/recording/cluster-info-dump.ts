import { posix } from 'node:path';
import { coverageOfLists, describeGap, initialNamespaces } from './coverage.ts';
import { PodLogFile } from './logs.ts';
import { isListOf, joined, type RecordedList, RecordedLists, showsOnly } from './recorded-lists.ts';
import { findRoot, isDataFile, notesOnOtherFiles, type RecordingFiles } from './recording-files.ts';
import type { Recording } from './recording-source.ts';

/** The lists that kubectl writes for each namespace, in this order, before the logs of its Pods. */
const listNames = [
  'events',
  'replication-controllers',
  'services',
  'daemonsets',
  'deployments',
  'replicasets',
  'pods',
] as const;

const namespaceName = /^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?$/;

/**
 * The names of the lists in the folder of each namespace, by namespace. For `shop/pods.json`, `shop` has the list
 * `pods`.
 */
type NamespaceFolders = ReadonlyMap<string, ReadonlySet<string>>;

/** Finds the folders of namespaces, such as `shop` for the file `shop/pods.json`. */
function namespaceFoldersIn(files: readonly string[]): NamespaceFolders {
  const folders = new Map<string, Set<string>>();
  for (const file of files) {
    const [folder = '', name = '', ...deeper] = file.split('/');
    const isList = deeper.length === 0 && isDataFile(name);
    if (isList && namespaceName.test(folder))
      folders.set(folder, (folders.get(folder) ?? new Set()).add(posix.parse(name).name));
  }
  return new Map([...folders].filter(([, lists]) => listNames.some(list => lists.has(list))));
}

/**
 * Are these the files of a dump? A dump has `nodes.json`, and a folder for each namespace. Only
 * `kubectl cluster-info dump` writes lists with the name `replication-controllers`.
 */
const isRoot = (names: readonly string[]): boolean =>
  names.some(name => isDataFile(name) && posix.parse(name).name === 'nodes' && !name.includes('/')) &&
  [...namespaceFoldersIn(names).values()].some(lists => lists.has('replication-controllers'));

/**
 * Reads the directory that `kubectl cluster-info dump --output-directory` writes. Returns undefined for other
 * recordings. Users can add output of `kubectl get` to the directory.
 * https://kubernetes.io/docs/reference/kubectl/generated/kubectl_cluster-info/kubectl_cluster-info_dump/
 *
 * @throws KubefaultError if a file cannot be read
 */
export async function readClusterInfoDump(files: RecordingFiles): Promise<Recording | undefined> {
  const root = findRoot(files, 'cluster-info dump', isRoot);
  if (root === undefined) return undefined;
  const filesInRoot = files.names.filter(name => name.startsWith(root)).map(name => name.slice(root.length));
  const folders = namespaceFoldersIn(filesInRoot);
  const lists = new RecordedLists(files);
  const logs = new Map<string, PodLogFile>();
  const modified = await files.read(name => {
    if (!name.startsWith(root)) return undefined;
    const pod = podOfLog(name.slice(root.length), folders);
    if (pod === undefined) return isDataFile(name) ? lists.sink(name) : undefined;
    const log = new PodLogFile(pod);
    logs.set(pod, log);
    return log.sink();
  });

  const folderOf = ({ file }: RecordedList): string | undefined => namespaceOf(file.slice(root.length), folders);
  const dumpedLists = lists.all.flatMap(list => {
    const namespace = folderOf(list);
    return namespace === undefined ? [] : { ...list, namespace };
  });
  const coverageOfAddedLists = coverageOfLists(lists.all.filter(list => folderOf(list) === undefined));
  const interruption = interruptionIn(folders, dumpedLists, logs);
  // The dump does not say whether kubectl was run with --all-namespaces. Without this flag, kubectl dumps one namespace, or
  // those under --namespaces. So a dump counts as complete only if it has more than the namespaces of every cluster.
  const hasAllNamespaces =
    folders.size > initialNamespaces.length &&
    initialNamespaces.every(namespace => folders.has(namespace)) &&
    interruption === undefined;
  return {
    title: 'cluster-info dump',
    objects: lists.objects,
    coverageOf: resource => {
      const added = coverageOfAddedLists(resource);
      const namespaces = new Set(added.namespaces);
      if (resource.namespaced)
        for (const list of dumpedLists)
          if (isListOf(resource, list) && showsOnly(list.namespace, list)) namespaces.add(list.namespace);
      const isDumpComplete = hasAllNamespaces && [...folders.keys()].every(namespace => namespaces.has(namespace));
      return {
        isComplete: added.isComplete || isDumpComplete,
        namespaces,
        gap: describeGap(resource, namespaces),
      };
    },
    version: lists.version,
    logOf: ({ namespace, pod, container, previous }) =>
      previous ? undefined : logs.get(`${namespace}/${pod}`)?.logOf(container),
    hasHiddenValues: lists.hasHiddenValues,
    notes: [
      ...notesOnNamespaces([...folders.keys()].toSorted(), hasAllNamespaces, interruption),
      ...lists.notes,
      ...notesOnOtherFiles(files, root),
    ],
    modified,
  };
}

/** Returns the Pod of a log: `shop/web-1` for the file `shop/web-1/logs.txt`. Undefined: the file is not a log. */
function podOfLog(file: string, folders: NamespaceFolders): string | undefined {
  const [namespace = '', pod = '', name, ...deeper] = file.split('/');
  const isLog = folders.has(namespace) && name === 'logs.txt' && deeper.length === 0;
  return isLog ? `${namespace}/${pod}` : undefined;
}

/** Returns the namespace of a list: `shop` for `shop/pods.json`. Undefined if kubectl did not write the file. */
function namespaceOf(file: string, folders: NamespaceFolders): string | undefined {
  const [namespace = '', name, ...deeper] = file.split('/');
  return folders.has(namespace) && name !== undefined && deeper.length === 0 ? namespace : undefined;
}

/**
 * Finds a sign that kubectl stopped early: `there is no list of pods of namespace shop`. Undefined: there is no sign.
 * kubectl writes one namespace after the other, and stops at the first error. The remaining namespaces are then
 * missing.
 */
function interruptionIn(
  folders: NamespaceFolders,
  lists: readonly RecordedList[],
  logs: ReadonlyMap<string, PodLogFile>,
): string | undefined {
  for (const [namespace, listsOfNamespace] of folders) {
    const missing = listNames.find(name => !listsOfNamespace.has(name));
    if (missing) return `there is no list of ${missing} of namespace ${namespace}`;
  }
  // If there is no log file at all, the logs were probably deleted on purpose.
  if (logs.size === 0) return undefined;
  const pods = lists.flatMap(({ objects }) => objects.filter(({ kind }) => kind === 'Pod'));
  for (const { metadata } of pods) {
    const pod = `${metadata?.namespace}/${metadata?.name}`;
    const log = logs.get(pod);
    if (!log || log.isCutOff) return `the log of Pod ${pod} is truncated`;
  }
  return undefined;
}

/** Tells the reader of a report which namespaces the dump covers, and why others can be missing. */
function notesOnNamespaces(
  namespaces: readonly string[],
  areAllOfCluster: boolean,
  interruption: string | undefined,
): readonly string[] {
  if (areAllOfCluster)
    return [
      `Assumed to cover all ${namespaces.length} namespaces, since kube-public and others are among them. If kubectl failed, namespaces are missing.`,
    ];
  return [
    `Written for ${joined(namespaces)} only; other namespaces were not recorded.`,
    ...(interruption ? [`The dump may be truncated: ${interruption}.`] : []),
  ];
}
