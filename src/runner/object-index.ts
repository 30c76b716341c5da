import type { AnyObject, Table } from '../evidence/table.ts';
import { groupBy } from '../group-by.ts';
import { builtinResources } from '../resources/builtin-resources.ts';
import { groupOf, kindOf, type Ref } from '../resources/resource.ts';

const builtinKinds = new Set(builtinResources.map(kindOf));

/** Finds objects by their names among all lists of a run. Several API groups can have a kind of the same name. */
export class ObjectIndex {
  readonly #byKind: ReadonlyMap<string, readonly Table[]>;

  constructor(tables: readonly Table[]) {
    // A name without a group means the built-in kind.
    const builtinFirst = tables.toSorted(
      (a, b) => Number(a.resource.custom === true) - Number(b.resource.custom === true),
    );
    this.#byKind = groupBy(builtinFirst, ({ resource }) => kindOf(resource));
  }

  /** The lists in which an object of this kind can be. */
  tablesOf({ kind, group }: Pick<Ref, 'kind' | 'group'>): readonly Table[] {
    return (this.#byKind.get(kind) ?? []).filter(({ resource }) =>
      group === undefined ? !(resource.only && builtinKinds.has(kind)) : groupOf(resource) === group,
    );
  }

  tableOf = (ref: Ref): Table | undefined => this.tablesOf(ref).find(table => table.peek(ref));

  find = (ref: Ref): AnyObject | undefined => this.tableOf(ref)?.peek(ref);

  /** If other objects can have the same kind, namespace and name, adds the group to the kind: `Cluster.cluster.x-k8s.io`. */
  distinct = (ref: Ref): Ref => {
    const isShared =
      builtinKinds.has(ref.kind) || (this.#byKind.get(ref.kind) ?? []).filter(table => table.peek(ref)).length > 1;
    return ref.group !== undefined && isShared ? { ...ref, kind: `${ref.kind}.${ref.group}` } : ref;
  };
}
