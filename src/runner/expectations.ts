import type { AnyObject, Table } from '../evidence/table.ts';
import { plural } from '../text/plural.ts';

/** `expect:` in the configuration. A cluster that does not meet these expectations is the wrong cluster. */
export interface Expectations {
  /** The uid of Namespace kube-system. */
  readonly uid?: string;
  /** The cluster must have at least this many Nodes. */
  readonly nodes?: number;
  readonly namespaces?: readonly string[];
}

/**
 * Compares the cluster with the expectations. `broken` has a sentence for each expectation that the cluster does not
 * meet. `unknown` has a sentence for each expectation that cannot be verified because of a gap.
 */
export function unmet(
  { uid, nodes: fewestNodes = 0, namespaces: expectedNamespaces = [] }: Expectations,
  { nodes, namespaces }: { readonly nodes: Table; readonly namespaces: Table },
): { readonly broken: readonly string[]; readonly unknown: readonly string[] } {
  const broken: string[] = [];
  const unknown: string[] = [];
  /** Finds a Namespace. If there is none, adds the sentence `expected` to `broken`, or after a gap to `unknown`. */
  const findNamespace = (name: string, expected: string): AnyObject | undefined => {
    const found = namespaces.peek({ name });
    const gap = namespaces.gapIn();
    if (!found && gap) unknown.push(`${expected}, but this could not be verified: ${gap.detail}`);
    else if (!found) broken.push(`${expected}, but there is no such Namespace`);
    return found;
  };
  if (uid !== undefined) {
    const expected = `kube-system must have the uid ${uid}`;
    const found = findNamespace('kube-system', expected);
    if (found && found.metadata.uid === undefined) unknown.push(`${expected}, but the Namespace has no uid`);
    else if (found && found.metadata.uid !== uid) broken.push(`${expected}, but it has ${found.metadata.uid}`);
  }
  for (const name of expectedNamespaces) findNamespace(name, `Namespace ${name} must exist`);
  if (nodes.objects.length < fewestNodes) {
    const text = `there must be at least ${plural(fewestNodes, 'Node')}, found ${nodes.objects.length}`;
    if (nodes.gap) unknown.push(`${text}: ${nodes.gap.detail}`);
    else broken.push(text);
  }
  return { broken, unknown };
}
