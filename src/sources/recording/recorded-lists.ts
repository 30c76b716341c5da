import { hidden } from '../../documents/hidden.ts';
import { failure, KubefaultError } from '../../errors.ts';
import { BrokenFile, truncated } from '../../files/broken-file.ts';
import { DocumentReader } from '../../files/document-reader.ts';
import { type FileLog, isError } from '../../files/kubectl-output.ts';
import type { FileContent } from '../../files/read-documents.ts';
import { redact } from '../../redaction/redact.ts';
import { builtinResources } from '../../resources/builtin-resources.ts';
import { type AnyResource, kindOf } from '../../resources/resource.ts';
import type { Sink } from '../archive/tar.ts';
import { isOf, type RawObject } from '../raw-object.ts';
import { PodLogFile } from './logs.ts';
import type { RecordingFiles } from './recording-files.ts';

/** The namespaces in which a list has all objects. */
export type ListScope = 'all' | ReadonlySet<string>;

/** One answer of an API server in a file of a recording. */
export interface RecordedList {
  readonly file: string;
  readonly objects: readonly RawObject[];
  /** False for a single object and for a list with a flaw: other objects can exist. */
  readonly isComplete: boolean;
  /** Why the list is incomplete, for example `another page follows`. */
  readonly flaw?: string | undefined;
  /** The type of the items, even if there are none. A PodList gives it, but the plain List of kubectl does not. */
  readonly itemType?: Pick<RawObject, 'kind' | 'apiVersion'> | undefined;
  /** The resourceVersion of the list itself. Empty in a List of `kubectl get`, and undefined in a manifest. */
  readonly resourceVersion?: unknown;
  /** Set if the program that wrote the list never filters, and if the namespaces of the list are known. */
  readonly scope?: ListScope | undefined;
}

/**
 * Is this a complete list of the resource? Never true for an empty List of kubectl, which does not say what it lists.
 */
export const isListOf = (resource: AnyResource, { isComplete, itemType, objects }: RecordedList): boolean =>
  isComplete && (itemType ? isOf(resource, itemType) : objects.some(object => isOf(resource, object)));

/** Returns the namespaces of these objects. Objects without a namespace add nothing. */
export const namespacesOf = (objects: readonly RawObject[]): ReadonlySet<string> =>
  new Set(objects.flatMap(({ metadata }) => (typeof metadata?.namespace === 'string' ? metadata.namespace : [])));

export const showsOnly = (namespace: string, { objects }: RecordedList): boolean =>
  [...namespacesOf(objects)].every(other => other === namespace);

/**
 * A support bundle has these texts in place of hidden values. They are searched in bytes, because a file can be longer
 * than the longest string.
 */
const hiddenMarks = ['***HIDDEN***', '***TOKEN_'];

const lineBreak = Buffer.from('\n');

/** This many bytes at the start of a broken file are searched for the kind of its objects. */
const headLength = 16 * 1024;

const builtinKinds: ReadonlySet<string> = new Set(builtinResources.map(kindOf));

/** Can a broken file have objects of a built-in kind? A file of another program, or of a custom resource, cannot. */
function mayHaveBuiltinKind(head: Buffer): boolean {
  const isGzip = head[0] === 0x1f;
  // In UTF-16, each letter has a zero byte beside it.
  const text = head.toString('latin1').replaceAll('\0', '');
  const [, kind = ''] = /\bkind"?: *"?(?!List\b)(\w+?)(?:List)?\b/.exec(text) ?? [];
  return isGzip || builtinKinds.has(kind);
}

/** Collects all lists and objects of a recording, file by file. */
export class RecordedLists {
  readonly all: RecordedList[] = [];
  /** Logs by file and by Pod (`shop/web-1`). `kubectl cluster-info dump` prints them between its lists. */
  readonly logs = new Map<string, ReadonlyMap<string, PodLogFile>>();
  hasHiddenValues = false;
  readonly #files: RecordingFiles;
  readonly #isCollected: (file: string) => boolean;
  readonly #serverVersions: { readonly file: string; readonly version: string }[] = [];
  readonly #unreadable = new Map<string, KubefaultError>();
  readonly #filesWithoutObjects: string[] = [];
  readonly #filesWithOtherText = new Set<string>();
  readonly #templates: string[] = [];
  readonly #filesNotInUtf8: string[] = [];
  /** Messages of kubectl, by the file that contains them. */
  readonly #otherLines = new Map<string, readonly string[]>();

  /**
   * @param isCollected has a program written this file among many others? If such a file is broken, only its lists are
   * missing. A broken list that a person saved is refused, because the person can save the list again
   */
  constructor(files: RecordingFiles, isCollected: (file: string) => boolean) {
    this.#files = files;
    this.#isCollected = isCollected;
  }

  /**
   * Returns a sink that reads one file.
   *
   * @param convert turns a document into the form in which the API server sends it. Default: it already has this form
   */
  sink(file: string, convert: (document: unknown) => unknown = document => document): Sink {
    const sink = documentsSink({
      path: this.#files.pathOf(file),
      onText: text => {
        this.hasHiddenValues ||= hiddenMarks.some(mark => text.includes(mark));
      },
      onEnd: content => {
        if (content === 'template') this.#templates.push(file);
        else this.#add(file, { ...content, documents: content.documents.map(convert) });
      },
    });
    let head: Buffer | undefined;
    const fail = (error: KubefaultError): void => {
      const isUnrelated = head && !mayHaveBuiltinKind(head) && !error.message.includes(truncated);
      if (!isUnrelated && !this.#isCollected(file)) throw error;
      this.#unreadable.set(file, error);
    };
    const attempt = (step: () => void): void => {
      try {
        if (!this.#unreadable.has(file)) step();
      } catch (error) {
        if (!(error instanceof KubefaultError)) throw error;
        fail(error);
      }
    };
    return {
      write: chunk => {
        head ??= Buffer.from(chunk.subarray(0, headLength));
        attempt(() => sink.write(chunk));
      },
      end: () => attempt(sink.end),
      fail,
    };
  }

  /** Adds the content of one file. Also notes what the report has to say about the file. */
  #add(file: string, { documents, skipped, logs, isGarbled, mayBeCutOff }: FileContent): void {
    const versions = documents.flatMap(document => serverVersionIn(document) ?? []);
    const lists = documents.flatMap(document => listIn(document, file, this.#files.pathOf(file)) ?? []);
    if (isGarbled) this.#filesNotInUtf8.push(file);
    if (skipped.length > 0) this.#otherLines.set(file, skipped);
    const hasErrors = skipped.some(isError);
    if (hasErrors || lists.length < documents.length) this.#filesWithOtherText.add(file);
    if (lists.length + versions.length === 0) this.#filesWithoutObjects.push(file);
    for (const version of versions) this.#serverVersions.push({ file, version });
    // If the API server refuses a request, `kubectl get` prints an empty List and then the error.
    const isRefused = ({ objects, itemType }: RecordedList): boolean => hasErrors && objects.length === 0 && !itemType;
    for (const list of lists) {
      const isCutOff = mayBeCutOff && list === lists.at(-1);
      if (isCutOff) this.all.push({ ...list, isComplete: false, flaw: 'the last item seems to be cut off' });
      else this.all.push(isRefused(list) ? { ...list, isComplete: false } : list);
    }
    if (logs.length > 0) this.logs.set(file, logsByPod(logs));
  }

  /** No object and no version was found. */
  get isEmpty(): boolean {
    return this.all.length === 0 && this.#serverVersions.length === 0;
  }

  get objects(): readonly RawObject[] {
    return this.all.flatMap(({ objects }) => objects);
  }

  /** The files that are broken, or have no object. */
  get filesNotRead(): readonly string[] {
    return [...this.#unreadable.keys(), ...this.#filesWithoutObjects, ...this.#templates];
  }

  /** The error of the first broken file. */
  get firstError(): KubefaultError | undefined {
    return [...this.#unreadable.values()][0];
  }

  /** Does a file have errors of kubectl, or documents that are not objects? */
  hasOtherText(file: string): boolean {
    return this.#filesWithOtherText.has(file);
  }

  /** The version of the API server. Undefined if it was not recorded, or if the files that count disagree. */
  versionIn(counts: (file: string) => boolean = () => true): string | undefined {
    const versions = new Set(this.#serverVersions.flatMap(({ file, version }) => (counts(file) ? version : [])));
    return versions.size === 1 ? [...versions][0] : undefined;
  }

  /** A sentence for the report about the broken files, with the error of the first. */
  get notesOnUnreadable(): readonly string[] {
    const { firstError } = this;
    if (!firstError) return [];
    const files = joined([...this.#unreadable.keys()]);
    return [`Unreadable files count as not recorded: ${files} (${redact(firstError.message)}).`];
  }

  /** Sentences for the report about files that were not read completely. */
  get notes(): readonly string[] {
    const notes = [
      ...this.notesOnUnreadable,
      ...noteOnFiles('No Kubernetes object was found in', this.#filesWithoutObjects),
      ...noteOnFiles('Skipped, because they are templates:', this.#templates),
      ...noteOnFiles('Some characters are lost, because these files are not valid UTF-8:', this.#filesNotInUtf8),
    ];
    for (const [file, lines] of [...this.#otherLines].toSorted()) {
      const uniqueLines = [...new Set(lines.map(redact))];
      notes.push(`Lines of ${file} that are not objects: ${joined(uniqueLines)}`);
    }
    return notes;
  }
}

/** Keeps the logs of all containers of a Pod together. */
function logsByPod(logs: readonly FileLog[]): ReadonlyMap<string, PodLogFile> {
  const byPod = new Map<string, PodLogFile>();
  for (const { pod, text } of logs) {
    const log = byPod.get(pod) ?? new PodLogFile(pod);
    byPod.set(pod, log);
    const sink = log.sink();
    sink.write(text);
    sink.write(lineBreak);
    sink.end();
  }
  return byPod;
}

interface DocumentsReceiver {
  /** For errors. */
  readonly path: string;
  /** Receives the text in parts. No string of the file is split between two parts. */
  readonly onText?: (text: Buffer) => void;
  /** Receives the documents, or `template` for a Helm template, which is not YAML yet. */
  readonly onEnd: (content: FileContent | 'template') => void;
}

/**
 * Reads the documents of a JSON or YAML file.
 *
 * @throws KubefaultError with line and column if the file is broken
 */
export function documentsSink({ path, onText, onEnd }: DocumentsReceiver): Sink {
  const reader = new DocumentReader(onText);
  /** Runs a step of the reader. If the step fails because the file is a template, the result is `template`. */
  const attempt = <T>(read: () => T): T | 'template' => {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof BrokenFile)) throw error;
      const { line, column, message, text } = error;
      if (text.includes('{{') || /[/\\]templates[/\\].*\.ya?ml$/.test(path)) return 'template';
      throw failure('ERR_SNAPSHOT', { path: `${path}:${line}:${column}`, reason: message });
    }
  };
  return {
    write: chunk => void attempt(() => reader.write(chunk)),
    end: () => onEnd(attempt(() => reader.end())),
  };
}

/** Is the value an object with fields, and not a list? */
const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Reads the output of `kubectl version -o json`. */
function serverVersionIn(document: unknown): string | undefined {
  const server = isRecord(document) ? document['serverVersion'] : undefined;
  const version = isRecord(server) ? server['gitVersion'] : undefined;
  return typeof version === 'string' ? version : undefined;
}

/**
 * Reads a list or a single object of Kubernetes. Returns undefined for any other document.
 *
 * @param path the full path of the file, for errors
 */
function listIn(document: unknown, file: string, path: string): RecordedList | undefined {
  if (!isRecord(document)) return undefined;
  const { kind, apiVersion, items, metadata } = document;
  if (typeof kind !== 'string' || typeof apiVersion !== 'string') return undefined;
  const hasItems = Array.isArray(items) || items === null || items === undefined;
  if (!kind.endsWith('List') || !hasItems) return { file, objects: [document], isComplete: false };
  const itemType = kind === 'List' ? undefined : { kind: kind.slice(0, -'List'.length), apiVersion };
  const objects = ((items ?? []) as RawObject[]).map(item => withType(item, itemType));
  const nameless = objects.findIndex(object => typeof object.kind !== 'string');
  if (nameless >= 0) throw failure('ERR_SNAPSHOT', { path, reason: `item ${nameless + 1} of its List has no kind` });
  const flaw = flawIn(items, metadata, objects);
  const resourceVersion = isRecord(metadata) ? metadata['resourceVersion'] : undefined;
  return { file, objects, isComplete: flaw === undefined, flaw, itemType, resourceVersion };
}

/**
 * Adds kind and API version to an item of a list. The items of a PodList have no kind of their own. In a support
 * bundle, the kind of an item can be hidden.
 */
function withType(item: RawObject, itemType: RecordedList['itemType']): RawObject {
  const object: RawObject = { ...itemType, ...item };
  const isHidden = [object.kind, object.apiVersion].some(text => typeof text === 'string' && hidden.test(text));
  return isHidden ? { ...object, kind: itemType?.kind, apiVersion: itemType?.apiVersion } : object;
}

/** Finds a sign that a list is not the complete answer of an API server. Undefined: there is no such sign. */
function flawIn(items: unknown, metadata: unknown, objects: readonly RawObject[]): string | undefined {
  if (items === undefined) return 'its items are missing';
  const { continue: next, remainingItemCount = 0 } = isRecord(metadata) ? metadata : {};
  if (next || Number(remainingItemCount) > 0) return 'another page follows';
  const known = new Set<string>();
  let lastKind: unknown;
  for (const { kind, metadata: { namespace, name } = {} } of objects) {
    // `kubectl get all,pods` lists all Pods twice, with other kinds between them.
    if (kind !== lastKind) known.clear();
    lastKind = kind;
    const key = JSON.stringify([namespace, name]);
    if (known.has(key)) return `${String(kind)} ${String(name)} appears twice, so a page may have been repeated`;
    known.add(key);
  }
  return undefined;
}

/** The most names in one message. */
const maxNames = 10;

/** Joins names to `a, b and c`. Of more than ten names, nine are shown, and the others are counted: `4 more`. */
export function joined(names: readonly string[]): string {
  const firstNames = names.slice(0, maxNames - 1);
  const shown = names.length > maxNames ? [...firstNames, `${names.length - firstNames.length} more`] : names;
  return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}`;
}

/** A sentence for the report that ends with the names of these files. Without files, there is no sentence. */
export const noteOnFiles = (beginning: string, files: readonly string[]): readonly string[] =>
  files.length > 0 ? [`${beginning} ${joined([...new Set(files)].toSorted())}.`] : [];
