import { matches } from '../resources/matches.ts';
import type { Ref } from '../resources/resource.ts';
import { formatRef } from '../resources/to-ref.ts';
import type { Relation } from '../results/cause.ts';
import type { FindingPlace } from './place.ts';

/** The findings of one check. `related` finds those that have a certain relation to the place of another finding. */
export class PlaceIndex<P extends FindingPlace> {
  /** All findings, in the order of the constructor. */
  readonly all: readonly P[];
  /** One index for each property. The index `node` has the findings on each Node, by the name of the Node. */
  readonly #indexes = new Map<string, ReadonlyMap<string, readonly P[]>>();

  constructor(findings: readonly P[]) {
    this.all = findings;
  }

  /** The findings that have this relation to the place `to`. A finding may occur several times. */
  related(relation: Relation, to: FindingPlace): readonly P[] {
    switch (relation) {
      case 'same-object':
        return this.#about(to.objects);
      case 'same-pod':
        return this.#about(to.objects).filter(({ kind }) => kind === 'Pod');
      case 'owner':
        return [...this.#about(to.objects), ...this.#about(to.owners), ...this.#ownedBy(to.objects)];
      case 'part':
        return this.#ownedBy(to.objects);
      case 'selector':
        return [...this.#selectedBy(to), ...this.#selecting(to)];
      case 'reference':
        return [...this.#about(to.references ?? []), ...this.#referringTo(to.objects)];
      case 'related':
        return this.#aboutOrOwnedBy(to.related ?? []);
      case 'same-node':
        return this.#onNodes(to.nodes);
      case 'predecessor':
        return this.#ownedBy([...to.objects, ...to.owners]);
      case 'same-namespace':
        return to.namespace === undefined ? [] : this.#inNamespace(to.namespace);
      case 'cluster-wide':
        return this.all;
    }
  }

  /** The findings on the objects with these names, such as `Service shop/cart`. */
  #about = (names: Iterable<string>): readonly P[] =>
    this.#find('object', place => [...place.objects, ...(place.supplies ?? [])], names);
  /** The findings on objects that these objects own, directly or not. */
  #ownedBy = (names: Iterable<string>): readonly P[] => this.#find('owner', place => place.owners, names);
  /** The findings on objects that name one of these objects. */
  #referringTo = (names: Iterable<string>): readonly P[] =>
    this.#find('reference', place => place.references ?? [], names);
  #onNodes = (nodes: Iterable<string>): readonly P[] => this.#find('node', place => place.nodes, nodes);
  #inNamespace = (namespace: string): readonly P[] =>
    this.#find('namespace', place => (place.namespace === undefined ? [] : [place.namespace]), [namespace]);

  /** The findings in this namespace. If `namespace` is undefined, the findings in the whole cluster. */
  #inScope(namespace: string | undefined): readonly P[] {
    return namespace === undefined ? this.all : this.#inNamespace(namespace);
  }

  /** The findings on these objects, and on the objects that they own: a Deployment also stands for its Pods. */
  #aboutOrOwnedBy(refs: readonly Ref[]): readonly P[] {
    const names = refs.map(formatRef);
    return [...this.#about(names), ...this.#ownedBy(names)];
  }

  /** The findings on objects that the selectors of a place select. */
  #selectedBy({ selects = [] }: FindingPlace): readonly P[] {
    return selects.flatMap(({ kind, namespace, labels }) =>
      this.#inScope(namespace).filter(
        place => isSelectable(place, kind) && matches(labels, place.makes ?? place.labels),
      ),
    );
  }

  /** The findings on objects whose selectors select the place `to`. */
  #selecting(to: FindingPlace): readonly P[] {
    const { namespace } = to;
    return this.#inScope(namespace).filter(place =>
      place.selects?.some(
        selector =>
          isSelectable(to, selector.kind) &&
          (selector.namespace === undefined || selector.namespace === namespace) &&
          matches(selector.labels, to.makes ?? to.labels),
      ),
    );
  }

  /**
   * The findings for which `keysOf` returns one of these keys. The first search by a property builds an index, because
   * comparing each finding with all others would take too long.
   */
  #find(property: string, keysOf: (place: P) => Iterable<string>, keys: Iterable<string>): readonly P[] {
    const index = this.#indexes.get(property) ?? this.#indexBy(keysOf);
    this.#indexes.set(property, index);
    return [...keys].flatMap(key => index.get(key) ?? []);
  }

  #indexBy(keysOf: (place: P) => Iterable<string>): ReadonlyMap<string, readonly P[]> {
    const index = new Map<string, P[]>();
    for (const place of this.all)
      for (const key of keysOf(place)) {
        const found = index.get(key);
        if (found) found.push(place);
        else index.set(key, [place]);
      }
    return index;
  }
}

/**
 * Can a selector for objects of this kind select the place? A selector for Pods also selects controllers that create
 * Pods.
 */
const isSelectable = ({ kind, makes }: FindingPlace, selectedKind: string): boolean =>
  kind === selectedKind || (selectedKind === 'Pod' && makes !== undefined);
