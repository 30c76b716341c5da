import { groupBy } from '../group-by.ts';
import type { AnyResource, Event, Labels, Metadata, Ref } from '../resources/index.ts';
import { matches } from '../resources/matches.ts';
import type { Where } from '../resources/where.ts';
import type { Gap } from '../results/gap.ts';
import type { Dependency } from './dependency.ts';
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

/** The positions of the objects of some namespaces that follow each other. */
export interface Section {
  /** Stays the same from look to look, unless namespaces come or go. */
  readonly key: string;
  readonly namespaces: readonly (string | undefined)[];
  readonly start: number;
  readonly end: number;
}

/** The list of one resource, as a source gives it. */
export interface Collected {
  readonly resource: AnyResource;
  /** Decoded. If there is a gap, these are the objects that were seen. */
  readonly objects: readonly AnyObject[];
  /** If there is a gap, only the namespaces in `seen` are complete. */
  readonly gap?: Gap | undefined;
  readonly seen?: ReadonlySet<string>;
  /** Set if only these namespaces were asked for. */
  readonly only?: ReadonlySet<string> | undefined;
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
  /** Set if only these namespaces were asked for. */
  readonly only: ReadonlySet<string> | undefined;
  /** The namespaces beyond `only` that a check wanted to read. Undefined stands for all namespaces. */
  readonly missed = new Set<string | undefined>();
  readonly #byName: ReadonlyMap<string, ReadonlyMap<string, AnyObject>>;
  readonly #indexes: Map<string, Index>;
  #sections: ReadonlyMap<number, readonly Section[]> | undefined;
  /** Each namespace that was read has a dependency. The key undefined stands for the whole list. */
  readonly #dependencies = new Map<string | undefined, Dependency>();

  /** `earlier` is the same list in the look before. What depends on its changed namespaces becomes stale. */
  constructor({ resource, objects, gap, seen, only, at }: Collected, earlier?: Table) {
    this.resource = resource;
    this.at = at;
    this.seen = seen ?? new Set();
    this.only = only;
    const ordered = sorted(objects);
    const isUnchanged = earlier !== undefined && areSame(ordered, earlier.objects);
    this.objects = isUnchanged ? earlier.objects : Object.freeze(ordered);
    this.#byName = isUnchanged ? earlier.#byName : byName(ordered);
    this.#indexes = isUnchanged ? earlier.#indexes : new Map();
    this.gap = gap ?? this.#gapOfRepeatedObjects();
    if (!earlier) return;
    const hasSameGaps =
      !this.gap === !earlier.gap && this.seen.size === earlier.seen.size && only?.size === earlier.only?.size;
    for (const [namespace, dependency] of earlier.#dependencies) {
      const objectsIn = (table: Table): readonly AnyObject[] => [
        ...(table.#byName.get(namespace ?? '')?.values() ?? []),
      ];
      const isSame = isUnchanged || (namespace !== undefined && areSame(objectsIn(this), objectsIn(earlier)));
      if (isSame && hasSameGaps) this.#dependencies.set(namespace, dependency);
      else dependency.isStale = true;
    }
  }

  /** The sections that begin within these positions. */
  sectionsFrom(from: number, to: number): readonly Section[] {
    this.#sections ??= groupBy(sectionsOf(this.objects), ({ start }) => Math.floor(start / objectsOfSection));
    const [first, last] = [from, Math.min(to, this.objects.length)].map(at => Math.floor(at / objectsOfSection));
    const found: Section[] = [];
    for (let i = first ?? 0; i <= (last ?? 0); i++)
      for (const section of this.#sections.get(i) ?? [])
        if (section.start >= from && section.start < to) found.push(section);
    return found;
  }

  /** Stands for the objects of a namespace, or without a namespace for all objects. */
  dependencyOn(namespace: string | undefined): Dependency {
    const key = this.resource.namespaced ? namespace : undefined;
    const known = this.#dependencies.get(key);
    if (known) return known;
    const dependency = { isStale: false };
    this.#dependencies.set(key, dependency);
    return dependency;
  }

  /** Can `list` answer for this namespace? Without a namespace: for all namespaces. */
  isWhole(namespace?: string): boolean {
    return this.#isListed(namespace) && !this.gapIn(namespace);
  }

  #isListed(namespace: string | undefined): boolean {
    return !this.only || (namespace !== undefined && this.only.has(namespace));
  }

  /** The events about an object, if this is the list of events. */
  eventsAbout({ kind, namespace = 'default', name }: Ref): readonly AnyObject[] {
    const subjectOf = (event: AnyObject): string => {
      const { involvedObject: about } = event as Event;
      return `${about?.kind} ${event.metadata.namespace}/${about?.name}`;
    };
    return this.#index('involvedObject', subjectOf).get(refKey({ kind, namespace, name })) ?? [];
  }

  /** Throws if a check reads a namespace that was not asked for. The run then lists it, and examines again. */
  #assertListed(namespace: string | undefined): void {
    if (this.#isListed(namespace)) return;
    this.missed.add(namespace);
    const { id, plural } = this.resource;
    throwGap({ of: id, reason: 'interrupted', detail: `the ${plural} of other namespaces were not read` });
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
    this.#assertListed(at.namespace ?? '');
    const gap = this.gapIn(this.resource.namespaced ? (at.namespace ?? '') : undefined);
    return gap ? throwGap(gap) : undefined;
  }

  /** Like `get`, but also returns undefined if a gap may hide the object. So the result must not decide a verdict. */
  peek(at: { readonly namespace?: string | undefined; readonly name: string }): AnyObject | undefined {
    return this.#byName.get((this.resource.namespaced && at.namespace) || '')?.get(at.name);
  }

  /** The objects that match all fields of `where`. Throws if there is a gap in the namespace. */
  list(where: Where = {}): readonly AnyObject[] {
    this.#assertListed(where.namespace ?? where.owner?.namespace);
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

/** Returns the latest time at which any of these lists may have been read. Without a known time, returns -Infinity. */
export const lastReadAt = (tables: readonly Table[]): number =>
  Math.max(...tables.map(({ at }) => at.to).filter(Number.isFinite));

const objectsOfSection = 200;

/** Small namespaces share a section. Their names decide where a section begins, so that new objects move no border. */
function sectionsOf(objects: readonly AnyObject[]): readonly Section[] {
  const counts = [...groupBy(objects, inNamespace)].map(([namespace, { length }]) => ({ namespace, length }));
  const together = 2 ** Math.max(0, Math.round(Math.log2((objectsOfSection * counts.length) / objects.length)));
  const sections: { namespaces: (string | undefined)[]; start: number; end: number }[] = [];
  for (const { namespace, length } of counts) {
    const last = sections.at(-1);
    const start = last?.end ?? 0;
    if (last && scatter(namespace ?? '') % together !== 0) {
      last.namespaces.push(namespace);
      last.end += length;
    } else sections.push({ namespaces: [namespace], start, end: start + length });
  }
  return sections.map(section => ({ ...section, key: section.namespaces.join() }));
}

/** A number that differs for similar names. */
export function scatter(name: string): number {
  let sum = 0;
  for (let i = 0; i < name.length; i++) sum = (sum * 31 + name.charCodeAt(i)) % 1_000_003;
  return sum;
}

function byName(objects: readonly AnyObject[]): ReadonlyMap<string, ReadonlyMap<string, AnyObject>> {
  const namespaces = new Map<string, Map<string, AnyObject>>();
  for (const object of objects) {
    const { namespace = '', name } = object.metadata;
    namespaces.set(namespace, (namespaces.get(namespace) ?? new Map<string, AnyObject>()).set(name, object));
  }
  return namespaces;
}

/** Each change of an object changes its resourceVersion. Objects without one are the same only if they are identical. */
function areSame(objects: readonly AnyObject[], others: readonly AnyObject[]): boolean {
  if (objects.length !== others.length) return false;
  for (const [i, object] of objects.entries()) {
    const other = others[i] as AnyObject;
    if (object === other) continue;
    const { resourceVersion, uid } = object.metadata;
    if (!resourceVersion || resourceVersion !== other.metadata.resourceVersion || uid !== other.metadata.uid)
      return false;
  }
  return true;
}

const inNamespace = (object: AnyObject): string | undefined => object.metadata.namespace;
export const keyOf = ({ namespace, name }: { namespace?: string | undefined; name: string }): string =>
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
