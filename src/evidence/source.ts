import type { AnyResource, Capability } from '../resources/index.ts';
import type { Gap } from '../results/gap.ts';
import type { CustomKind } from '../sdk/custom-resources/resources.ts';
import type { DocumentAnswer, DocumentRequest } from './document-table.ts';
import type { RecordedFindingTimes } from './finding-time.ts';
import type { Collected } from './table.ts';

/** What a source needs to know to list a resource. */
export interface CollectRequest {
  /** Namespaces of `-n`. If the list of all namespaces is refused, the source lists these namespaces one by one. */
  readonly namespaces?: readonly string[] | undefined;
  /** Masked values that selected checks may read. */
  readonly keeps: ReadonlySet<string>;
  /** Parts that many objects have in common, by their text. Each part is kept in memory once. */
  readonly pool?: Map<string, object>;
  /** The namespaces that are enough for a resource. Undefined: all. A source may list all namespaces in any case. */
  readonly only?: ((resource: AnyResource) => readonly string[] | undefined) | undefined;
  /** True: a watched list may lack the latest changes. Such a list must not decide how a run ends. */
  readonly mayLag?: boolean;
}

/** Keeps lists up to date, so that reading them again costs next to nothing. */
export interface Watches {
  /** Watches these resources from now on. */
  start(resources: readonly AnyResource[]): void;
  /** Is the resource watched? The answer becomes no if the watch is refused, or fails again and again. */
  covers(resource: AnyResource): boolean;
  /** Calls `listener` for each change of an object. Returns the function that ends this. */
  onChange(listener: (resource: AnyResource, namespace: string | undefined) => void): () => void;
}

/** A live cluster, a recording or a fixture. All sources give equal objects for equal clusters. */
export interface Source {
  readonly kind: 'live' | 'snapshot' | 'fixture';
  /** The source in words: `context kind-lab (https://127.0.0.1:6443)`. */
  readonly target: string;
  /** A short name for suites and labels. */
  readonly cluster: string;
  /** Sentences about this source for the reader of a report. */
  readonly notes: readonly string[];
  /** Capabilities of the run that was recorded. Absent if they are not known. */
  readonly allowed?: readonly Capability[];
  /** When a recorded run saw its findings. Absent if the run looked only once. */
  readonly sightings?: RecordedFindingTimes | undefined;
  /**
   * Is this evidence missing only because an earlier version of kubefault made the recording? `addedIn` is the version
   * that added the check. Absent for other sources.
   */
  readonly isTooOldFor?: (gap: Gap, addedIn: string | undefined) => boolean;
  /**
   * The custom kinds of which the source knows without their definitions, in the version in which it has their objects.
   * `areDefined`: all CustomResourceDefinitions were read, so the answer is worth no request.
   */
  readonly customKinds?: ((areDefined: boolean) => Promise<readonly CustomKind[]>) | undefined;
  /** Absent: the source cannot watch. */
  readonly watches?: Watches | undefined;
  /** Lists a resource. A refused list is a gap and no error. */
  collect(resource: AnyResource, request: CollectRequest): Promise<Collected>;
  /** Reads a document. A refused or missing document is a gap and no error. */
  read(want: DocumentRequest): Promise<DocumentAnswer>;
  close(): Promise<void>;
}
