import { basename } from 'node:path';
import { builtinResources } from '../../resources/builtin-resources.ts';
import { Lease, Node } from '../../resources/index.ts';
import { type AnyResource, apiVersionOf, groupOf, kindOf } from '../../resources/resource.ts';
import type { Gap } from '../../results/gap.ts';
import { nameOfList } from '../live/list-path.ts';
import { isOf, type RawObject } from '../raw-object.ts';
import { type MissingObjects, missingObjects } from './missing-objects.ts';
import { namespacesInPaths } from './namespaces-in-paths.ts';
import { isListOf, namespacesOf, type RecordedList } from './recorded-lists.ts';

/** How much of one resource was recorded. */
export interface Coverage {
  readonly isComplete: boolean;
  /** If the resource is incomplete: the namespaces that are complete. */
  readonly namespaces: ReadonlySet<string>;
  /** If the resource is incomplete: what is missing, and how to record it. */
  readonly gap: Pick<Gap, 'detail' | 'remedy'>;
}

/**
 * Describes why the recording of a resource is incomplete. If the resource was recorded for some namespaces only,
 * `namespaces` names them.
 *
 * @param reason how the gap was noticed: `Deployment shop/web has 3 Pods`
 * @param advice the words before the kubectl command: `record it`
 */
export function describeGap(
  resource: AnyResource,
  namespaces: ReadonlySet<string>,
  { reason, advice }: { readonly reason?: string | undefined; readonly advice?: string | undefined } = {},
): Coverage['gap'] & { readonly remedy: string } {
  const name = nameOfList(resource);
  let detail = reason === undefined ? `no list of ${name} was recorded` : `not all ${name} were recorded`;
  if (namespaces.size > 0) detail = `${name} were recorded for ${[...namespaces].toSorted().join(', ')} only`;
  return { detail: reason === undefined ? detail : `${detail}: ${reason}`, remedy: remedyFor(resource, advice) };
}

/**
 * Returns the command that records a resource: `record it: kubectl get deployments.apps -A -o json > deployments.json`.
 *
 * @param version the API version that kubectl has to ask for. Default: the server chooses one
 */
export function remedyFor(resource: AnyResource, advice = 'record it', version?: string): string {
  const { plural, namespaced } = resource;
  const name = [plural, version, groupOf(resource)].filter(Boolean).join('.');
  return `${advice}: kubectl get ${name}${namespaced ? ' -A' : ''} -o json > ${nameOfList(resource)}.json`;
}

const builtinPlurals = new Set(builtinResources.map(({ plural }) => plural));

/**
 * Every cluster has these resources in several namespaces. If a list shows only one namespace, kubectl was run without
 * -A.
 */
const resourcesInSeveralNamespaces = builtinResources.filter(({ everywhere }) => everywhere);

/** Every cluster has objects of these resources. An empty List therefore means that kubectl was refused. */
const neverEmpty = new Set([
  'nodes',
  'namespaces',
  'pods',
  ...resourcesInSeveralNamespaces.map(({ plural }) => plural),
]);

/** Finds out which resources are complete. The lists of a cluster-info dump know their scope, and other lists do not. */
export function coverageOfLists(lists: readonly RecordedList[]): (resource: AnyResource) => Coverage {
  const coverageOfOthers = coverageOfUnscoped(lists.filter(({ scope }) => scope === undefined));
  return resource => {
    const others = coverageOfOthers(resource);
    const scopes = lists.flatMap(list => (list.scope && isListOf(resource, list) ? [list.scope] : []));
    if (scopes.length === 0) return others;
    const namespaces = new Set([others.namespaces, ...scopes].flatMap(scope => (scope === 'all' ? [] : [...scope])));
    const isComplete = others.isComplete || scopes.includes('all');
    return { isComplete, namespaces, gap: describeGap(resource, namespaces) };
  };
}

/**
 * Finds out which lists of `kubectl get` are complete. `pods.json` does not say whether kubectl was asked for all Pods,
 * or for the Pods of one namespace or label. A list counts as complete under two conditions:
 * - The list, or another list of the recording, shows several namespaces.
 * - No other recorded object proves that an object is missing. For example, a Pod proves that its Node exists.
 */
function coverageOfUnscoped(lists: readonly RecordedList[]): (resource: AnyResource) => Coverage {
  const missingByKind = missingObjects(lists.flatMap(({ objects }) => objects));
  const missingOf = (resource: AnyResource): readonly MissingObjects[] => missingByKind.get(kindOf(resource)) ?? [];
  const hasAllNamespaces = lists.some(showsSeveralNamespaces);
  // An empty List can mean that kubectl was refused. If another object proves this for one List, no empty List counts.
  const areEmptyListsTrue = !builtinResources.some(
    resource => lacksObjects([], missingOf(resource)) && lists.some(list => isEmptyListOf(resource, list)),
  );
  const hasKubelets = haveNodesKubelets(lists);
  const namespacesInPath = namespacesInPaths(lists);

  return resource => {
    const missing = missingOf(resource);
    // Each kubelet renews a Lease in the namespace kube-node-lease. Other Leases are in kube-system.
    const isInSeveralNamespaces = resource.id === Lease.id ? hasKubelets : resource.everywhere;
    /** Is a list with these objects complete for the whole cluster? */
    const isOfAllNamespaces = (objects: readonly RawObject[]): boolean => {
      if (lacksObjects(objects, missing)) return false;
      const shown = namespacesOf(objects);
      if (!resource.namespaced || shown.size > 1) return true;
      // The objects do not tell whether kubectl was run with -A. Other lists of the recording do.
      if (!hasAllNamespaces) return false;
      const areElsewhere = isInSeveralNamespaces || missing.some(({ namespace }) => !shown.has(namespace ?? ''));
      return shown.size === 0 || !areElsewhere;
    };
    const isTrusted = (emptyList: RecordedList): boolean =>
      areEmptyListsTrue && !(resource.namespaced && namespacesInPath(emptyList).length > 0);
    const answers = answersFor(resource, lists, isTrusted);
    const namespaces = completeNamespacesIn(answers, missing);
    return {
      isComplete: answers.some(isOfAllNamespaces),
      namespaces,
      gap: gapInLists(resource, lists, namespaces, missing),
    };
  };
}

/** Was this list certainly made with `kubectl get -A`? */
const showsSeveralNamespaces = ({ isComplete, objects }: RecordedList): boolean =>
  isComplete &&
  resourcesInSeveralNamespaces.some(
    resource => namespacesOf(objects.filter(object => isOf(resource, object))).size > 1,
  );

/** Do the Nodes have kubelets? A vCluster, which is a cluster inside of another cluster, has Nodes without kubelets. */
function haveNodesKubelets(lists: readonly RecordedList[]): boolean {
  const nodes = lists.flatMap(({ objects }) => objects.filter(object => isOf(Node, object)));
  const isFake = ({ metadata }: RawObject): boolean => metadata?.labels?.['vcluster.loft.sh/fake-node'] === 'true';
  return nodes.length === 0 || !nodes.every(isFake);
}

/**
 * Returns one list of objects for each file that can have the whole answer of the API server. Only objects of this
 * resource are in the lists.
 */
function answersFor(
  resource: AnyResource,
  lists: readonly RecordedList[],
  isTrusted: (emptyList: RecordedList) => boolean,
): readonly (readonly RawObject[])[] {
  const hasFlawedPage = lists.some(({ flaw, itemType }) => flaw && itemType && isOf(resource, itemType));
  return lists
    .filter(list => {
      if (!isListOf(resource, list)) return isEmptyListOf(resource, list) && isTrusted(list);
      // The last page of a long list looks like a complete list. Only the pages before it have a flaw.
      const canBeLastPage = hasFlawedPage && list.itemType !== undefined;
      return !canBeLastPage;
    })
    .map(({ objects }) => objects.filter(object => isOf(resource, object)));
}

function completeNamespacesIn(
  answers: readonly (readonly RawObject[])[],
  missing: readonly MissingObjects[],
): ReadonlySet<string> {
  return new Set(
    answers.flatMap(objects => {
      const [namespace, ...otherNamespaces] = namespacesOf(objects);
      if (namespace === undefined || otherNamespaces.length > 0) return [];
      const missingHere = missing.filter(missed => missed.namespace === namespace);
      return lacksObjects(objects, missingHere) ? [] : namespace;
    }),
  );
}

/** Returns the plurals of resources of which the cluster has no object, according to an empty List. */
export const absentResources = (
  lists: readonly RecordedList[],
  coverageOf: (resource: AnyResource) => Coverage,
): readonly string[] =>
  builtinResources
    .filter(resource => coverageOf(resource).isComplete && lists.some(list => isEmptyListOf(resource, list)))
    .map(({ plural }) => plural);

/** Is the list of these objects incomplete? `missing` has the missing objects of the same resource. */
function lacksObjects(objects: readonly RawObject[], missing: readonly MissingObjects[]): boolean {
  if (missing.some(({ certainty }) => certainty === 'certain')) return true;
  // While a recording is made, the cluster creates and deletes a few objects. They do not make the list incomplete.
  const maybeChanged = missing.filter(({ certainty }) => certainty === 'unless-changed').map(({ what }) => what);
  const maxChanges = Math.max(1, objects.length / 20);
  return new Set(maybeChanged).size > maxChanges;
}

/**
 * Says why the list of a resource is incomplete, and how to record it. If several reasons apply, the first one counts:
 * 1. A list has a flaw, such as a missing page.
 * 2. The resource was recorded in another API version.
 * 3. Another object shows that objects are missing outside of the complete namespaces.
 * 4. The only list is empty, and can be of one namespace.
 * 5. There is no list, or there are only lists of single namespaces.
 */
function gapInLists(
  resource: AnyResource,
  lists: readonly RecordedList[],
  namespaces: ReadonlySet<string>,
  missing: readonly MissingObjects[],
): Coverage['gap'] {
  const flawedList = lists.find(list => list.flaw && typesIn(list).some(type => isOf(resource, type)));
  if (flawedList)
    return describeGap(resource, namespaces, { reason: `in the list in ${flawedList.file}, ${flawedList.flaw}` });
  const otherVersion = otherVersionOf(resource, lists);
  if (otherVersion !== undefined)
    return {
      detail: `${resource.plural} were recorded as ${otherVersion}, not as ${apiVersionOf(resource)}`,
      remedy: remedyFor(resource, 'record them', apiVersionOf(resource).split('/').at(-1)),
    };
  const missingElsewhere = missing.find(({ namespace }) => !namespaces.has(namespace ?? ''));
  if (missingElsewhere) return describeGap(resource, namespaces, { reason: missingElsewhere.proof });
  const emptyList = namespaces.size === 0 ? lists.find(list => isEmptyListOf(resource, list)) : undefined;
  if (emptyList)
    return {
      detail: `the empty List in ${emptyList.file} does not say which namespaces it covers`,
      remedy: 'record the cluster with a script that logs each request: kubefault snapshot script',
    };
  return describeGap(resource, namespaces);
}

/** Returns the kinds and API versions in a list. A PodList has only Pods. A plain List can have objects of any kind. */
const typesIn = ({ itemType, objects }: RecordedList): readonly Pick<RawObject, 'kind' | 'apiVersion'>[] =>
  itemType ? [itemType] : objects;

/**
 * Returns the API version in which a resource was recorded, if checks read another one: `batch/v1beta1` for CronJobs.
 * Undefined: the resource was recorded in the right version, or not at all.
 */
function otherVersionOf(resource: AnyResource, lists: readonly RecordedList[]): string | undefined {
  const versions = lists.flatMap(list =>
    typesIn(list).flatMap(({ kind, apiVersion }) =>
      kind === kindOf(resource) && typeof apiVersion === 'string' ? apiVersion : [],
    ),
  );
  const isOfGroup = (version: string): boolean => version.split('/').slice(0, -1).join('/') === groupOf(resource);
  return versions.includes(apiVersionOf(resource)) ? undefined : versions.find(isOfGroup);
}

/**
 * Is the list an empty List of this resource? Only its file name can tell, by the first resource in the name:
 * `statefulsets.json`, `cronjobs.batch.yaml`.
 */
export function isEmptyListOf({ plural }: AnyResource, { file, objects, isComplete, itemType }: RecordedList): boolean {
  if (!isComplete || itemType || objects.length > 0 || neverEmpty.has(plural)) return false;
  const words = basename(file)
    .toLowerCase()
    .split(/[^a-z]+/);
  return words.find(word => word === plural || builtinPlurals.has(word)) === plural;
}
