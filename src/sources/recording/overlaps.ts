import { posix } from 'node:path';
import { groupBy } from '../../group-by.ts';
import { builtinResources } from '../../resources/builtin-resources.ts';
import { apiVersionOf, kindOf } from '../../resources/resource.ts';
import type { RawObject } from '../raw-object.ts';
import { isEmptyListOf } from './coverage.ts';
import { type NamespacesInPath, namespacesInPaths } from './namespaces-in-paths.ts';
import { type ListScope, namespacesOf, type RecordedList } from './recorded-lists.ts';

/** The objects of one kind in a recorded list. */
export interface ListAnswer {
  readonly list: RecordedList;
  readonly objects: readonly RawObject[];
  /** The namespaces in which the answer has all objects. Single objects and pages have no such namespace. */
  readonly scope: ListScope;
}

/** Two answers about the same kind, with the objects that each has in the namespaces that both cover. */
export type Overlap = readonly [ListAnswer, ListAnswer];

const typeOf = ({ kind, apiVersion }: RawObject): string => `${String(apiVersion)}/${String(kind)}`;
const namespaceOf = ({ metadata }: RawObject): string => String(metadata?.namespace ?? '');
const folderOf = ({ file }: RecordedList): string => posix.dirname(file);
const nowhere: ListScope = new Set();

/**
 * Finds the lists that answer the same question, such as two lists of the Pods of namespace shop. The first answer of
 * each pair is complete. Events are left out: they expire, so two lists of Events always differ.
 */
export function overlapsIn(lists: readonly RecordedList[]): readonly Overlap[] {
  const folders = new Folders(lists);
  const parts = lists.flatMap(list => partsOf(list).map(([type, objects]) => ({ type, list, objects })));
  return [...groupBy(parts, ({ type }) => type)].flatMap(([type, ofType]) => {
    if (ofType.length < 2 || type.endsWith('/Event')) return [];
    // The last page of a long list looks like a complete list. Only the pages before it have a flaw.
    const isPaged = ofType.some(({ list }) => list.flaw && list.itemType);
    const inFolders = groupBy(ofType, ({ list }) => folderOf(list));
    const answers = ofType.map(({ list, objects }): Indexed => {
      const neighbours = (inFolders.get(folderOf(list)) ?? []).map(part => part.list);
      const isAll = list.isComplete && !(isPaged && list.itemType);
      return {
        list,
        objects,
        scope: list.scope ?? (isAll ? scopeOf(type, list, objects, neighbours, folders) : nowhere),
        byNamespace: groupBy(objects, namespaceOf),
        isProbablyOfAll: isAll && !list.scope && neighbours.length === 1 && folders.scopeOf(list) === 'all',
      };
    });
    return pairsOf(answers);
  });
}

/** Splits a list by the types of its objects. An empty List of kubectl has the type that its file name says. */
function partsOf(list: RecordedList): readonly (readonly [string, readonly RawObject[]])[] {
  if (list.itemType) return [[typeOf(list.itemType), list.objects]];
  if (list.objects.length > 0) return [...groupBy(list.objects, typeOf)];
  return builtinResources
    .filter(resource => isEmptyListOf(resource, list))
    .map(resource => [typeOf({ kind: kindOf(resource), apiVersion: apiVersionOf(resource) }), []]);
}

/**
 * Finds out which namespaces a complete list of `kubectl get` covers.
 *
 * @param neighbours the lists of the same type in the same folder
 */
function scopeOf(
  type: string,
  list: RecordedList,
  objects: readonly RawObject[],
  neighbours: readonly RecordedList[],
  folders: Folders,
): ListScope {
  if (objects.length > 0) {
    const shown = namespacesOf(objects);
    return shown.size === 0 || namespacesOf(list.objects).size > 1 ? 'all' : shown;
  }
  if (builtinResources.some(({ id, namespaced }) => id === type && !namespaced)) return 'all';
  const named = folders.namespacesInPath(list);
  if (named.length === 1) return new Set(named);
  // An empty list was probably made in the same way as the lists beside it, unless each namespace has its own file.
  return neighbours.some(other => folders.namespacesInPath(other).length > 0) ? nowhere : folders.scopeOf(list);
}

/** Knows what the complete lists of each folder show. */
class Folders {
  readonly namespacesInPath: NamespacesInPath;
  readonly #scopes = new Map<string, ListScope>();

  constructor(lists: readonly RecordedList[]) {
    this.namespacesInPath = namespacesInPaths(lists);
    const ofKubectlGet = lists.filter(({ isComplete, scope }) => isComplete && !scope);
    for (const [folder, inFolder] of groupBy(ofKubectlGet, folderOf)) {
      const shown = inFolder.map(({ objects }) => namespacesOf(objects));
      const all = new Set(shown.flatMap(namespaces => [...namespaces]));
      if (shown.some(({ size }) => size > 1)) this.#scopes.set(folder, 'all');
      else if (all.size === 1) this.#scopes.set(folder, all);
    }
  }

  /** The namespaces for which the folder of a list was recorded. */
  scopeOf(list: RecordedList): ListScope {
    return this.#scopes.get(folderOf(list)) ?? nowhere;
  }
}

interface Indexed extends ListAnswer {
  readonly byNamespace: ReadonlyMap<string, readonly RawObject[]>;
  /** The list is the only list of its type in a folder that was recorded with `kubectl get -A`. */
  readonly isProbablyOfAll: boolean;
}

/** Is an answer complete for at least one namespace? */
export const isWhole = ({ scope }: ListAnswer): boolean => scope === 'all' || scope.size > 0;

/** Pairs each complete answer with every other answer that says something about the same namespaces. */
function pairsOf(answers: readonly Indexed[]): readonly Overlap[] {
  return answers.flatMap((first, i) => {
    if (!isWhole(first)) return [];
    return answers.flatMap((second, j): Overlap[] => {
      if (isWhole(second) && j <= i) return [];
      const shared = sharedScope(first, second);
      return shared === 'all' || shared.length > 0 ? [[within(first, shared), within(second, shared)]] : [];
    });
  });
}

function sharedScope(first: Indexed, second: Indexed): 'all' | readonly string[] {
  if (first.isProbablyOfAll && second.isProbablyOfAll) return 'all';
  const [one, other] = [first.scope, isWhole(second) ? second.scope : new Set(second.byNamespace.keys())];
  if (one === 'all') return other === 'all' ? 'all' : [...other];
  return [...one].filter(namespace => other === 'all' || other.has(namespace));
}

const within = ({ list, objects, scope, byNamespace }: Indexed, namespaces: 'all' | readonly string[]): ListAnswer => ({
  list,
  scope,
  objects: namespaces === 'all' ? objects : namespaces.flatMap(namespace => byNamespace.get(namespace) ?? []),
});
