import type { AnyDocument } from '../documents/document.ts';
import { EventsOf } from '../documents/events-of.ts';
import { type AnyResource, groupOf, kindOf, type Ref } from '../resources/resource.ts';
import type { Where } from '../resources/where.ts';
import type { Gap } from '../results/gap.ts';
import type { Dependency } from './dependency.ts';
import { type DocumentRequest, DocumentTable, type Read } from './document-table.ts';
import { GapError, type GapObserver, observeGaps, setObserver, throwGap } from './gap-error.ts';
import { anytime, type Interval, intervalOver, timeless } from './interval.ts';
import { type AnyObject, lastReadAt, type Table } from './table.ts';

/** Is told what a check reads while it examines one object, or what a fact for `derive` reads. */
interface ReadListener {
  /** Called before a list is read. Throws if the check did not declare the resource. */
  readonly beforeList: (table: Table) => void;
  /** Called before a document is read. Throws if the check did not declare the document. */
  readonly beforeDocument: (document: AnyDocument) => void;
  /** Called with the time of the evidence that was read. */
  readonly wasRead: (at: Interval) => void;
  /** Called if a document is not fetched yet. */
  readonly missing: (want: DocumentRequest) => void;
}

/** What a check may read. */
interface ReadOptions {
  /** Ids of resources and documents that the check declares: `apps/v1/Deployment`, `pods/log`. */
  readonly declared: ReadonlySet<string>;
  /** Called if the check reads a document that is not fetched yet. */
  readonly wanted: (want: DocumentRequest) => void;
}

/** Listens while a check examines its objects, one after the other. */
export class ExaminationReads implements ReadListener {
  /** The time of the evidence that was read for the current object. Begins with the time of the object. */
  now: Interval = anytime;
  /** The earliest time at which a compared age reaches its limit. */
  expires = Number.POSITIVE_INFINITY;
  /** Who listened before `begin`. */
  outer: { readonly listener: ReadListener; readonly observer: GapObserver | undefined } | undefined;
  readonly options: GapObserver & ReadOptions;

  constructor(options: GapObserver & ReadOptions) {
    this.options = options;
  }

  beforeList({ resource }: Table): void {
    if (!this.options.declared.has(resource.id)) throw undeclared(resource);
  }

  beforeDocument({ id }: AnyDocument): void {
    if (!this.options.declared.has(id))
      throw new UndeclaredRead(`${id} is read and not declared; add it to \`documents\``);
  }

  wasRead(at: Interval): void {
    this.now = intervalOver(this.now, at);
  }

  missing(want: DocumentRequest): void {
    this.options.wanted(want);
  }
}

/** A part of the evidence that a check read, for `explain --on`. */
export type ReadStep =
  | { readonly at: 'list'; readonly resource: AnyResource; readonly where: Where; readonly found: number }
  | { readonly at: 'object'; readonly on: Ref; readonly found: boolean }
  | { readonly at: 'document'; readonly want: DocumentRequest }
  | { readonly at: 'gap'; readonly gap: Gap };

/**
 * Thrown to end an examination that needs a document. The document is then fetched, and the examination starts again.
 */
export class DocumentNeeded extends Error {
  override readonly name = 'DocumentNeeded';
}

/** Thrown each time. An error of its own for each of thousands of documents takes long to create. */
const documentNeeded = new DocumentNeeded('a document has to be read first');

/**
 * The result of a fact for `derive`, with all evidence that its function has read. The function runs once for all
 * checks. But each check that uses the result is treated as if it had read this evidence itself.
 */
interface DerivedValue {
  readonly value: unknown;
  /** Undefined if the function threw nothing. The error is inside of an object, because it can be `undefined` too. */
  readonly thrown: { readonly error: unknown } | undefined;
  readonly gaps: readonly Gap[];
  readonly tables: ReadonlySet<Table>;
  readonly documents: ReadonlySet<AnyDocument>;
  /** The time of all this evidence. */
  readonly at: Interval;
  readonly dependency: Dependency;
  /** The last listener that accepted this evidence. It need not be asked again. */
  acceptedBy: ReadListener | undefined;
}

/** Thrown if a check reads evidence that the check does not declare. */
export class UndeclaredRead extends Error {
  override readonly name = 'UndeclaredRead';
}

/** The custom kinds for which a family stands. */
export interface FamilyMembers {
  readonly resources: readonly AnyResource[];
  /** An empty list. It has a gap if further kinds may be installed. */
  readonly others: Table;
}

/** Gives checks the evidence that they declare, and notes what they read. */
export class EvidenceReader {
  readonly #tables: ReadonlyMap<string, Table>;
  /** The results of facts, by the function of the fact. */
  readonly #derived = new Map<unknown, DerivedValue>();
  readonly #documents: DocumentTable;
  readonly #onRead: ((step: ReadStep) => void) | undefined;
  /** Listens to the current examination, or to the fact that is being computed. */
  #listener: ReadListener = { beforeList: () => {}, beforeDocument: () => {}, wasRead: () => {}, missing: () => {} };

  readonly #families: ReadonlyMap<string, FamilyMembers>;
  /** The latest time at which a list may have been read. */
  readonly newest: number;
  /** The list of events, if it is as new as the other evidence. */
  events: Table | undefined;
  /** If set, gets what is read. */
  dependencies: Set<Dependency> | undefined;

  /** `families` is by the id of the family. `onRead` is called for each part of the evidence that is read. */
  constructor(
    tables: readonly Table[],
    documents = new DocumentTable(),
    families: ReadonlyMap<string, FamilyMembers> = new Map(),
    onRead?: (step: ReadStep) => void,
  ) {
    this.#families = families;
    this.newest = lastReadAt(tables);
    this.#documents = documents;
    this.#onRead = onRead;
    this.#tables = new Map(
      [...tables, ...[...families.values()].map(({ others }) => others)].map(table => [table.resource.id, table]),
    );
  }

  /** The list of a resource. Throws if the plan does not read the resource. */
  table(resource: AnyResource): Table {
    const table = this.#tables.get(resource.id);
    if (!table) throw undeclared(resource);
    return table;
  }

  /** The list of a resource. For a family, the lists of its members follow. */
  tablesOf(resource: AnyResource): readonly Table[] {
    return this.withMembers([resource]).map(member => this.table(member));
  }

  /** Adds the members of each family. */
  withMembers<T extends { readonly id: string }>(evidence: readonly T[]): readonly (T | AnyResource)[] {
    return evidence.flatMap(each => [each, ...(this.#families.get(each.id)?.resources ?? [])]);
  }

  /** Finds an object in the declared evidence. A gap can hide the object, so the result must not decide a verdict. */
  find({ kind, namespace, name, group }: Ref, declared: ReadonlySet<string>): AnyObject | undefined {
    for (const [id, table] of this.#tables)
      if (
        declared.has(id) &&
        kindOf(table.resource) === kind &&
        (!table.resource.only || groupOf(table.resource) === group)
      )
        return table.peek({ namespace, name });
    return undefined;
  }

  /** The functions that checks call to read evidence. */
  readonly reader = {
    list: (resource: AnyResource, where: Where = {}): readonly AnyObject[] =>
      resource.family ? this.#listFamily(resource, where) : this.#list(resource, where),
    get: (resource: AnyResource, at: { readonly namespace?: string; readonly name: string }): AnyObject | undefined => {
      if (resource.family) throw new UndeclaredRead(`get needs one kind, found ${kindOf(resource)}; use list`);
      const table = this.#declaredTable(resource);
      this.dependencies?.add(table.dependencyOn(at.namespace));
      const object = this.#onRead ? this.#noteGap(() => table.get(at)) : table.get(at);
      this.#listener.wasRead(table.at);
      this.#onRead?.({ at: 'object', on: { kind: kindOf(resource), ...at }, found: object !== undefined });
      return object;
    },
    read: (document: AnyDocument, key: unknown): unknown => this.#readDocument({ document, key }),
    /** Returns the result of `fact`. The function is called once for all checks. */
    derive: (fact: (reader: unknown) => unknown): unknown => this.#derive(fact),
  };

  #listFamily(family: AnyResource, where: Where): readonly AnyObject[] {
    // This dependency becomes stale if a kind is installed or removed.
    this.dependencies?.add(this.table(family).dependencyOn(undefined));
    return this.withMembers([family]).flatMap(member => this.#list(member, where));
  }

  #list(resource: AnyResource, where: Where): readonly AnyObject[] {
    const table = this.#declaredTable(resource);
    this.dependencies?.add(table.dependencyOn(where.namespace ?? where.owner?.namespace));
    const objects = this.#onRead ? this.#noteGap(() => table.list(where)) : table.list(where);
    // An empty list of a custom kind can be old, or have no time at all. That must not blur the time of other evidence.
    if (table.objects.length > 0 || !(resource.family || resource.custom)) this.#listener.wasRead(table.at);
    this.#onRead?.({ at: 'list', resource, where, found: objects.length });
    return objects;
  }

  /** From now on, tells `reads` what a check reads, until `end`. */
  begin(reads: ExaminationReads): void {
    reads.outer = { listener: this.#listener, observer: setObserver(reads.options) };
    this.#listener = reads;
  }

  end({ outer }: ExaminationReads): void {
    if (!outer) return;
    setObserver(outer.observer);
    this.#listener = outer.listener;
  }

  /**
   * Returns a document. Throws a `GapError` if the document is a gap, and `DocumentNeeded` if it is not fetched yet.
   */
  #readDocument(want: DocumentRequest): unknown {
    this.#listener.beforeDocument(want.document);
    this.dependencies?.add(this.#documents.dependencyOn(want.document));
    const read = this.#fromListOfEvents(want) ?? this.#documents.find(want);
    if (!read) {
      this.#listener.missing(want);
      throw documentNeeded;
    }
    if (read.gap) {
      this.#onRead?.({ at: 'gap', gap: read.gap });
      throwGap(read.gap);
    }
    this.#listener.wasRead(read.at);
    this.#onRead?.({ at: 'document', want });
    return read.value;
  }

  /** Saves a request for each object with a finding. Undefined: the document has to be read. */
  #fromListOfEvents(want: DocumentRequest): Pick<Read, 'value' | 'gap' | 'at'> | undefined {
    const { document, key } = want;
    const table = document.id === EventsOf.id ? this.events : undefined;
    const { namespace = 'default' } = table ? (key as Ref) : {};
    if (!table?.isWhole(namespace) || this.#documents.has(want)) return undefined;
    this.dependencies?.add(table.dependencyOn(namespace));
    return { value: table.eventsAbout(key as Ref), gap: undefined, at: table.at };
  }

  /** The list of a resource. Throws if the check does not declare the resource. */
  #declaredTable(resource: AnyResource): Table {
    const table = this.table(resource);
    this.#listener.beforeList(table);
    return table;
  }

  /** Calls `read`, and tells `onRead` about the gap that ends the call. */
  #noteGap<T>(read: () => T): T {
    try {
      return read();
    } catch (error) {
      if (error instanceof GapError) this.#onRead?.({ at: 'gap', gap: error.gap });
      throw error;
    }
  }

  /** Returns the result of `fact`, as if the current check had called `fact` itself. */
  #derive(fact: (reader: unknown) => unknown): unknown {
    const derived = this.#derived.get(fact) ?? this.#compute(fact);
    this.dependencies?.add(derived.dependency);
    // The check must declare what `fact` has read. The gaps in this evidence are also gaps for the check.
    if (derived.acceptedBy !== this.#listener) {
      for (const table of derived.tables) this.#listener.beforeList(table);
      for (const document of derived.documents) this.#listener.beforeDocument(document);
      derived.acceptedBy = this.#listener;
    }
    this.#listener.wasRead(derived.at);
    const [gap] = derived.gaps;
    if (gap) throwGap(gap);
    if (derived.thrown) throw derived.thrown.error;
    return derived.value;
  }

  /** Calls `fact`, and keeps the result for other checks. Throws if `fact` needs documents that are not fetched yet. */
  #compute(fact: (reader: unknown) => unknown): DerivedValue {
    const gaps: Gap[] = [];
    const tables = new Set<Table>();
    const documents = new Set<AnyDocument>();
    let at = timeless;
    const missing: DocumentRequest[] = [];
    const listener: ReadListener = {
      beforeList: table => tables.add(table),
      beforeDocument: document => documents.add(document),
      wasRead: time => {
        at = intervalOver(at, time);
      },
      missing: want => missing.push(want),
    };
    // Each check may read other masked values, but all checks share this result. So `fact` may read none of them.
    const observer: GapObserver = { touched: gap => gaps.push(gap), keeps: new Set() };
    const dependency = { isStale: false, parts: new Set<Dependency>() };
    const reader = this.#readerNoting(dependency.parts);
    const outcome = this.#listenWith(listener, () => observeGaps(observer, () => this.#call(fact, reader)));

    for (const want of missing) this.#listener.missing(want);
    if (missing.length > 0) throw documentNeeded;
    const derived: DerivedValue = { ...outcome, gaps, tables, documents, at, dependency, acceptedBy: undefined };
    this.#derived.set(fact, derived);
    return derived;
  }

  /** A reader for a fact. The fact may keep the reader, and read more for a later check. */
  #readerNoting(dependencies: Set<Dependency>): unknown {
    const noting =
      (read: (first: any, second: any) => unknown) =>
      (first: unknown, second: unknown): unknown => {
        const outer = this.dependencies;
        this.dependencies = dependencies;
        try {
          return read(first, second);
        } finally {
          this.dependencies = outer;
        }
      };
    const { list, get, read, derive } = this.reader;
    return { list: noting(list), get: noting(get), read: noting(read), derive: noting(derive) };
  }

  /** Calls `fact`, and returns what the function returned or threw. */
  #call(fact: (reader: unknown) => unknown, reader: unknown): Pick<DerivedValue, 'value' | 'thrown'> {
    try {
      return { value: fact(reader), thrown: undefined };
    } catch (error) {
      return { value: undefined, thrown: { error } };
    }
  }

  /** Runs `work`. Until its end, this listener replaces the current listener. */
  #listenWith<T>(listener: ReadListener, work: () => T): T {
    const outer = this.#listener;
    this.#listener = listener;
    try {
      return work();
    } finally {
      this.#listener = outer;
    }
  }
}

const undeclared = (resource: AnyResource): UndeclaredRead =>
  new UndeclaredRead(`${resource.id} is read and not declared; add ${kindOf(resource)} to \`reads\``);
