import { basename } from 'node:path';
import { decode } from '../../decoding/decode.ts';
import { toDocumentAnswer } from '../../decoding/to-document-answer.ts';
import { hidden } from '../../documents/hidden.ts';
import { EventsOf, PodLog, type PodLogKey, PodLogSample } from '../../documents/index.ts';
import {
  type DocumentAnswer,
  type DocumentRequest,
  documentGap,
  nameOf,
  notRecorded,
} from '../../evidence/document-table.ts';
import { throwGap } from '../../evidence/gap-error.ts';
import type { Interval } from '../../evidence/interval.ts';
import type { CollectRequest, Source } from '../../evidence/source.ts';
import type { AnyObject, Collected } from '../../evidence/table.ts';
import { groupBy } from '../../group-by.ts';
import { APIService, isApiAbsent } from '../../resources/api-service.ts';
import { isDropped } from '../../resources/field-path.ts';
import { type AnyResource, Cluster, Event, kindOf, type Pod, type Ref } from '../../resources/index.ts';
import { Malformed } from '../../resources/malformed.ts';
import { formatRef, toRef } from '../../resources/to-ref.ts';
import type { Gap } from '../../results/gap.ts';
import { customKindsIn, isOf, type RawObject } from '../raw-object.ts';
import { type Coverage, remedyFor } from './coverage.ts';
import type { RecordedLog } from './logs.ts';
import { resourceVersionOf } from './object-times.ts';

/** The content of a recording that was made by another program than kubefault. */
export interface Recording {
  /** For reports: `support bundle`. */
  readonly title: string;
  readonly objects: readonly RawObject[];
  readonly coverageOf: (resource: AnyResource) => Coverage;
  /** The version of the API server. Undefined if it was not recorded. */
  readonly version: string | undefined;
  readonly logOf: (key: PodLogKey) => RecordedLog | undefined;
  /** The answers of the API server to /readyz and /livez, by the name of the endpoint. */
  readonly health?: ReadonlyMap<string, string>;
  /** Some values are replaced by texts that match `hidden`. */
  readonly hasHiddenValues: boolean;
  /** Sentences for the reader of a report. */
  readonly notes: readonly string[];
  /** When the newest file was written, in milliseconds since the epoch. */
  readonly modified: number;
}

/** Gives checks the content of a recording. Everything that was not recorded completely is a gap. */
export class RecordingSource implements Source {
  readonly kind = 'snapshot';
  readonly target: string;
  readonly cluster: string;
  readonly notes: readonly string[];
  readonly #recording: Recording;
  readonly #at: Interval;
  #byKind: ReadonlyMap<unknown, readonly RawObject[]> | undefined;
  #namespacesWithAllLogs: ReadonlySet<string> | undefined;

  /** @param at when the recording was made */
  constructor(path: string, recording: Recording, at: Interval) {
    this.#recording = recording;
    this.#at = at;
    this.target = `${recording.title} ${path}`;
    this.cluster = basename(path);
    this.notes = [noteOnTime(at), ...recording.notes];
  }

  readonly customKinds: Source['customKinds'] = () => Promise.resolve(customKindsIn(this.#recording.objects));

  close(): Promise<void> {
    return Promise.resolve();
  }

  collect(resource: AnyResource, request: CollectRequest): Promise<Collected> {
    return Promise.resolve(resource.id === Cluster.id ? this.#cluster() : this.#collect(resource, request));
  }

  read(request: DocumentRequest): Promise<DocumentAnswer> {
    const isLog = request.document.id === PodLog.id || request.document.id === PodLogSample.id;
    if (isLog) return Promise.resolve(this.#logOrGap(request, request.key as PodLogKey));
    if (request.document.id === EventsOf.id) return Promise.resolve(this.#eventsOrGap(request, request.key as Ref));
    return Promise.resolve(this.#healthOrGap(request));
  }

  /** Answers /readyz and /livez. Any other document was not recorded. */
  #healthOrGap(request: DocumentRequest): DocumentAnswer {
    const { id } = request.document;
    const text = this.#recording.health?.get(id) ?? '';
    const isHealthy = /^\w+ check passed$/m.test(text);
    if (isHealthy) return toDocumentAnswer(request, { status: 200, text }, this.#at);
    const hasFailedCheck = /^\[-\]/m.test(text);
    if (hasFailedCheck) return toDocumentAnswer(request, { status: 500, text }, this.#at);
    const isHealth = ['readyz', 'livez'].includes(id);
    return notRecorded(request, isHealth ? `record it: kubectl get --raw '/${id}?verbose' > ${id}.txt` : undefined);
  }

  /** The object `Cluster`, which has the version of the API server. */
  #cluster(): Collected {
    const { version } = this.#recording;
    if (version !== undefined)
      return {
        resource: Cluster,
        objects: [decode(Cluster, { metadata: { name: 'cluster' }, version })],
        at: this.#at,
      };
    const gap: Gap = {
      of: Cluster.id,
      reason: 'not-recorded',
      detail: 'the version of the cluster was not recorded',
      remedy: 'record it: kubectl version -o json > version.json',
    };
    return { resource: Cluster, objects: [], gap, at: this.#at };
  }

  /** Decodes the objects of a resource. If the list is incomplete, or if an object is malformed, there is a gap. */
  #collect(resource: AnyResource, request: CollectRequest): Collected {
    const coverage = this.#recording.coverageOf(resource);
    const isComplete = coverage.isComplete || this.#isNotServed(resource);
    let gap: Gap | undefined = isComplete ? undefined : { of: resource.id, reason: 'not-recorded', ...coverage.gap };
    let completeNamespaces = coverage.namespaces;
    const objects: AnyObject[] = [];
    for (const recorded of this.#newest(resource)) {
      let hiddenPaths: readonly PathInObject[] = [];
      try {
        const raw = copyOf(recorded);
        if (this.#recording.hasHiddenValues) hiddenPaths = hiddenPathsIn(raw);
        if (hiddenPaths.some(path => identifyingPaths.has(path.join('.'))))
          throw new Malformed('the name of an object is hidden');
        objects.push(decodeWithGaps(resource, raw, hiddenPaths, request));
      } catch (error) {
        if (!(error instanceof Malformed)) throw error;
        // The namespace of this object may be unknown. So no namespace counts as complete.
        const detail = `${resource.plural} in ${this.target}: ${error.message}`;
        gap = { of: resource.id, reason: hiddenPaths.length > 0 ? 'masked' : 'malformed', detail };
        completeNamespaces = new Set();
      }
    }
    return { resource, objects, ...(gap && { gap, seen: completeNamespaces }), at: this.#at };
  }

  /** Is a custom resource certainly not installed? */
  #isNotServed(resource: AnyResource): boolean {
    if (!resource.custom || resource.only || !this.#recording.coverageOf(APIService).isComplete) return false;
    return isApiAbsent(
      resource,
      this.#recording.objects.filter(object => isOf(APIService, object)),
    );
  }

  /** Returns the objects of a resource. If an object was recorded more than once, its newest version counts. */
  #newest(resource: AnyResource): Iterable<RawObject> {
    const newest = new Map<string, RawObject>();
    this.#byKind ??= groupBy(this.#recording.objects, ({ kind }) => kind);
    for (const object of this.#byKind.get(kindOf(resource)) ?? []) {
      if (!isOf(resource, object)) continue;
      const key = `${String(object.metadata?.namespace)}/${String(object.metadata?.name)}`;
      const other = newest.get(key);
      if (!other || resourceVersionOf(object) >= resourceVersionOf(other)) newest.set(key, object);
    }
    return newest.values();
  }

  #logOrGap(request: DocumentRequest, key: PodLogKey): DocumentAnswer {
    const log = this.#recording.logOf(key);
    if (!log) return this.#hasLogsOfHealthyPods(key.namespace) ? this.#lostLog(request) : notRecorded(request);
    const { status, text } = log;
    // Some errors of the kubelet are an answer too, for example that the container is waiting to start.
    if (status !== 200 && !request.document.answers?.({ status, text })) return this.#lostLog(request);
    const at = this.#at;
    if (status === 200 && log.mayMissEnd) {
      const detail = `${nameOf(request)}: the end of the log may not have been recorded`;
      return { gap: documentGap(request, 'truncated', detail), at };
    }
    const { answer, gap } = toDocumentAnswer(request, { status, text }, at);
    if (gap) return { gap, at };
    const { hasHiddenValues } = this.#recording;
    return { answer: { ...answer, cut: log.mayMissStart, untimed: !log.hasTimestamps, hides: hasHiddenValues }, at };
  }

  /** The answer for a log that the recording should have. Even for a sample, such a log is a gap. */
  #lostLog(request: DocumentRequest): DocumentAnswer {
    if (!request.document.isSample) return notRecorded(request);
    return { gap: documentGap(request, 'truncated', `${nameOf(request)} is missing in the recording`), at: this.#at };
  }

  /** Was the recording meant to have all logs of this namespace? Many recordings have only the logs of failing Pods. */
  #hasLogsOfHealthyPods(namespace: string): boolean {
    const { objects, logOf } = this.#recording;
    this.#namespacesWithAllLogs ??= new Set(
      objects.flatMap(({ kind, metadata, status }) => {
        const { containerStatuses: all } = (kind === 'Pod' ? (status ?? {}) : {}) as NonNullable<Pod['status']>;
        const key = { namespace: String(metadata?.namespace), pod: String(metadata?.name) };
        const isHealthy = Array.isArray(all) && all.every(each => each?.ready === true && each.restartCount === 0);
        return isHealthy && logOf({ ...key, container: all[0]?.name ?? '' }) ? key.namespace : [];
      }),
    );
    return this.#namespacesWithAllLogs.has(namespace);
  }

  #eventsOrGap(request: DocumentRequest, involved: Ref): DocumentAnswer {
    try {
      return this.#events(request, involved);
    } catch (error) {
      // If an object is nested too deeply, JSON.stringify throws a RangeError.
      if (!(error instanceof Malformed || error instanceof RangeError)) throw error;
      return { gap: documentGap(request, 'malformed', `${nameOf(request)}: ${error.message}`), at: this.#at };
    }
  }

  /**
   * Answers with the Events about one object, as the API server answers to a field selector.
   *
   * @throws Malformed
   */
  #events(request: DocumentRequest, { kind, namespace = 'default', name }: Ref): DocumentAnswer {
    const at = this.#at;
    const { hasHiddenValues, coverageOf } = this.#recording;
    const coverage = coverageOf(Event);
    if (!coverage.isComplete && !coverage.namespaces.has(namespace)) {
      const { detail, remedy } = coverage.gap;
      return { gap: documentGap(request, 'not-recorded', `${nameOf(request)}: ${detail}`, remedy), at };
    }
    const maskedGap = (detail: string): Gap => documentGap(request, 'masked', `${nameOf(request)}: ${detail}`);
    const items: unknown[] = [];
    for (const event of this.#newest(Event)) {
      if (event.metadata?.namespace !== namespace) continue;
      const involved = event['involvedObject'] as { readonly kind?: unknown; readonly name?: unknown } | undefined;
      // If one of these texts is hidden, nobody knows whether the Event is about the wanted object.
      const identifying = [involved, involved?.kind, involved?.name];
      if (hasHiddenValues && identifying.some(text => typeof text === 'string' && hidden.test(text)))
        return { gap: maskedGap('the involvedObject of an event is hidden in the recording'), at };
      if (involved?.kind === kind && involved.name === name) items.push(copyOf(event));
    }
    const hiddenPaths = hasHiddenValues ? hiddenPathsIn(items) : [];
    const { answer, gap } = toDocumentAnswer(request, { status: 200, text: JSON.stringify({ items }) }, at);
    if (gap) return { gap, at };
    const json = withGaps(
      answer.json,
      hiddenPaths.map(path => ['items', ...path]),
      () => throwGap(maskedGap('a part of an event is hidden in the recording')),
    );
    return { answer: { ...answer, json }, at };
  }
}

/** Tells the reader of a report when the cluster was recorded, and what follows from that. */
function noteOnTime({ from, to }: Interval): string {
  const formatted = (time: number): string => `${new Date(time).toISOString().slice(0, 19)}Z`;
  if (to === Number.POSITIVE_INFINITY)
    return `Recorded after ${formatted(from)}. The exact time is unknown, because the files are older than their objects: give --captured-at.`;
  return `Recorded between ${formatted(from)} and ${formatted(to)}: a problem that may be younger than the grace of its check is reported as inconclusive.`;
}

/**
 * Copies an object, because decoding changes the object.
 *
 * @throws Malformed
 */
function copyOf(object: RawObject): RawObject {
  try {
    return structuredClone(object);
  } catch {
    throw new Malformed('an object is nested too deeply');
  }
}

/** If one of these fields is hidden, the object cannot be identified. The empty path stands for the whole object. */
const identifyingPaths = new Set(['', 'kind', 'apiVersion', 'metadata', 'metadata.name', 'metadata.namespace']);

/**
 * Decodes an object. Its hidden values become gaps. A missing status becomes a gap too, if the API server always sends
 * one. A program such as `kubectl neat` has removed it.
 *
 * @throws Malformed
 */
function decodeWithGaps(
  resource: AnyResource,
  raw: RawObject,
  hiddenPaths: readonly PathInObject[],
  { keeps, pool }: CollectRequest,
): AnyObject {
  const hasLostStatus = resource.hasStatus && raw['status'] === undefined;
  const object = decode(resource, hasLostStatus ? { ...raw, status: {} } : raw, keeps, pool);
  const withHiddenValues = withGaps(object, hiddenPaths, path =>
    throwGap({
      of: resource.id,
      key: path.join('.'),
      reason: 'masked',
      detail: `${path.join('.')} of ${formatRef(toRef(object))} is hidden in the recording`,
    }),
  );
  if (!hasLostStatus) return withHiddenValues;
  return withGaps(withHiddenValues, [['status']], () =>
    throwGap({
      of: resource.id,
      key: 'status',
      reason: 'not-recorded',
      detail: `the status of ${formatRef(toRef(object))} was not recorded`,
      remedy: remedyFor(resource),
    }),
  );
}

/** `['spec', 'containers', 0, 'image']` */
type PathInObject = readonly (string | number)[];

/** The path from a value to the value itself. */
const itself: PathInObject = [];

/** The most levels of nesting in an object. Decoding accepts fewer. */
const deepestNesting = 300;

/**
 * Finds the hidden strings in a value, such as `***HIDDEN***`, and returns their paths. If the name of a field is
 * hidden, the whole object around the field counts as hidden.
 *
 * Removes nulls from the lists in the value, because decoding removes them too. Otherwise the indexes in the paths
 * would be wrong after decoding.
 *
 * @throws Malformed
 */
function hiddenPathsIn(value: unknown, depth = 0): readonly PathInObject[] {
  if (typeof value === 'string') return hidden.test(value) ? [itself] : [];
  if (typeof value !== 'object' || value === null) return [];
  if (depth > deepestNesting) throw new Malformed('an object is nested too deeply');
  const pathsBelow = (key: string | number, field: unknown): readonly PathInObject[] =>
    hiddenPathsIn(field, depth + 1).map(path => [key, ...path]);
  if (Array.isArray(value)) {
    if (value.includes(null)) value.splice(0, value.length, ...value.filter(item => item !== null));
    return value.flatMap((item, i) => pathsBelow(i, item));
  }
  const keys = Object.keys(value);
  if (keys.some(key => hidden.test(key))) return [itself];
  return keys.flatMap(key => pathsBelow(key, (value as Record<string, unknown>)[key]));
}

/**
 * Returns a copy of a decoded value. Reading the field at one of these paths calls `onRead`, which throws a
 * `GapError`.
 */
function withGaps<T>(value: T, paths: readonly PathInObject[], onRead: (path: PathInObject) => never): T {
  let copy: unknown = value;
  for (const path of paths) copy = withGap(copy, path, () => onRead(path));
  return copy as T;
}

/**
 * Returns a copy of a value, in which a getter replaces the field at this path. The copy shares all parts that are not
 * on the path.
 */
function withGap(value: unknown, [key, ...rest]: PathInObject, onRead: () => never): unknown {
  if (typeof value !== 'object' || value === null || key === undefined) return value;
  const descriptors = Object.getOwnPropertyDescriptors(value) as Record<string, PropertyDescriptor>;
  const field = descriptors[key];
  if (!field || isDropped(value, key)) return value;
  const isEndOfPath = rest.length === 0;
  // A masked field already has a getter, which some checks may call. Now the field is a gap for all checks.
  const isMasked = field.get !== undefined;
  descriptors[key] =
    isEndOfPath || isMasked
      ? { get: onRead, enumerable: true, configurable: true }
      : { ...field, value: withGap(field.value, rest, onRead) };
  const copy = Array.isArray(value) ? [] : Object.create(Object.getPrototypeOf(value));
  return Object.freeze(Object.defineProperties(copy, descriptors));
}
