import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { decode } from '../../decoding/decode.ts';
import { fromRecordedJson } from '../../decoding/hidden-values.ts';
import type { Answer } from '../../documents/document.ts';
import { failure, type KubefaultError } from '../../errors.ts';
import { type DocumentAnswer, type DocumentRequest, nameOf, notRecorded } from '../../evidence/document-table.ts';
import { timeless } from '../../evidence/interval.ts';
import type { CollectRequest, Source } from '../../evidence/source.ts';
import type { AnyObject, Collected } from '../../evidence/table.ts';
import { groupBy } from '../../group-by.ts';
import { customGroupOf } from '../../resources/api-groups.ts';
import { Malformed } from '../../resources/malformed.ts';
import type { AnyResource } from '../../resources/resource.ts';
import { sheetOf } from '../../sdk/custom-resources/sheets.ts';
import { version } from '../../version.ts';
import type { Sink } from '../archive/tar.ts';
import { isTooOldFor } from './earlier-versions.ts';
import {
  type DocumentLine,
  firstFile,
  format,
  formatVersion,
  fromManifestSightings,
  fromRecordedInterval,
  type Manifest,
  manifestFile,
} from './kubefault-recording.ts';
import { findRoot, openRecordingFiles, type RecordingFiles, textSink } from './recording-files.ts';

export interface KubefaultRecording extends Source {
  readonly manifest: Manifest;
}

/** Finds the folder in which a recording of kubefault begins. Users can unpack a recording, or pack it again. */
export const findKubefaultRecording = (files: RecordingFiles): string | undefined =>
  findRoot(files, 'recording of kubefault', names => names.includes(firstFile));

/**
 * Opens a recording of kubefault and checks the digest of every file. Objects are read later, on demand.
 *
 * @throws KubefaultError if the recording is damaged, incomplete or in a later format
 */
export async function openKubefaultRecording(path: string): Promise<KubefaultRecording> {
  /** The SHA-256 of each file, by name. */
  const digests = new Map<string, string>();
  const documents = new Map<string, DocumentLine>();
  let header: Header | undefined;
  let manifest: Manifest | undefined;
  const readFiles = await fileReaderOf(path);
  /** Keeps the documents, the header and the manifest in memory. Ignores the objects, which `collect` reads later. */
  const contentSink = (name: string): Sink => {
    if (name.startsWith('objects/')) return lineSink(() => {});
    if (name.startsWith('documents/'))
      return lineSink(text => {
        const line = fromRecordedJson(text) as DocumentLine;
        documents.set(`${line.document} ${line.name}`.trimEnd(), line);
      });
    return textSink(path, text => {
      if (name === firstFile) header = parseFile(path, name, text) as Header;
      else if (name === manifestFile) manifest = parseFile(path, name, text) as Manifest;
    });
  };
  await readFiles(name => {
    const hash = createHash('sha256');
    const content = contentSink(name);
    return {
      write: chunk => {
        hash.update(chunk);
        content.write(chunk);
      },
      end: () => {
        digests.set(name, hash.digest('hex'));
        content.end();
      },
    };
  });
  refuseOtherFormats(path, header);
  if (!manifest) throw refusal(path, `the recording is incomplete: it has no ${manifestFile}`);
  refuseChangedFiles(path, manifest, digests);
  return new OpenedRecording(path, readFiles, manifest, documents);
}

/** The content of the first file. */
interface Header {
  readonly format?: unknown;
  readonly formatVersion?: unknown;
  readonly kubefault?: unknown;
}

/**
 * Refuses a recording in a format that this version of kubefault does not know.
 *
 * @throws KubefaultError
 */
function refuseOtherFormats(path: string, header: Header | undefined): void {
  if (header?.format !== format) throw refusal(path, `not a kubefault recording: ${firstFile} declares another format`);
  if (header.formatVersion !== formatVersion)
    throw refusal(
      path,
      `the format version is ${String(header.formatVersion)}, written by kubefault ${String(header.kubefault)}; kubefault ${version} reads ${formatVersion}`,
    );
}

/**
 * Compares the files with the digests in the manifest.
 *
 * @throws KubefaultError if a file is missing, changed or added
 */
function refuseChangedFiles(path: string, manifest: Manifest, digests: ReadonlyMap<string, string>): void {
  for (const { name, sha256 } of manifest.files)
    if (digests.get(name) !== sha256) throw refusal(path, `${name} is missing or was changed after it was recorded`);
  const expected = new Set<string>([firstFile, manifestFile, ...manifest.files.map(({ name }) => name)]);
  for (const name of digests.keys()) if (!expected.has(name)) throw refusal(path, `${name} is not in the manifest`);
}

const refusal = (path: string, reason: string): KubefaultError => failure('ERR_SNAPSHOT', { path, reason });

/** Reads every file for which `open` returns a sink. Names are relative to the folder of the recording. */
type FileReader = (open: (name: string) => Sink | undefined) => Promise<unknown>;

/**
 * Returns a function that reads the files of a recording. Only files in the folder of the recording are read.
 *
 * @throws KubefaultError if there is no recording of kubefault at this path
 */
async function fileReaderOf(path: string): Promise<FileReader> {
  const files = await openRecordingFiles(path, firstFile);
  const root = findKubefaultRecording(files);
  if (root === undefined) throw refusal(path, `not a kubefault recording: it has no ${firstFile}`);
  return open => files.read(name => (name.startsWith(root) ? open(name.slice(root.length)) : undefined));
}

/**
 * Parses the content of the file `name` in the recording at `path`.
 *
 * @throws KubefaultError if the content is not valid JSON
 */
function parseFile(path: string, name: string, text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw refusal(path, `${name} is not valid JSON`);
  }
}

const lineFeed = 0x0a;

/** Splits a file into lines. Calls `onLine` with each line, without its line break. */
function lineSink(onLine: (line: string) => void): Sink {
  let incompleteLine = Buffer.alloc(0);
  return {
    write: chunk => {
      let text = incompleteLine.length > 0 ? Buffer.concat([incompleteLine, chunk]) : chunk;
      for (let end = text.indexOf(lineFeed); end >= 0; end = text.indexOf(lineFeed)) {
        onLine(text.toString('utf8', 0, end));
        text = text.subarray(end + 1);
      }
      incompleteLine = Buffer.from(text);
    },
    end: () => {
      if (incompleteLine.length > 0) onLine(incompleteLine.toString('utf8'));
    },
  };
}

/** A call of `collect` that waits until its objects are read. */
interface PendingCollect {
  readonly resource: AnyResource;
  readonly request: CollectRequest;
  readonly objects: AnyObject[];
  /** Set if an object is malformed. */
  problem: Malformed | undefined;
}

/**
 * Reads objects from the files on demand. Several calls of `collect` can share one pass over the files, because an
 * archive can only be read from its start to its end.
 */
class OpenedRecording implements KubefaultRecording {
  readonly kind = 'snapshot';
  readonly target: string;
  readonly cluster: string;
  readonly notes: readonly string[];
  readonly manifest: Manifest;
  readonly allowed: NonNullable<Source['allowed']>;
  readonly sightings: Source['sightings'];
  readonly isTooOldFor: NonNullable<Source['isTooOldFor']> = (gap, addedIn) => isTooOldFor(this.manifest, gap, addedIn);
  readonly #path: string;
  readonly #readFiles: FileReader;
  readonly #documents: ReadonlyMap<string, DocumentLine>;
  /** Calls of `collect` that the next pass over the files answers. */
  #pending: PendingCollect[] = [];
  /** The next pass over the files. Undefined if no call waits for one. */
  #nextPass: Promise<void> | undefined;

  constructor(path: string, readFiles: FileReader, manifest: Manifest, documents: ReadonlyMap<string, DocumentLine>) {
    const { target, cluster, allowed, sightings, from, to } = manifest;
    this.#path = path;
    this.#readFiles = readFiles;
    this.#documents = documents;
    this.manifest = manifest;
    this.target = target;
    this.cluster = cluster;
    this.allowed = allowed;
    this.sightings = sightings && fromManifestSightings(sightings);
    const when = from && to ? `between ${from.slice(0, 19)}Z and ${to.slice(0, 19)}Z` : 'at an unknown time';
    this.notes = [`Recorded ${when} by kubefault ${manifest.version}: ${basename(path)}.`];
  }

  /** Earlier versions recorded only custom kinds with a namespace, and also kinds that were not installed. */
  readonly customKinds: Source['customKinds'] = () =>
    Promise.resolve(
      this.manifest.resources.flatMap(({ id, count, custom }) => {
        const [, version = '', kind = ''] = id.split('/');
        const group = customGroupOf(id);
        const isKnown = custom !== undefined || (count > 0 && sheetOf({ group: group ?? '', kind }) !== undefined);
        return group !== undefined && isKnown ? { group, version, kind, namespaced: true, ...custom } : [];
      }),
    );

  close(): Promise<void> {
    return Promise.resolve();
  }

  async collect(resource: AnyResource, request: CollectRequest): Promise<Collected> {
    const recorded = this.manifest.resources.find(({ id }) => id === resource.id);
    if (!recorded) return this.#notRecorded(resource);
    const pending: PendingCollect = { resource, request, objects: [], problem: undefined };
    this.#pending.push(pending);
    // Calls in the same turn of the event loop share one pass over the files.
    this.#nextPass ??= Promise.resolve().then(() => this.#readObjects());
    await this.#nextPass;
    const { objects, problem } = pending;
    const at = fromRecordedInterval(recorded.at);
    if (problem) {
      const detail = `${resource.plural} in ${basename(this.#path)}: ${problem.message}`;
      return { resource, objects, gap: { of: resource.id, reason: 'malformed', detail }, at };
    }
    return { resource, objects, ...(recorded.gap && { gap: recorded.gap }), seen: new Set(recorded.seen), at };
  }

  /** Returns a gap over the whole list of a resource. */
  #notRecorded(resource: AnyResource): Collected {
    const { from, to } = this.manifest;
    return {
      resource,
      objects: [],
      gap: {
        of: resource.id,
        reason: 'not-recorded',
        detail: `${resource.plural} were not recorded`,
        remedy: 'record the cluster again with this version: kubefault snapshot create',
      },
      at: fromRecordedInterval([from === null ? null : Date.parse(from), to === null ? null : Date.parse(to)]),
    };
  }

  /** Passes over the files once, and gives each object to the calls of `collect` that wait for its resource. */
  async #readObjects(): Promise<void> {
    const pendingByResource = groupBy(this.#pending, ({ resource }) => resource.id);
    this.#pending = [];
    this.#nextPass = undefined;
    const pendingByFile = new Map(
      this.manifest.files.map(({ name, resource = '' }) => [name, pendingByResource.get(resource)]),
    );
    await this.#readFiles(name => {
      const pending = pendingByFile.get(name);
      return (
        pending &&
        lineSink(line => {
          for (const call of pending) addObject(call, line);
        })
      );
    });
  }

  async read(request: DocumentRequest): Promise<DocumentAnswer> {
    const { document, key } = request;
    const name = document.name(key);
    const recorded = this.manifest.documents.find(entry => entry.document === document.id && entry.name === name);
    if (!recorded)
      return notRecorded(request, 'record the cluster again while this check is selected: kubefault run --record FILE');
    // The source that was recorded gave no time to these documents (`with-history.ts`, `live.ts`).
    const isTimeless = [document.command, document.probe].some(Boolean) || document.capability === 'history';
    const at = isTimeless ? timeless : fromRecordedInterval(recorded.at);
    if (recorded.gap) return { gap: recorded.gap, at };
    const line = this.#documents.get(nameOf(request));
    if (!line) throw refusal(this.#path, `${nameOf(request)} is in the manifest but has no content`);
    const { document: _, name: __, ...answer } = line;
    return await Promise.resolve({ answer: withDecodedObject(request, answer), at });
  }
}

/** Decodes the object in one line of a file, and adds it to a waiting call of `collect`. */
function addObject(pending: PendingCollect, line: string): void {
  const { resource, request, objects } = pending;
  try {
    objects.push(decode(resource, fromRecordedJson(line), request.keeps, request.pool));
  } catch (error) {
    if (!(error instanceof Malformed)) throw error;
    pending.problem = error;
  }
}

/**
 * Decodes the object in an answer. Only documents of the capability `history` have one: an object as an earlier
 * recording shows it. Other answers stay as they are.
 */
function withDecodedObject({ document }: DocumentRequest, answer: Answer): Answer {
  const { of: resource } = document as { readonly of?: AnyResource };
  const { json } = answer as { readonly json?: { readonly object?: unknown } };
  if (!resource || json?.object === undefined) return answer;
  return { ...answer, json: { ...json, object: decode(resource, json.object) } };
}
