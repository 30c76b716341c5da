import type { Answer, AnyDocument } from '../documents/document.ts';
import { Malformed } from '../resources/malformed.ts';
import type { Gap, GapReason } from '../results/gap.ts';
import type { Dependency } from './dependency.ts';
import { GapError, throwGap } from './gap-error.ts';
import { anytime, type Interval, timeless } from './interval.ts';

/** A document that a check asks for. */
export interface DocumentRequest {
  readonly document: AnyDocument;
  readonly key: unknown;
}

/** The answer to a request, or a gap with the reason why there is no answer. */
export type DocumentAnswer = { readonly at: Interval } & (
  | { readonly answer: Answer; readonly gap?: undefined }
  | { readonly gap: Gap; readonly answer?: undefined }
);

/** A document after decoding: a value or a gap. */
export interface Read {
  readonly want: DocumentRequest;
  readonly answered: DocumentAnswer;
  readonly value: unknown;
  readonly gap: Gap | undefined;
  readonly at: Interval;
}

/** The unique name of a document: `pods/log shop/web-1/app`. */
export const nameOf = ({ document, key }: DocumentRequest): string => `${document.id} ${document.name(key)}`.trimEnd();

export const documentGap = (want: DocumentRequest, reason: GapReason, detail: string, remedy?: string): Gap => ({
  of: want.document.id,
  ...(want.document.name(want.key) !== '' && { key: want.document.name(want.key) }),
  reason,
  detail,
  ...(remedy !== undefined && { remedy }),
});

/** The documents that a run has read. */
export class DocumentTable {
  readonly #read = new Map<string, Read>();
  #closed = false;
  /** Each kind of document has a dependency. The key is the id of the kind. */
  readonly #dependencies = new Map<string, Dependency>();

  /**
   * Finds a document. Undefined if the document is not read yet. After `close`, a missing document is a gap instead.
   */
  find(want: DocumentRequest): Pick<Read, 'value' | 'gap' | 'at'> | undefined {
    const read = this.#read.get(nameOf(want));
    if (read || !this.#closed) return read;
    if (want.document.isSample) return { value: undefined, gap: undefined, at: timeless };
    const gap = documentGap(want, 'budget', `${nameOf(want)} was requested after the last of three rounds`);
    return { value: undefined, gap, at: anytime };
  }

  has(want: DocumentRequest): boolean {
    return this.#read.has(nameOf(want));
  }

  /** Says that no more documents will be added. From now on, a missing document is a gap. */
  close(): void {
    this.#closed = true;
  }

  /** A copy without the documents with these ids, so that the run reads them again. */
  without(ids: ReadonlySet<string>): DocumentTable {
    const copy = new DocumentTable();
    for (const [name, read] of this.#read) if (!ids.has(read.want.document.id)) copy.#read.set(name, read);
    for (const [id, dependency] of this.#dependencies)
      if (ids.has(id)) dependency.isStale = true;
      else copy.#dependencies.set(id, dependency);
    return copy;
  }

  /** Stands for all documents of a kind. */
  dependencyOn({ id }: AnyDocument): Dependency {
    const dependency = this.#dependencies.get(id) ?? { isStale: false };
    this.#dependencies.set(id, dependency);
    return dependency;
  }

  add(want: DocumentRequest, answered: DocumentAnswer): void {
    const { value, gap } = decodeAnswer(want, answered);
    const read: Read = isOutsideSample({ want, answered })
      ? { want, answered, at: timeless, value: undefined, gap: undefined }
      : { want, answered, at: answered.at, value, gap };
    this.#read.set(nameOf(want), read);
  }

  /** Returns all documents, sorted by name. Documents outside of a sample are left out. */
  all(): readonly Read[] {
    return [...this.#read]
      .filter(([, read]) => !isOutsideSample(read))
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([, read]) => read);
  }

  /** How many documents checks have wanted for a sample, and how many of them were read. */
  sampleSize({ id }: AnyDocument): { readonly wanted: number; readonly read: number } {
    const wanted = [...this.#read.values()].filter(({ want }) => want.document.id === id);
    return { wanted: wanted.length, read: wanted.filter(read => !isOutsideSample(read)).length };
  }
}

/** Was this document left out of a sample on purpose? A document that could not be read is a gap instead. */
const isOutsideSample = ({ want, answered: { gap } }: Pick<Read, 'want' | 'answered'>): boolean =>
  want.document.isSample === true && (gap?.reason === 'budget' || gap?.reason === 'not-recorded');

/**
 * Converts the answer for a document to the value that checks read, such as the lines of a log. If that fails: a gap.
 */
function decodeAnswer(
  want: DocumentRequest,
  { answer, gap }: DocumentAnswer,
): { readonly value: unknown; readonly gap: Gap | undefined } {
  if (gap) return { value: undefined, gap };
  /** The decoder of a document calls this function if something is missing in the answer. */
  const unseen = (reason: GapReason, detail: string): never =>
    throwGap(documentGap(want, reason, `${nameOf(want)}: ${detail}`));
  try {
    return { value: freeze(want.document.decode(answer, unseen, want.key)), gap: undefined };
  } catch (error) {
    if (error instanceof GapError) return { value: undefined, gap: error.gap };
    if (error instanceof Malformed)
      return { value: undefined, gap: documentGap(want, 'malformed', `${nameOf(want)}: ${error.message}`) };
    throw error;
  }
}

/** Freezes a value with all its parts. Calls no getter, because the getter of a hidden field throws. */
function freeze(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  for (const key of Object.keys(value)) freeze(Object.getOwnPropertyDescriptor(value, key)?.value);
  return Object.freeze(value);
}

export const notRecorded = (want: DocumentRequest, remedy?: string): DocumentAnswer => ({
  gap: documentGap(want, 'not-recorded', `${nameOf(want)} was not recorded`, remedy),
  at: anytime,
});
