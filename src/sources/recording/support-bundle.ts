import { posix } from 'node:path';
import { hidden } from '../../documents/hidden.ts';
import type { PodLogKey } from '../../documents/pod-log.ts';
import { Event } from '../../resources/event.ts';
import { Namespace } from '../../resources/namespace.ts';
import { Node } from '../../resources/node.ts';
import { Pod } from '../../resources/pod.ts';
import { type AnyResource, apiVersionOf, groupOf, kindOf } from '../../resources/resource.ts';
import { Service } from '../../resources/service.ts';
import { Deployment, Job, ReplicaSet, StatefulSet } from '../../resources/workloads.ts';
import type { Sink } from '../archive/tar.ts';
import { containerNamesOf, isOf, type RawObject } from '../raw-object.ts';
import { type Coverage, describeGap } from './coverage.ts';
import { refuseTwoClusters } from './latest-state.ts';
import { ContainerLogFile } from './logs.ts';
import { initialNamespaces } from './namespaces-in-paths.ts';
import { isListOf, joined, type RecordedList, RecordedLists, showsOnly } from './recorded-lists.ts';
import { findRoot, isDataFile, notesOnOtherFiles, type RecordingFiles, textSink } from './recording-files.ts';
import type { Recording } from './recording-source.ts';

/** The folder of the collector clusterResources. The folders of other collectors are not read. */
const resourcesFolder = 'cluster-resources/';

/** Are these the files of a support bundle? Every bundle has the list of Nodes, of Namespaces, or of Pods. */
const isRoot = (names: readonly string[]): boolean =>
  names.some(name => /^cluster-resources\/(?:namespaces\.json|nodes\.json|pods\/[^/]+\.json)$/.test(name));

/**
 * Reads a support bundle of troubleshoot.sh. Returns undefined for other recordings. Only the output of the collectors
 * clusterResources, clusterInfo and logs is read.
 * https://troubleshoot.sh/docs/collect/cluster-resources/
 *
 * @throws KubefaultError if the archive cannot be read
 */
export async function readSupportBundle(files: RecordingFiles): Promise<Recording | undefined> {
  const root = findRoot(files, 'support bundle', isRoot);
  if (root === undefined) return undefined;
  const top = root + resourcesFolder;
  const recorded = new RecordedLists(files, () => true);
  const errors = new CollectionErrors();
  const logs = new Map<string, ContainerLogFile>();
  let version: string | undefined;
  const modified = await files.read(name => {
    if (name === `${root}cluster-info/cluster_version.json`)
      return textSink(files.pathOf(name), text => {
        version = versionIn(text);
      });
    if (!name.startsWith(top)) return undefined;
    const file = name.slice(top.length);
    const folderWithErrors = /^(?:custom-resources\/)?([^/]+)-errors\.json$/.exec(file)?.[1];
    if (folderWithErrors !== undefined) return errors.sink(files.pathOf(name), folderWithErrors);
    const logName = /^pods\/logs\/([^/]+\/[^/]+\/[^/]+)\.log$/.exec(file)?.[1];
    if (logName !== undefined) {
      const log = new ContainerLogFile();
      logs.set(logName, log);
      return log.sink();
    }
    const location = locationOf(file);
    return location && isDataFile(file)
      ? recorded.sink(name, document => asList(document, location.folder))
      : undefined;
  });
  const lists = recorded.all.flatMap(list => {
    const location = locationOf(list.file.slice(top.length));
    return location ? { ...list, ...location } : [];
  });
  refuseTwoClusters(files.path, recorded.all);
  const { objects } = recorded;
  return {
    title: 'support bundle',
    objects,
    coverageOf: coverageOfBundle(lists, errors),
    version,
    logOf: key => {
      const logName = logNameOf(key, objects);
      if (logName === undefined) return undefined;
      // If the kubelet refused the log, its error is in a file beside the location of the log.
      const error = logs.get(`${logName}-logs-errors`)?.log;
      return logs.get(logName)?.log ?? (error && { ...error, status: 400 });
    },
    hasHiddenValues: true,
    notes: [
      ...notesOn(lists, errors, recorded.hasHiddenValues),
      ...recorded.notesOnUnreadable,
      ...notesOnOtherFiles(files, root),
    ],
    modified,
  };
}

/** What a file contains, according to its path below `cluster-resources/`. */
interface BundledLocation {
  /** `pods`, `custom-resources/certificates.cert-manager.io` */
  readonly folder: string;
  /** Undefined for cluster-scoped resources such as `nodes.json`. */
  readonly namespace?: string;
}

type BundledList = RecordedList & BundledLocation;

/**
 * Returns what a file contains. `pods/shop.json` has the Pods of namespace `shop`, and `nodes.json` has all Nodes. The
 * files of custom resources are one folder deeper. Undefined: the file is not a list.
 */
function locationOf(file: string): BundledLocation | undefined {
  const { dir, name } = posix.parse(file);
  const folders = dir === '' ? [] : dir.split('/');
  const depth = folders[0] === 'custom-resources' ? folders.length - 1 : folders.length;
  if (depth === 1) return { folder: dir, namespace: name };
  if (depth === 0) return { folder: posix.join(dir, name) };
  return undefined;
}

/** Resources by folder. Older releases write them as arrays without a kind, always in these API versions. */
const resourcesInArrays: ReadonlyMap<string, AnyResource> = new Map(
  [Pod, Service, Event, Deployment, StatefulSet, ReplicaSet, Job, Node].map((resource: AnyResource) => [
    resource.plural,
    resource,
  ]),
);

/** Turns an array of objects into the list that the API server sent. Other documents stay as they are. */
function asList(document: unknown, folder: string): unknown {
  if (document !== null && !Array.isArray(document)) return document;
  // Custom resources are always written as arrays. Each object in them has a kind.
  if (folder.startsWith('custom-resources/')) return { kind: 'List', apiVersion: 'v1', items: document };
  const resource = resourcesInArrays.get(folder);
  return resource && { kind: `${kindOf(resource)}List`, apiVersion: apiVersionOf(resource), items: document };
}

/** Reads the version of the API server. Undefined if the file is broken, or if the version is hidden. */
function versionIn(text: string): string | undefined {
  try {
    const { info } = JSON.parse(text) as { readonly info?: { readonly gitVersion?: unknown } };
    return typeof info?.gitVersion === 'string' && !hidden.test(info.gitVersion) ? info.gitVersion : undefined;
  } catch {
    return undefined;
  }
}

/** The folders that are not named by the plural of their resource. The key is the plural. */
const folderNames: Readonly<Record<string, string>> = {
  ingresses: 'ingress',
  networkpolicies: 'networkpolicy',
  persistentvolumeclaims: 'pvcs',
  persistentvolumes: 'pvs',
  resourcequotas: 'resourcequota',
};

/** The files `<folder>-errors.json`, which say what could not be collected. */
class CollectionErrors {
  /**
   * The keys of the errors, by folder. A key is a namespace, as in `{ "shop": "pods is forbidden" }`. In the folder
   * `custom-resources`, a key is the name of a custom resource.
   */
  readonly #keysByFolder = new Map<string, ReadonlySet<string> | 'all'>();

  sink(path: string, folder: string): Sink {
    return textSink(path, text => {
      const keys = keysOfErrors(text);
      if (keys) this.#keysByFolder.set(folder, keys);
    });
  }

  get folders(): readonly string[] {
    return [...this.#keysByFolder.keys()].toSorted();
  }

  /** Returns the namespaces that could not be collected. Undefined: the folder has no errors. */
  failedNamespacesIn(folder: string): ReadonlySet<string> | 'all' | undefined {
    const namespaces = this.#keysByFolder.get(folder);
    // The empty name stands for all namespaces, as in the API.
    return namespaces !== 'all' && namespaces?.has('') ? 'all' : namespaces;
  }

  /** Finds the folder with errors for the resource of this plural. */
  folderFor(plural: string): string | undefined {
    return this.folders.find(folder => folder.replaceAll('-', '') === (folderNames[plural] ?? plural));
  }

  /**
   * Could a custom resource not be collected?
   *
   * @param name `certificates.cert-manager.io`
   */
  concernCustomResource(name: string): boolean {
    const keys = this.#keysByFolder.get('custom-resources');
    if (keys === undefined) return false;
    if (keys === 'all') return true;
    // An error without the name of a custom resource (`crdList`) applies to all of them.
    return [...keys].some(key => key === name || key.startsWith(`${name}/`) || !/^[a-z0-9-]+\./.test(key));
  }
}

/**
 * Returns the keys in a file with errors: `shop` for `{ "shop": "pods is forbidden" }`. `all`: the errors have no keys,
 * and apply to the whole folder. Undefined: there are no errors.
 */
function keysOfErrors(text: string): ReadonlySet<string> | 'all' | undefined {
  let errors: unknown = text.trim();
  try {
    errors = JSON.parse(text);
  } catch {
    // Text that is not valid JSON is an error message.
  }
  if (errors === null || errors === '') return undefined;
  if (typeof errors !== 'object') return 'all';
  const keys = Object.keys(errors);
  if (keys.length === 0) return undefined;
  return Array.isArray(errors) ? 'all' : new Set(keys);
}

/**
 * Finds out which lists are complete. Each file is the complete list of one namespace, or of a cluster-scoped
 * resource. A resource is complete if every namespace has a file, even an empty one.
 */
function coverageOfBundle(
  lists: readonly BundledList[],
  errors: CollectionErrors,
): (resource: AnyResource) => Coverage {
  const allNamespaces = namespacesOfCluster(lists, errors);
  return resource => {
    const listsOfResource = lists.filter(list => isListOf(resource, list));
    const failures = failuresOf(resource, listsOfResource, errors);
    const complete = new Set(
      listsOfResource.flatMap(list => {
        const { namespace } = list;
        if (namespace === undefined || failures.areEverywhere || failures.namespaces.has(namespace)) return [];
        return showsOnly(namespace, list) ? namespace : [];
      }),
    );
    const hasAllNamespaces =
      allNamespaces !== undefined &&
      failures.namespaces.size === 0 &&
      allNamespaces.every(namespace => complete.has(namespace));
    const hasListOfCluster = listsOfResource.some(({ namespace }) => namespace === undefined);
    const hasAllLists = resource.namespaced ? hasAllNamespaces : hasListOfCluster;
    return {
      isComplete: hasAllLists && !failures.areEverywhere,
      namespaces: complete,
      gap: gapOf(resource, lists, complete, failures.files),
    };
  };
}

/**
 * Returns all namespaces of the cluster. Undefined: they are unknown. A bundle of selected namespaces also has a file
 * `namespaces.json`, but that file is not a NamespaceList.
 */
function namespacesOfCluster(lists: readonly BundledList[], errors: CollectionErrors): readonly string[] | undefined {
  const namespaceList = lists.find(
    ({ folder, namespace, isComplete, itemType }) =>
      folder === 'namespaces' && namespace === undefined && isComplete && itemType && isOf(Namespace, itemType),
  );
  if (!namespaceList || errors.failedNamespacesIn('namespaces')) return undefined;
  const names = namespaceList.objects.map(({ metadata }) => String(metadata?.name));
  return initialNamespaces.every(name => names.includes(name)) ? names : undefined;
}

/** What could not be collected of one resource. */
interface Failures {
  /** The errors apply to all namespaces. */
  readonly areEverywhere: boolean;
  /** The errors apply to these namespaces. */
  readonly namespaces: ReadonlySet<string>;
  /** The files with the error messages. */
  readonly files: readonly string[];
}

/** Finds out in which namespaces a resource could not be collected. */
function failuresOf(
  resource: AnyResource,
  listsOfResource: readonly BundledList[],
  errors: CollectionErrors,
): Failures {
  const folders = new Set(listsOfResource.map(({ folder }) => folder));
  // If no list was collected, the folder can still have errors.
  const folderOfErrors = errors.folderFor(resource.plural);
  if (folderOfErrors !== undefined) folders.add(folderOfErrors);
  const failed = [...folders].flatMap(folder => {
    const namespaces = errors.failedNamespacesIn(folder);
    return namespaces ? { folder, namespaces } : [];
  });
  const hasFailedAsCustomResource =
    resource.custom === true &&
    errors.concernCustomResource([resource.plural, groupOf(resource)].filter(Boolean).join('.'));
  const foldersWithErrors = failed.map(({ folder }) => folder);
  if (hasFailedAsCustomResource) foldersWithErrors.push('custom-resources');
  return {
    areEverywhere: hasFailedAsCustomResource || failed.some(({ namespaces }) => namespaces === 'all'),
    namespaces: new Set(failed.flatMap(({ namespaces }) => (namespaces === 'all' ? [] : [...namespaces]))),
    files: foldersWithErrors.map(folder => `${folder}-errors.json`),
  };
}

/**
 * Says why a resource is incomplete, and how to record it. If several reasons apply, the first one counts:
 * 1. The bundle has errors about the resource.
 * 2. The resource was collected in some namespaces only.
 * 3. The resource was collected in another API version.
 * 4. The resource was not collected.
 */
function gapOf(
  resource: AnyResource,
  lists: readonly BundledList[],
  namespaces: ReadonlySet<string>,
  errorFiles: readonly string[],
): Coverage['gap'] {
  const collectAgain = 'collect the bundle again, in all namespaces and with a role that may list them';
  if (errorFiles.length > 0)
    return {
      detail: `not all ${resource.plural} could be collected: ${errorFiles.join(', ')} says why`,
      remedy: collectAgain,
    };
  const { detail, remedy } = describeGap(resource, namespaces, {
    advice: 'a newer troubleshoot.sh may collect it; or record lists instead',
  });
  if (namespaces.size > 0) return { detail, remedy: collectAgain };
  const collectedVersion = lists.find(({ itemType }) => itemType?.kind === kindOf(resource))?.itemType?.apiVersion;
  if (typeof collectedVersion === 'string' && collectedVersion !== apiVersionOf(resource))
    return {
      detail: `${resource.plural} were collected as ${collectedVersion}, not as ${apiVersionOf(resource)}`,
      remedy,
    };
  return { detail, remedy };
}

/** Tells the reader of a report what the bundle lacks. The lists of Pods show in which namespaces it was collected. */
function notesOn(lists: readonly BundledList[], errors: CollectionErrors, hasHiddenValues: boolean): readonly string[] {
  const collected = lists.flatMap(({ folder, namespace }) => (folder === 'pods' ? (namespace ?? []) : []));
  const hasAllNamespaces = namespacesOfCluster(lists, errors)?.every(namespace => collected.includes(namespace));
  const notes = [
    hasAllNamespaces
      ? `Collected in all ${collected.length} namespaces.`
      : `Collected in ${joined(collected.toSorted()) || 'no namespace'} only; other namespaces were not recorded.`,
  ];
  if (errors.folders.length > 0)
    notes.push(`The support bundle is incomplete: it has collection errors for ${joined(errors.folders)}.`);
  if (hasHiddenValues) notes.push('Values that the support bundle redacts count as not seen.');
  return notes;
}

/** The end of the file name of a log from before the last restart. */
const previousSuffix = '-previous';

/**
 * Returns the file name of a container's log, without `.log`: `shop/web-1/web`, or `shop/web-1/web-previous` for the
 * log before the last restart. Undefined: the Pod also has a container with the name `web-previous`. The file can then
 * be the log of either container.
 */
function logNameOf(
  { namespace, pod, container, previous }: PodLogKey,
  objects: readonly RawObject[],
): string | undefined {
  const containers = objects.flatMap(object =>
    isOf(Pod, object) && object.metadata?.namespace === namespace && object.metadata.name === pod
      ? containerNamesOf(object, ['containers', 'initContainers', 'ephemeralContainers'])
      : [],
  );
  const fileName = previous ? `${container}${previousSuffix}` : container;
  const candidates = containers.filter(name => name === fileName || `${name}${previousSuffix}` === fileName);
  const isOfContainer = candidates.length > 0 && candidates.every(name => name === container);
  return isOfContainer ? `${namespace}/${pod}/${fileName}` : undefined;
}
