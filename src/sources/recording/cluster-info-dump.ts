// https://kubernetes.io/docs/reference/kubectl/generated/kubectl_cluster-info/kubectl_cluster-info_dump/
import { posix } from 'node:path';
import { groupBy } from '../../group-by.ts';
import type { Sink } from '../archive/tar.ts';
import { containerNamesOf } from '../raw-object.ts';
import { PodLogFile } from './logs.ts';
import { initialNamespaces } from './namespaces-in-paths.ts';
import { joined, namespacesOf, type RecordedList, type RecordedLists, showsOnly } from './recorded-lists.ts';
import { findRoot, isDataFile, type RecordingFiles } from './recording-files.ts';

/** The kinds that kubectl lists for each namespace, in this order, by their file names. The logs follow the lists. */
const kindsByFileName: ReadonlyMap<string, string> = new Map([
  ['events', 'Event'],
  ['replication-controllers', 'ReplicationController'],
  ['services', 'Service'],
  ['daemonsets', 'DaemonSet'],
  ['deployments', 'Deployment'],
  ['replicasets', 'ReplicaSet'],
  ['pods', 'Pod'],
]);
const kinds = [...kindsByFileName.values()];

/** The lists of one namespace. */
interface DumpSection {
  /** Undefined if the dump is one text, and all lists of the namespace are empty. */
  readonly namespace: string | undefined;
  readonly lists: readonly RecordedList[];
}

export interface Dump {
  readonly file: string;
  /** One list for each kind, whose scope says which namespaces it covers. */
  readonly lists: readonly RecordedList[];
  /** Tell the reader of a report which namespaces the dump covers, and why others can be missing. */
  readonly notes: readonly string[];
}

export interface ListsWithDumps {
  /** All lists of the recording. The lists of each dump are joined by kind. */
  readonly lists: readonly RecordedList[];
  readonly dumps: readonly Dump[];
}

/**
 * Joins the lists of a dump. A dump does not say whether kubectl was run with --all-namespaces. Without this flag,
 * kubectl dumps two namespaces, or those under --namespaces. So a dump counts as complete only if it has more than the
 * namespaces of every cluster.
 *
 * @param interruption a sign that kubectl stopped early. The remaining namespaces are then missing
 */
function dumpOf(
  file: string,
  sections: readonly DumpSection[],
  { hasInitialNamespaces, interruption }: { readonly hasInitialNamespaces: boolean; readonly interruption?: string },
): Dump {
  const hasAllNamespaces = hasInitialNamespaces && sections.length > initialNamespaces.length && !interruption;
  const typed = sections.flatMap(section => section.lists.map(list => ({ section, list })));
  const lists = [...groupBy(typed, ({ list }) => JSON.stringify(list.itemType)).values()].map(
    (ofKind): RecordedList => {
      const complete = new Set(
        ofKind.flatMap(({ section, list }) =>
          list.isComplete && showsOnly(section.namespace ?? '', list) ? section : [],
        ),
      );
      const namespaces = new Set([...complete].flatMap(({ namespace }) => namespace ?? []));
      return {
        ...ofKind[0]?.list,
        file,
        objects: ofKind.flatMap(({ list }) => list.objects),
        isComplete: true,
        flaw: undefined,
        scope: hasAllNamespaces && complete.size === sections.length ? 'all' : namespaces,
      };
    },
  );
  const named = [...new Set(sections.flatMap(({ namespace }) => namespace ?? []))].toSorted();
  const notes = hasAllNamespaces
    ? [
        `Assumed to cover all ${sections.length} namespaces, since kube-public and others are among them. If kubectl failed, namespaces are missing.`,
      ]
    : [
        `Written for ${joined(named) || 'no namespace'} only; other namespaces were not recorded.`,
        ...(interruption ? [`The dump may be truncated: ${interruption}.`] : []),
      ];
  return { file, lists, notes };
}

/** Finds the first Pod whose logs kubectl has not written to their end. */
function truncatedLogIn(sections: readonly DumpSection[], logs: ReadonlyMap<string, PodLogFile>): string | undefined {
  const pods = sections.flatMap(({ lists }) => lists.flatMap(({ objects }) => objects));
  for (const pod of pods.filter(({ kind }) => kind === 'Pod')) {
    const name = `${pod.metadata?.namespace}/${pod.metadata?.name}`;
    const last = containerNamesOf(pod, ['containers']).at(-1);
    const log = logs.get(name);
    if (!log || log.isCutOff || (typeof last === 'string' && !log.has(last)))
      return `the log of Pod ${name} is truncated`;
  }
  return undefined;
}

/** Finds the dumps that kubectl wrote to standard output: a NodeList, then the lists and logs of each namespace. */
export function withDumpsInText(recorded: RecordedLists): ListsWithDumps {
  const dumps: Dump[] = [];
  const lists = [...groupBy(recorded.all, ({ file }) => file)].flatMap(([file, ofFile]) => {
    const rest = [...ofFile];
    const kept: RecordedList[] = [];
    for (let list = rest.shift(); list; list = rest.shift()) {
      kept.push(list);
      const sections = list.itemType?.kind === 'Node' ? takeSections(rest) : [];
      if (sections.length === 0) continue;
      const interruption =
        (sections.some(section => section.lists.length < kinds.length) ? 'a namespace lacks lists' : undefined) ??
        truncatedLogIn(sections, recorded.logs.get(file) ?? new Map()) ??
        (recorded.hasOtherText(file) ? 'it has errors of kubectl, or other text' : undefined);
      const hasInitialNamespaces = areAllInitial(sections.map(({ namespace }) => namespace));
      const dump = dumpOf(file, sections, { hasInitialNamespaces, ...(interruption && { interruption }) });
      dumps.push(dump);
      kept.push(...dump.lists);
    }
    return kept;
  });
  return { lists, dumps };
}

/** Removes the lists that follow the order of a dump from the start of `rest`, and returns them by namespace. */
function takeSections(rest: RecordedList[]): readonly DumpSection[] {
  const sections: DumpSection[] = [];
  while (rest[0]?.itemType?.kind === kinds[0]) {
    const firstOther = kinds.findIndex((kind, i) => rest[i]?.itemType?.kind !== kind);
    const lists = rest.splice(0, firstOther < 0 ? kinds.length : firstOther);
    const [namespace] = namespacesOf(lists.flatMap(({ objects }) => objects));
    sections.push({ namespace, lists });
  }
  return sections;
}

/**
 * Can these be the initial namespaces and others, in the order of the API server? `kube-node-lease` and `kube-public`
 * have none of the dumped kinds, so they are two sections without a name.
 */
function areAllInitial(namespaces: readonly (string | undefined)[]): boolean {
  const named = namespaces.filter(namespace => namespace !== undefined);
  const isSorted = named.every((namespace, i) => i === 0 || (named[i - 1] ?? '') < namespace);
  if (!isSorted || !named.includes('default') || !named.includes('kube-system')) return false;
  const between = namespaces.slice(namespaces.indexOf('default') + 1, namespaces.indexOf('kube-system'));
  return between.filter(name => name === undefined || name === 'kube-node-lease' || name === 'kube-public').length >= 2;
}

const namespaceName = /^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?$/;

/** Returns the namespace and the name of a list: `shop` and `pods` for `shop/pods.json`. Undefined for other files. */
function listAt(file: string): { readonly namespace: string; readonly name: string } | undefined {
  const [namespace = '', fileName = '', ...deeper] = file.split('/');
  const { name } = posix.parse(fileName);
  const isList = deeper.length === 0 && isDataFile(fileName) && kindsByFileName.has(name);
  return isList && namespaceName.test(namespace) ? { namespace, name } : undefined;
}

const isNodeList = (file: string): boolean => isDataFile(file) && /^nodes\.\w+$/.test(file);

/** Only `kubectl cluster-info dump` writes lists with the name `replication-controllers`. */
const isRoot = (names: readonly string[]): boolean =>
  names.some(isNodeList) && names.some(name => listAt(name)?.name === 'replication-controllers');

/** The folder that `kubectl cluster-info dump --output-directory` writes. */
export class DumpFolder {
  /** By Pod: `shop/web-1`. */
  readonly logs = new Map<string, PodLogFile>();
  /** Stands for the lists of all namespaces in messages. */
  readonly file: string;
  readonly #root: string;
  /** The names of the lists in the folder of each namespace. */
  readonly #folders: ReadonlyMap<string, readonly { readonly name: string }[]>;

  private constructor(root: string, names: readonly string[]) {
    this.#root = root;
    this.file = `${root}NAMESPACE/*`;
    const lists = names.flatMap(name => listAt(this.#inRoot(name)) ?? []);
    this.#folders = groupBy(lists, ({ namespace }) => namespace);
  }

  /**
   * Finds the folder of a dump. Undefined: the files have none.
   *
   * @throws KubefaultError if there are several dumps
   */
  static in(files: RecordingFiles): DumpFolder | undefined {
    const root = findRoot(files, 'cluster-info dump', isRoot);
    return root === undefined ? undefined : new DumpFolder(root, files.names);
  }

  /** Empty for a file outside of the dump. */
  #inRoot(file: string): string {
    return file.startsWith(this.#root) ? file.slice(this.#root.length) : '';
  }

  /** Is this a list of the dump? Users can add output of `kubectl get` to the folder. */
  hasWritten(file: string): boolean {
    return isNodeList(this.#inRoot(file)) || listAt(this.#inRoot(file)) !== undefined;
  }

  /** Returns a sink for `shop/web-1/logs.txt`. Undefined: the file is not a log. */
  logSink(file: string): Sink | undefined {
    const [namespace = '', pod = '', name, ...deeper] = this.#inRoot(file).split('/');
    if (!this.#folders.has(namespace) || name !== 'logs.txt' || deeper.length > 0) return undefined;
    const log = new PodLogFile(`${namespace}/${pod}`);
    this.logs.set(`${namespace}/${pod}`, log);
    return log.sink();
  }

  /** Replaces the lists in the folders of the namespaces by the joined lists of the dump. */
  withDump(lists: readonly RecordedList[]): ListsWithDumps {
    const byNamespace = groupBy(lists, ({ file, itemType }) => itemType && listAt(this.#inRoot(file))?.namespace);
    const sections = [...this.#folders.keys()].map(namespace => ({
      namespace,
      lists: byNamespace.get(namespace) ?? [],
    }));
    // If there is no log file at all, the logs were probably deleted on purpose.
    const interruption = this.#missingList() ?? (this.logs.size > 0 ? truncatedLogIn(sections, this.logs) : undefined);
    const hasInitialNamespaces = initialNamespaces.every(namespace => this.#folders.has(namespace));
    const dump = dumpOf(this.file, sections, { hasInitialNamespaces, ...(interruption && { interruption }) });
    return { lists: [...(byNamespace.get(undefined) ?? []), ...dump.lists], dumps: [dump] };
  }

  #missingList(): string | undefined {
    for (const [namespace, lists] of this.#folders) {
      const missing = [...kindsByFileName.keys()].find(name => !lists.some(list => list.name === name));
      if (missing) return `there is no list of ${missing} of namespace ${namespace}`;
    }
    return undefined;
  }
}
