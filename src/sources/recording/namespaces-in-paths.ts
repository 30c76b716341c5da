import { builtinResources } from '../../resources/builtin-resources.ts';
import { Namespace } from '../../resources/namespace.ts';
import { isOf } from '../raw-object.ts';
import { namespacesOf, type RecordedList } from './recorded-lists.ts';

/**
 * Every cluster has these namespaces.
 * https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/#initial-namespaces
 */
export const initialNamespaces = ['default', 'kube-system', 'kube-public', 'kube-node-lease'] as const;

/** Returns the namespaces that the path of a list names: `shop` for `jobs-shop.json` and for `shop/jobs.json`. */
export type NamespacesInPath = (list: RecordedList) => readonly string[];

/** An empty List does not show its namespace. Only its path can tell that kubectl was run without -A. */
export function namespacesInPaths(lists: readonly RecordedList[]): NamespacesInPath {
  const known = new Set<unknown>([
    ...initialNamespaces,
    ...lists.flatMap(({ objects }) => [...namespacesOf(objects)]),
    ...lists.flatMap(({ objects }) => objects.filter(item => isOf(Namespace, item)).map(item => item.metadata?.name)),
  ]);
  // A resource, or the cluster itself, can have the name of a namespace.
  for (const { plural } of builtinResources) known.delete(plural);
  for (const { file, objects } of lists)
    if (namespacesOf(objects).size > 1) for (const name of namesIn(file)) known.delete(name);
  return ({ file }) => [...new Set(namesIn(file))].filter(name => known.has(name));
}

/** The folder of a file, and each run of words in its name. The API group of `jobs.batch.json` is left out. */
function namesIn(file: string): readonly string[] {
  const [fileName = '', folder = ''] = file.split('/').toReversed();
  const words = fileName.replace(/\..*/, '').split(/[^a-z0-9]+/);
  const runs = words.flatMap((_, start) => words.slice(start).map((_, i) => words.slice(start, start + i + 1)));
  return [folder, ...runs.map(run => run.join('-'))];
}
