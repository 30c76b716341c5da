import { createHash } from 'node:crypto';
import { toRecordedJson } from '../../decoding/hidden-values.ts';
import { failure, reasonOf } from '../../errors.ts';
import type { Read } from '../../evidence/document-table.ts';
import type { RecordedFindingTimes } from '../../evidence/finding-time.ts';
import type { Table } from '../../evidence/table.ts';
import type { Capability } from '../../resources/capability.ts';
import { type TarEntry, writeTar } from '../archive/tar.ts';
import {
  firstFile,
  format,
  formatVersion,
  type Manifest,
  type ManifestFile,
  manifestFile,
  toManifestSightings,
  toRecordedInterval,
} from './kubefault-recording.ts';

export interface EvidenceToRecord {
  readonly version: string;
  readonly target: string;
  readonly cluster: string;
  readonly allowed: readonly Capability[];
  readonly tables: readonly Table[];
  readonly documents: readonly Read[];
  readonly sightings?: RecordedFindingTimes | undefined;
  /** Masked values that checks declare. They are recorded in clear text. Other masked values are removed. */
  readonly keeps: ReadonlySet<string>;
}

/** The size of one file, in bytes. The objects of a resource are split into several files to save memory. */
const fileSize = 8 * 1024 ** 2;

/**
 * Writes the evidence of a run to a file, which `openKubefaultRecording` can read.
 *
 * @throws KubefaultError if the file cannot be written
 */
export async function writeKubefaultRecording(path: string, evidence: EvidenceToRecord): Promise<void> {
  try {
    await writeTar(path, filesOf(evidence));
  } catch (error) {
    throw failure('ERR_RECORD', { path, reason: reasonOf(error) });
  }
}

/** Returns the files of the archive one by one. The last file is the manifest, which lists the others. */
async function* filesOf(evidence: EvidenceToRecord): AsyncGenerator<TarEntry> {
  const { tables, documents, keeps } = evidence;
  yield { name: firstFile, content: json({ format, formatVersion, kubefault: evidence.version }) };
  const files: ManifestFile[] = [];
  /** Returns a file of the archive, and adds it to the list for the manifest. */
  const listedFile = (name: string, content: Buffer, resource?: string): TarEntry => {
    const sha256 = createHash('sha256').update(content).digest('hex');
    files.push({ name, ...(resource !== undefined && { resource }), bytes: content.length, sha256 });
    return { name, content };
  };
  for (const { resource, objects } of tables) {
    const folder = `objects/${resource.id.replaceAll('/', '_')}`;
    for (const { name, content } of partsOf(objects, object => toRecordedJson(object, keeps)))
      yield listedFile(`${folder}/${name}`, content, resource.id);
  }
  const answers = documents.filter(({ answered }) => answered.answer);
  for (const { name, content } of partsOf(answers, read => documentLine(read, keeps)))
    yield listedFile(`documents/${name}`, content);
  yield { name: manifestFile, content: json(manifestOf(evidence, files)) };
}

/** Describes the run and everything that it has read. */
function manifestOf(
  { version, target, cluster, allowed, tables, documents, sightings }: EvidenceToRecord,
  files: readonly ManifestFile[],
): Manifest {
  const times = [...tables, ...documents].map(({ at }) => at);
  // If no time is known, these are infinite.
  const from = Math.min(...times.map(at => at.from).filter(Number.isFinite));
  const to = Math.max(...times.map(at => at.to).filter(Number.isFinite));
  return {
    version,
    target,
    cluster,
    from: Number.isFinite(from) ? new Date(from).toISOString() : null,
    to: Number.isFinite(to) ? new Date(to).toISOString() : null,
    allowed,
    ...(sightings && { sightings: toManifestSightings(sightings) }),
    resources: tables.map(({ resource, objects, gap, seen, at }) => ({
      id: resource.id,
      count: objects.length,
      ...(resource.only && { custom: { plural: resource.plural, namespaced: resource.namespaced } }),
      ...(gap && { gap }),
      seen: [...seen].toSorted(),
      at: toRecordedInterval(at),
    })),
    documents: documents.map(({ want, answered, at }) => ({
      document: want.document.id,
      name: want.document.name(want.key),
      ...(answered.gap && { gap: answered.gap }),
      at: toRecordedInterval(at),
    })),
    files,
  };
}

const json = (value: unknown): Buffer => Buffer.from(`${JSON.stringify(value, undefined, 2)}\n`);

/** Writes one line for each item, into files of about `fileSize` bytes: `00001.jsonl`, `00002.jsonl`. */
function* partsOf<T>(items: readonly T[], lineOf: (item: T) => string): Generator<TarEntry> {
  let count = 0;
  const nextFile = (content: Buffer): TarEntry => {
    count++;
    return { name: `${String(count).padStart(5, '0')}.jsonl`, content };
  };
  let lines: Buffer[] = [];
  let size = 0;
  for (const item of items) {
    const line = Buffer.from(`${lineOf(item)}\n`);
    lines.push(line);
    size += line.length;
    if (size < fileSize) continue;
    yield nextFile(Buffer.concat(lines));
    lines = [];
    size = 0;
  }
  if (size > 0) yield nextFile(Buffer.concat(lines));
}

function documentLine({ want, answered }: Read, keeps: ReadonlySet<string>): string {
  const { document, key } = want;
  return toRecordedJson({ document: document.id, name: document.name(key), ...answered.answer }, keeps);
}
