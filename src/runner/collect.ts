import type { AnyDocument } from '../documents/document.ts';
import { EventsOf } from '../documents/events-of.ts';
import { type DocumentRequest, DocumentTable, documentGap, nameOf } from '../evidence/document-table.ts';
import { EvidenceReader, type FamilyMembers, type ReadStep } from '../evidence/evidence-reader.ts';
import { anytime } from '../evidence/interval.ts';
import type { Source } from '../evidence/source.ts';
import { type Collected, scatter, Table } from '../evidence/table.ts';
import { Cluster, CustomResourceDefinition, Event, Pod } from '../resources/index.ts';
import type { AnyResource } from '../resources/resource.ts';
import type { Gap } from '../results/gap.ts';
import { installedResources, membersOf } from './custom-kinds.ts';
import type { FindingTimes } from './finding-times.ts';
import { capabilityOf, type Plan } from './plan.ts';

/** One list of all namespaces costs less than the lists of more namespaces than these. */
const mostSingleNamespaces = 5;

/** Each watch keeps a connection open. Custom kinds beyond this number are listed again if a problem needs them. */
const mostWatchedKinds = 50;

interface NewLists {
  readonly lists: readonly Collected[];
  readonly mayLag: boolean;
}

/** Everything that a run has read, with its gaps. */
export class Evidence {
  documents = new DocumentTable();
  /** Set by a run that looks several times, so that a recording keeps the times. */
  findingTimes: FindingTimes | undefined;
  readonly #source: Source;
  readonly #plan: Plan;
  /** The namespaces of `-n`. Undefined: all namespaces. */
  readonly namespaces: readonly string[] | undefined;
  #tables = new Map<string, Table>();
  /** How many documents of each kind were fetched. `accept` sets the count of a kind back to 0. */
  #fetched = new Map<string, number>();
  #families: ReadonlyMap<string, FamilyMembers> = new Map();
  #reader: EvidenceReader | undefined;
  /** True once a look has wanted the events of single objects again, without the list of all events. */
  #areEventsOld = false;

  /** The resources whose lists come from a watch that may have missed changes. Such lists must not let a run pass. */
  lagging: ReadonlySet<AnyResource> = new Set();
  /** For each resource, the namespaces to list. Undefined: all. Without the map, every list has all namespaces. */
  readonly #listed: Map<string, readonly string[] | undefined> | undefined;

  /** With `isFrugal`, other namespaces than those of `-n` are only listed once a check wants them: see `listMissed`. */
  constructor(source: Source, plan: Plan, namespaces: readonly string[] | undefined, isFrugal = false) {
    this.#listed = isFrugal && namespaces && namespaces.length <= mostSingleNamespaces ? new Map() : undefined;
    this.#source = source;
    this.#plan = plan;
    this.namespaces = namespaces;
    // A resource that the run is not allowed to read gets an empty list with a gap.
    for (const resource of plan.withheld) {
      const { id, plural } = resource;
      const detail = `${plural} are not read: --allow ${capabilityOf(resource)}`;
      const gap = { of: id, reason: 'not-allowed', detail } as const;
      this.#tables.set(id, new Table({ resource, objects: [], gap, at: anytime }));
    }
  }

  /** All lists that the run reads, in the order of their ids. Lists that the user did not allow are left out. */
  get tables(): readonly Table[] {
    const withheld = new Set(this.#plan.withheld.map(({ id }) => id));
    return [...this.#tables]
      .filter(([id]) => !withheld.has(id))
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([, table]) => table);
  }

  /**
   * Checks read the evidence through this reader. The reader keeps the results of `derive`. After new lists were
   * read, these results are out of date, so a new reader is created.
   */
  get reader(): EvidenceReader {
    this.#reader ??= new EvidenceReader([...this.#tables.values()], this.documents, this.#families);
    this.#reader.events = this.#areEventsOld ? undefined : this.#tables.get(Event.id);
    return this.#reader;
  }

  /** Creates a reader that calls `onRead` for each part of the evidence that an examination reads. */
  readerFor(onRead: (step: ReadStep) => void): EvidenceReader {
    return new EvidenceReader([...this.#tables.values()], this.documents, this.#families, onRead);
  }

  /** Reads the lists of these resources. A list that was read before is read again. */
  async list(resources: readonly AnyResource[]): Promise<void> {
    this.#replace(await this.#collect(resources, true));
  }

  /** Lists the namespaces that checks wanted beyond those of `-n`. Returns the resources that were read again. */
  async listMissed(): Promise<readonly AnyResource[]> {
    const tables = this.tables.filter(({ missed }) => missed.size > 0);
    for (const { resource, missed, only = [] } of tables) {
      const wanted = [...only, ...missed];
      const named = wanted.filter(namespace => namespace !== undefined);
      const areFew = named.length === wanted.length && named.length <= 2 * mostSingleNamespaces;
      this.#listed?.set(resource.id, areFew ? named : undefined);
    }
    const resources = tables.map(({ resource }) => resource);
    if (resources.length > 0) await this.list(resources);
    return resources;
  }

  /** Watches the lists from now on, if the source can. */
  watch(): void {
    const [custom, builtin] = [true, false].map(wanted =>
      this.tables.filter(({ resource }) => !!resource.only === wanted),
    );
    const mostUsed = (custom ?? []).toSorted((a, b) => b.objects.length - a.objects.length).slice(0, mostWatchedKinds);
    this.#source.watches?.start([...(builtin ?? []), ...mostUsed].map(({ resource }) => resource));
  }

  /** Would the API server have to send objects of these resources again? Add-ons count as little. */
  causesLoad(resources: readonly AnyResource[]): boolean {
    const isListed = (resource: AnyResource): boolean =>
      resource.id !== Cluster.id && !resource.custom && !this.#source.watches?.covers(resource);
    return resources.some(resource => isListed(resource) && this.#tables.get(resource.id)?.objects.length);
  }

  /** The resources whose lists cost next to nothing. */
  get watched(): readonly AnyResource[] {
    return this.tables.map(({ resource }) => resource).filter(resource => this.#source.watches?.covers(resource));
  }

  /** Reads all lists of the plan. The custom kinds come last, because a cluster can have a thousand. */
  async listPlanned(): Promise<void> {
    await this.list(this.#plan.resources);
    await this.listFamilies(this.#plan.families);
  }

  /** Reads the lists of the installed members of these families, unless they are read already. */
  async listFamilies(families: readonly AnyResource[]): Promise<void> {
    if (families.length === 0) return;
    const installed = await this.installed(families);
    const members = membersOf(installed, await this.#definitions(), { ...this.#plan, families });
    this.#families = new Map([...members, ...this.#families]);
    await this.list(installed.filter(({ id }) => !this.#tables.has(id)));
  }

  /** Finds the installed members of these families. */
  async installed(families: readonly AnyResource[]): Promise<readonly AnyResource[]> {
    const definitions = await this.#definitions();
    const offered = (await this.#source.customKinds?.(!definitions.gap)) ?? [];
    return installedResources(definitions, offered, { ...this.#plan, families });
  }

  async #definitions(): Promise<Table> {
    if (!this.#tables.has(CustomResourceDefinition.id)) await this.list([CustomResourceDefinition]);
    return this.#tables.get(CustomResourceDefinition.id) as Table;
  }

  #collect(resources: readonly AnyResource[], mayLag: boolean): Promise<readonly Collected[]> {
    const { namespaces } = this;
    const listed = this.#listed;
    const only = ({ id, namespaced }: AnyResource): readonly string[] | undefined =>
      namespaced && listed ? (listed.has(id) ? listed.get(id) : namespaces) : undefined;
    // Objects with the same `pool` share their equal parts. This saves memory.
    const request = { namespaces, only, mayLag, keeps: this.#plan.keeps, pool: new Map<string, object>() };
    const watched = resources.filter(resource => mayLag && this.#source.watches?.covers(resource));
    this.lagging = new Set([...this.lagging, ...watched]);
    // The pages of a list come one after another, so the longest list has to begin first.
    const ordered = resources.toSorted((a, b) => Number(b.id === Pod.id) - Number(a.id === Pod.id));
    return Promise.all(ordered.map(resource => this.#source.collect(resource, request)));
  }

  /** Keeps these lists in place of earlier lists of the same resources. */
  #replace(lists: readonly Collected[]): void {
    const tables = lists.map(list => [list.resource.id, new Table(list, this.#tables.get(list.resource.id))] as const);
    this.#tables = new Map([...this.#tables, ...tables]);
    this.#reader = undefined;
  }

  /** Reads the documents that are not read yet. If a kind of document is over its budget, the document is a gap. */
  async fetch(wants: readonly DocumentRequest[]): Promise<void> {
    const missing = new Map(wants.filter(want => !this.documents.find(want)).map(want => [nameOf(want), want]));
    // Sorted, so that every run reads the same documents before the budget is spent. A sample is scattered over the namespaces.
    const sorted = [...missing]
      .map(([name, want]) => ({ name, want, rank: want.document.isSample ? scatter(name) : 0 }))
      .toSorted((a, b) => a.rank - b.rank || (a.name < b.name ? -1 : 1))
      .map(({ want }) => want);
    await Promise.all(
      sorted.map(async want => {
        const gap = this.#spendBudget(want);
        this.documents.add(want, gap ? { gap, at: anytime } : await this.#source.read(want));
      }),
    );
  }

  /** Counts a document against the budget of its kind. Returns a gap if the document is over budget or not allowed. */
  #spendBudget(want: DocumentRequest): Gap | undefined {
    const { id, budget, capability } = want.document;
    if (!this.#plan.allowed.has(capability))
      return documentGap(want, 'not-allowed', `${id} is not read: --allow ${capability}`);
    if (want.document.isAlwaysRead?.(want.key)) return undefined;
    const fetched = this.#fetched.get(id) ?? 0;
    if (fetched >= budget) return documentGap(want, 'budget', `more than ${budget} documents ${id} were requested`);
    this.#fetched.set(id, fetched + 1);
    return undefined;
  }

  /** Returns a function that brings back the present evidence. A run calls the function if a later look is cut short. */
  checkpoint(): () => void {
    const [tables, documents, findingTimes] = [this.#tables, this.documents, this.findingTimes?.copy()];
    const [families, lagging] = [this.#families, this.lagging];
    return () => {
      this.#families = families;
      this.lagging = lagging;
      this.#tables = tables;
      this.documents = documents;
      this.findingTimes = findingTimes;
      this.#reader = undefined;
    };
  }

  /** Reads these lists for another look. The evidence changes only with `accept`. */
  async readAgain(resources: readonly AnyResource[], mayLag: boolean): Promise<NewLists> {
    return { lists: await this.#collect(resources, mayLag), mayLag };
  }

  /**
   * Takes new lists. Forgets these kinds of documents, so that they are read again when a check asks for them.
   *
   * Returns false if one of the lists cannot be read now. All evidence of the last look then stays, because a gap would
   * hide findings that are already proven.
   */
  async accept({ lists, mayLag }: NewLists, documents: readonly AnyDocument[]): Promise<boolean> {
    const hasNewGap = lists.some(({ gap, resource }) => gap && !this.#tables.get(resource.id)?.gap);
    if (hasNewGap) return false;
    const kinds = new Set(documents.map(({ id }) => id));
    this.#areEventsOld =
      !lists.some(({ resource }) => resource.id === Event.id) && (this.#areEventsOld || kinds.has(EventsOf.id));
    this.documents = this.documents.without(kinds);
    this.#fetched = new Map([...this.#fetched].filter(([id]) => !kinds.has(id)));
    const definitions = this.#tables.get(CustomResourceDefinition.id)?.objects;
    this.#replace(lists);
    if (!mayLag) this.lagging = new Set();
    if (definitions !== this.#tables.get(CustomResourceDefinition.id)?.objects) {
      for (const { others } of this.#families.values()) others.dependencyOn(undefined).isStale = true;
      this.#families = new Map();
      await this.listFamilies(this.#plan.families);
    }
    return true;
  }
}
