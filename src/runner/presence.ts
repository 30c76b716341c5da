import { GapError } from '../evidence/gap-error.ts';
import type { Table } from '../evidence/table.ts';
import { groupBy } from '../group-by.ts';
import { APIService, Namespace, Node, Pod } from '../resources/index.ts';
import { layerOf } from '../results/layer.ts';
import type { CheckResult } from '../results/result.ts';
import { isEksAutoMode } from '../sdk/distributions.ts';
import { isReady } from '../sdk/pods.ts';
import { nearestHint } from '../text/nearest.ts';
import { isNeededInNamespace } from './exemptions.ts';
import { type Plan, subjectsOf } from './plan.ts';

/**
 * Every run has to see a Ready Node, and the namespaces of `-n`. Returns a sentence for each that the run did not see.
 * Without this test, an empty cluster or a mistyped namespace would pass. With `-n`, the user need not be allowed to see Nodes.
 */
export function missingEssentials(tables: readonly Table[], namespaces: readonly string[] = []): readonly string[] {
  const nodes = tables.find(({ resource }) => resource.id === Node.id);
  const mayLackNodes = namespaces.length > 0 && nodes?.gap?.reason === 'forbidden';
  return [
    ...(mayLackNodes || isIdleAutoMode(tables) ? [] : missingReadyNode(nodes)),
    ...namespaces.flatMap(namespace => missingNamespace(namespace, tables)),
  ];
}

/**
 * Names the layers in which no check had an object to examine: `Nothing was there to examine: storage.` This is no
 * error, because a healthy cluster can lack volumes. With `-n`, the note names empty namespaces instead.
 */
export function notesOnEmptyParts(
  plan: Pick<Plan, 'selected' | 'shard'>,
  results: readonly CheckResult[],
  tables: readonly Table[],
  namespaces?: readonly string[],
): readonly string[] {
  // If no check had an object, the gate says so: see `nothingExamined`.
  if (results.every(hadNoObject)) return [];
  const empty = namespaces
    ? emptyNamespaces(namespaces, plan, tables).map(name => `namespace ${name}`)
    : layersWithoutObjects(results);
  return empty.length > 0 ? [`There was nothing to examine: ${empty.join(', ')}.`] : [];
}

const hadNoObject = ({ verdict }: CheckResult): boolean => verdict === 'not-applicable';

const layersWithoutObjects = (results: readonly CheckResult[]): readonly string[] =>
  [...groupBy(results, ({ check }) => layerOf(check.id))]
    .filter(([, ofLayer]) => ofLayer.every(hadNoObject))
    .map(([layer]) => layer);

/** The namespaces in which no selected check has an object to examine. */
function emptyNamespaces(
  namespaces: readonly string[],
  { selected, shard }: Pick<Plan, 'selected' | 'shard'>,
  tables: readonly Table[],
): readonly string[] {
  // With `--shard`, another run may examine objects of these namespaces.
  if (shard) return [];
  const subjects = new Set(selected.flatMap(({ check }) => subjectsOf(check).map(({ id }) => id)));
  const examined = tables.filter(
    ({ resource, gap }) => subjects.has(resource.id) || (resource.only !== undefined && !gap),
  );
  return namespaces.filter(namespace => !examined.some(table => mayHaveObjects(table, namespace)));
}

const hasObjects = ({ objects }: Table, namespace: string): boolean =>
  objects.some(({ metadata }) => metadata.namespace === namespace);

/** Does the list have objects in this namespace, or can a gap hide such objects? */
const mayHaveObjects = (table: Table, namespace: string): boolean =>
  table.resource.namespaced && (table.gapIn(namespace) !== undefined || hasObjects(table, namespace));

/** Is this a cluster of EKS Auto Mode without Pods, which has removed its last Node? */
function isIdleAutoMode(tables: readonly Table[]): boolean {
  const [nodes, pods, apiServices] = [Node, Pod, APIService].map(({ id }) =>
    tables.find(({ resource }) => resource.id === id),
  );
  const areEmpty = [nodes, pods].every(table => table && !table.gap && table.objects.length === 0);
  return areEmpty && isEksAutoMode((apiServices?.objects ?? []) as readonly APIService[]);
}

/** A sentence if no Ready Node was seen. Empty if there is a Ready Node. */
function missingReadyNode(nodes: Table | undefined): readonly string[] {
  if ((nodes?.objects as readonly Node[] | undefined)?.some(isSeenReady)) return [];
  return [nodes?.gap ? `no Ready Node was seen: ${nodes.gap.detail}` : 'no Node is Ready'];
}

/**
 * A sentence if nothing shows that this namespace exists. Empty if the namespace exists, or may have unseen objects.
 */
export function missingNamespace(name: string, tables: readonly Table[]): readonly string[] {
  // A user who lists the objects of a namespace may have no right to list Namespaces.
  if (tables.some(table => hasObjects(table, name))) return [];
  const allNamespaces = tables.find(({ resource }) => resource.id === Namespace.id);
  if (allNamespaces?.peek({ name })) return [];
  if (allNamespaces && !allNamespaces.gap) {
    const names = allNamespaces.objects.map(({ metadata }) => metadata.name);
    return [`there is no namespace ${name}${nearestHint(name, names)}`];
  }
  // If a list has a gap in this namespace, the checks report the gap. A second sentence is not needed.
  if (tables.some(table => isNeededInNamespace(table.resource) && mayHaveObjects(table, name))) return [];
  return [`nothing shows that namespace ${name} exists: ${allNamespaces?.gap?.detail ?? 'Namespaces were not read'}`];
}

function isSeenReady(node: Node): boolean {
  try {
    return isReady(node);
  } catch (error) {
    // If the recording hides the condition, the Node does not count as Ready.
    if (error instanceof GapError) return false;
    throw error;
  }
}
