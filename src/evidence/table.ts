import { groupBy } from '../group-by.ts';
import type { AnyResource, Labels, Metadata, Ref } from '../resources/index.ts';
import { matches } from '../resources/matches.ts';
import type { Where } from '../resources/where.ts';
import type { Gap } from '../results/gap.ts';
import { throwGap } from './gap-error.ts';
import type { Interval } from './interval.ts';

export interface AnyObject {
  readonly kind: string;
  readonly apiVersion: string;
  readonly metadata: Metadata;
}

/** Objects by one of their properties. By namespace, the key `shop` leads to all objects of namespace `shop`. */
type Index = ReadonlyMap<string | undefined, readonly AnyObject[]>;

/** Objects that match some fields of a `Where`. */
interface Candidates {
  readonly objects: readonly AnyObject[];
  /** How many fields they match. */
  readonly satisfies: number;
}

/** The list of one resource, as a source gives it. */
export interface Collected {
  readonly resource: AnyResource;
  /** Decoded. If there is a gap, these are the objects that were seen. */
  readonly objects: readonly AnyObject[];
  /** If there is a gap, only the namespaces in `seen` are complete. */
  readonly gap?: Gap | undefined;
  readonly seen?: ReadonlySet<string>;
  /** When the list was answered. */
  readonly at: Interval;
}

/** The objects of one resource, and the gaps. Reading a namespace with a gap throws a `GapError`. */
export class Table {
  readonly resource: AnyResource;
  readonly objects: readonly AnyObject[];
  readonly gap: Gap | undefined;
  readonly at: Interval;
  /** Complete namespaces, if the resource has a gap. */
  readonly seen: ReadonlySet<string>;
  readonly #byName = new Map<string, Map<string, AnyObject>>();
  readonly #indexes = new Map<string, Index>();

  constructor({ resource, objects, gap, seen, at }: Collected) {
    this.resource = resource;
    this.objects = Object.freeze(sorted(objects));
    this.at = at;
    this.seen = seen ?? new Set();
    for (const object of this.objects) {
      const { namespace = '', name } = object.metadata;
      const named = this.#byName.get(namespace) ?? new Map<string, AnyObject>();
      this.#byName.set(namespace, named.set(name, object));
    }
    this.gap = gap ?? this.#gapOfRepeatedObjects();
  }

  /**
   * Returns a gap if the list has one object more than once. The server may then have sent one page in place of
   * another, so that other objects are missing.
   */
  #gapOfRepeatedObjects(): Gap | undefined {
    const count = [...this.#byName.values()].reduce((left, { size }) => left - size, this.objects.length);
    if (count === 0) return undefined;
    const { id, plural } = this.resource;
    return { of: id, reason: 'malformed', detail: `the list of ${plural} has ${count} duplicate objects` };
  }

  /**
   * The gap in this namespace. Undefined if the namespace was seen in full. Without a namespace, the gap in any
   * namespace.
   */
  gapIn(namespace?: string): Gap | undefined {
    if (!this.gap || (namespace !== undefined && this.seen.has(namespace))) return undefined;
    return namespace === undefined ? this.gap : { ...this.gap, namespace };
  }

  /** Finds an object by its name. Undefined if the object does not exist. Throws if a gap may hide the object. */
  get(at: { readonly namespace?: string | undefined; readonly name: string }): AnyObject | undefined {
    const found = this.peek(at);
    if (found) return found;
    const gap = this.gapIn(this.resource.namespaced ? (at.namespace ?? '') : undefined);
    return gap ? throwGap(gap) : undefined;
  }

  /** Like `get`, but also returns undefined if a gap may hide the object. So the result must not decide a verdict. */
  peek(at: { readonly namespace?: string | undefined; readonly name: string }): AnyObject | undefined {
    return this.#byName.get((this.resource.namespaced && at.namespace) || '')?.get(at.name);
  }

  /** The objects that match all fields of `where`. Throws if there is a gap in the namespace. */
  list(where: Where = {}): readonly AnyObject[] {
    const gap = this.gapIn(where.namespace);
    if (gap) throwGap(gap);
    const { namespace, node, owner, labels } = where;
    const matchLabels = labels?.matchLabels ?? {};
    const wanted =
      Object.keys(matchLabels).length +
      Number(namespace !== undefined) +
      Number(node !== undefined) +
      Number(owner !== undefined);
    const isByIndex = !labels?.matchExpressions?.length;
    // Each list contains all wanted objects, and others. The shortest list is the fastest to filter.
    let shortest = this.objects;
    for (const { objects, satisfies } of this.#candidates(where, matchLabels)) {
      if (isByIndex && satisfies === wanted) return objects.slice();
      if (objects.length < shortest.length) shortest = objects;
    }
    return this.#filter(shortest, where);
  }

  /** For fields of `where`, finds the objects that match one field. The namespace only counts if there is no other. */
  #candidates({ namespace, node, owner }: Where, matchLabels: Labels): readonly Candidates[] {
    const found: Candidates[] = [];
    for (const key of Object.keys(matchLabels)) {
      const objects = this.#indexOfLabel(key, namespace).get(matchLabels[key]) ?? [];
      found.push({ objects, satisfies: namespace === undefined ? 1 : 2 });
    }
    if (owner !== undefined) {
      const objects = this.#index('owner', this.#owner).get(refKey(owner)) ?? [];
      // An owner has the namespace of its objects.
      found.push({ objects, satisfies: namespace !== undefined && owner.namespace === namespace ? 2 : 1 });
    }
    if (node !== undefined) found.push({ objects: this.#index('node', this.#node).get(node) ?? [], satisfies: 1 });
    if (namespace !== undefined && found.length === 0)
      found.push({ objects: this.#index('namespace', inNamespace).get(namespace) ?? [], satisfies: 1 });
    return found;
  }

  /** Returns those of the objects that match all fields of `where`. */
  #filter(objects: readonly AnyObject[], { namespace, node, owner, labels }: Where): readonly AnyObject[] {
    if (namespace === undefined && node === undefined && owner === undefined && !labels) return objects;
    const ownerKey = owner && refKey(owner);
    return objects.filter(
      object =>
        (namespace === undefined || object.metadata.namespace === namespace) &&
        (node === undefined || this.#node(object) === node) &&
        (ownerKey === undefined || this.#owner(object) === ownerKey) &&
        (!labels || matches(labels, object.metadata.labels)),
    );
  }

  #node = (object: AnyObject): string | undefined => this.resource.links?.(object).node;

  #owner = (object: AnyObject): string | undefined => {
    const owner = this.resource.links?.(object).owner;
    return owner && refKey(owner);
  };

  #indexOfLabel(key: string, namespace: string | undefined): Index {
    const valueOf = (object: AnyObject): string | undefined => object.metadata.labels?.[key];
    if (namespace === undefined) return this.#index(`label ${key}`, valueOf);
    const objects = this.#index('namespace', inNamespace).get(namespace) ?? [];
    return this.#index(`label ${key} in ${namespace}`, valueOf, objects);
  }

  /** Returns the index with this name. Builds the index at the first call. */
  #index(name: string, valueOf: (object: AnyObject) => string | undefined, objects = this.objects): Index {
    const index = this.#indexes.get(name) ?? groupBy(objects, valueOf);
    this.#indexes.set(name, index);
    return index;
  }
}

const inNamespace = (object: AnyObject): string | undefined => object.metadata.namespace;
const keyOf = ({ namespace, name }: { namespace?: string | undefined; name: string }): string =>
  `${namespace ?? ''}/${name}`;
const refKey = ({ kind, namespace, name }: Ref): string => `${kind} ${namespace ?? ''}/${name}`;

/** Sorts objects by their names, so that the order of pages and files cannot change a report. Most lists are sorted. */
function sorted(objects: readonly AnyObject[]): readonly AnyObject[] {
  let last = '';
  const isSorted = objects.every(({ metadata }) => {
    const key = keyOf(metadata);
    const isNext = last <= key;
    last = key;
    return isNext;
  });
  if (isSorted) return objects.slice();
  const named = objects.map(object => ({ key: keyOf(object.metadata), object }));
  return named.toSorted((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0)).map(({ object }) => object);
}
