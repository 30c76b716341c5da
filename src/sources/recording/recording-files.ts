import { createReadStream, type Dirent } from 'node:fs';
import { open, readdir, stat } from 'node:fs/promises';
import { basename, join, posix, relative, sep } from 'node:path';
import { constants, gunzipSync } from 'node:zlib';
import { failure, KubefaultError, reasonOf } from '../../errors.ts';
import { sizeProblem, unpack } from '../../files/unpack.ts';
import { groupBy } from '../../group-by.ts';
import { Header } from '../archive/node-tar.ts';
import { readTar, type Sink } from '../archive/tar.ts';
import { readZip } from '../archive/zip.ts';

/** The files of a recording: a directory, an archive or a single file. Archives are never unpacked to disk. */
export interface RecordingFiles {
  readonly path: string;
  readonly isArchive: boolean;
  /** Relative to `path`, with slashes. */
  readonly names: readonly string[];
  /** The full path of a file, for errors. */
  readonly pathOf: (name: string) => string;
  /**
   * Reads every file for which `open` returns a sink.
   *
   * @returns when the newest of these files was written, in milliseconds since the epoch
   * @throws KubefaultError if a file cannot be read, or if all files together are too large
   */
  readonly read: (open: (name: string) => Sink | undefined) => Promise<number>;
}

/**
 * Opens a directory, a .tar, a .tar.gz, a .zip or a single file.
 *
 * @param marker the first file in archives of kubefault. Such an archive is not listed further, because that takes time
 * @throws KubefaultError if the path cannot be read or is too large, or if a name leads out of the archive
 */
export async function openRecordingFiles(path: string, marker?: string): Promise<RecordingFiles> {
  try {
    const found = await stat(path);
    if (found.isDirectory()) return await openDirectory(path);
    // A pipe can be read only once. Its format cannot be detected.
    const format = found.isFile() ? await formatOf(path) : 'file';
    if (format === 'file') return openFiles(path, [basename(path)], () => path);
    return format === 'zip' ? await openZip(path) : await openTar(path, marker);
  } catch (error) {
    throw refusal(path, error);
  }
}

/** Turns any error into an error that names the path. */
const refusal = (path: string, error: unknown): KubefaultError =>
  error instanceof KubefaultError ? error : failure('ERR_SNAPSHOT', { path, reason: reasonOf(error) });

/** Is this a file that Git, macOS Finder or Windows Explorer adds to folders and archives, such as `.DS_Store`? */
const isByProduct = (name: string): boolean =>
  /(?:^|\/)(?:\.git\/|__MACOSX\/|\._|\.DS_Store$|Thumbs\.db$|desktop\.ini$)/.test(name);

async function openDirectory(path: string): Promise<RecordingFiles> {
  const entries: readonly Dirent[] = await readdir(path, { withFileTypes: true, recursive: true });
  const names: string[] = [];
  for (const entry of entries) {
    const fullPath = join(entry.parentPath, entry.name);
    const isFile = entry.isFile() || (entry.isSymbolicLink() && (await leadsToFile(fullPath)));
    if (isFile) names.push(relative(path, fullPath).split(sep).join('/'));
  }
  return openFiles(path, names.filter(name => !isByProduct(name)).toSorted(), name => join(path, name));
}

/** Does a link lead to a file? A broken link counts as a file, so that reading the file fails with a message. */
const leadsToFile = (link: string): Promise<boolean> =>
  stat(link).then(
    target => target.isFile(),
    () => true,
  );

const openFiles = (path: string, names: readonly string[], pathOf: (name: string) => string): RecordingFiles => ({
  path,
  isArchive: false,
  names,
  pathOf,
  read: async open => {
    const wanted: { readonly fullPath: string; readonly sink: Sink }[] = [];
    let newest = 0;
    let totalSize = 0;
    for (const name of names) {
      const sink = open(name);
      if (!sink) continue;
      const fullPath = pathOf(name);
      const found = await stat(fullPath).catch((error: unknown) => fail(sink, refusal(fullPath, error)));
      if (!found) continue;
      wanted.push({ fullPath, sink });
      newest = Math.max(newest, found.mtimeMs);
      totalSize += found.size;
    }
    const reason = sizeProblem(totalSize);
    if (reason) throw failure('ERR_SNAPSHOT', { path, reason });
    for (const { fullPath, sink } of wanted) await readFile(fullPath, sink);
    return newest;
  },
});

async function readFile(path: string, sink: Sink): Promise<void> {
  try {
    for await (const chunk of createReadStream(path, { highWaterMark: 1024 ** 2 })) sink.write(chunk as Buffer);
    sink.end();
  } catch (error) {
    if (error instanceof KubefaultError) throw error;
    fail(sink, refusal(path, error));
  }
}

function fail(sink: Sink, error: KubefaultError): undefined {
  if (!sink.fail) throw error;
  sink.fail(error);
}

/** Opens a .tar or .tar.gz. If its first file is `marker`, the archive is of kubefault, and no other file is listed. */
async function openTar(path: string, marker: string | undefined): Promise<RecordingFiles> {
  const names = new Set<string>();
  await readTar(path, entry => {
    const name = normalizedName(path, entry, names);
    names.add(name);
    const isArchiveOfKubefault = names.size === 1 && name === marker;
    // `false` stops the reading, and `undefined` skips the file.
    return isArchiveOfKubefault ? false : undefined;
  });
  return {
    path,
    isArchive: true,
    names: [...names].filter(name => !isByProduct(name)),
    pathOf: name => join(path, name),
    read: async open => {
      let newest = 0;
      await readTar(path, (entry, modified) => {
        const name = posix.normalize(entry);
        const sink = isByProduct(name) ? undefined : open(name);
        if (sink) newest = Math.max(newest, modified);
        return sink;
      });
      return newest;
    },
  };
}

async function openZip(path: string): Promise<RecordingFiles> {
  const { size, mtimeMs } = await stat(path);
  const entries = new Map<string, string>();
  let unpackedSize = 0;
  await readZip(path, (name, size) => {
    entries.set(normalizedName(path, name, entries), name);
    unpackedSize += size;
    return undefined;
  });
  const namesByEntry = new Map([...entries].map(([name, entry]) => [entry, name]));
  const reason = entries.size === 0 ? 'the recording contains no files' : sizeProblem(unpackedSize, size);
  if (reason) throw failure('ERR_SNAPSHOT', { path, reason });
  return {
    path,
    isArchive: true,
    names: [...entries.keys()].filter(name => !isByProduct(name)),
    pathOf: name => join(path, name),
    read: async open => {
      let isRead = false;
      await readZip(path, entry => {
        const name = namesByEntry.get(entry) ?? entry;
        const sink = isByProduct(name) ? undefined : open(name);
        isRead ||= sink !== undefined;
        return sink;
      });
      // The times of the files in a .zip have no time zone. The time of the .zip itself is used.
      return isRead ? mtimeMs : 0;
    },
  };
}

/**
 * Returns the name of a file in an archive without parts such as `./`.
 *
 * @param path the archive, for errors
 * @param known the names of the files before this one
 * @throws KubefaultError if the name leads out of the archive, or if two names mean the same file
 */
function normalizedName(path: string, name: string, known: { readonly has: (name: string) => boolean }): string {
  if (posix.isAbsolute(name) || name.split('/').includes('..'))
    throw failure('ERR_SNAPSHOT', {
      path,
      reason: `the archive contains ${JSON.stringify(name)}, a path that points outside of the archive`,
    });
  const file = posix.normalize(name);
  if (known.has(file))
    throw failure('ERR_SNAPSHOT', {
      path,
      reason: `the archive contains ${JSON.stringify(file)} twice, under two names`,
    });
  return file;
}

/** The first bytes of .xz, .zst and .bz2 files, in hexadecimal. */
const unsupportedFormats = ['fd377a58', '28b52ffd', '425a68'];

/**
 * Detects the format by the first bytes, because file names can be wrong.
 *
 * @throws KubefaultError for an archive that cannot be read
 */
async function formatOf(path: string): Promise<'tar' | 'zip' | 'file'> {
  const file = await open(path);
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(4096), 0, 4096, 0);
    const head = buffer.subarray(0, bytesRead);
    const start = head.toString('hex', 0, 4);
    if (unsupportedFormats.some(mark => start.startsWith(mark)))
      throw failure('ERR_SNAPSHOT', {
        path,
        reason: 'only .tar, .tar.gz and .zip archives are supported: unpack the archive first',
      });
    if (start === '504b0304' || start === '504b0506') return 'zip';
    const isGzip = start.startsWith('1f8b');
    const isTarByName = isGzip && /\.(?:tar\.gz|tgz)$/i.test(path);
    return isTarByName || isTar(isGzip ? gunzipStart(head) : head) ? 'tar' : 'file';
  } finally {
    await file.close();
  }
}

/** Unpacks the first bytes of a .gz file. Returns no bytes if the file is damaged. */
function gunzipStart(packed: Buffer): Buffer {
  try {
    return gunzipSync(packed, { finishFlush: constants.Z_SYNC_FLUSH });
  } catch {
    return Buffer.alloc(0);
  }
}

/** Do these bytes begin with the header of a .tar? */
function isTar(bytes: Buffer): boolean {
  try {
    return bytes.length >= 512 && new Header(bytes.subarray(0, 512)).cksumValid;
  } catch {
    // The bytes are not a header: a field that must be a number is text.
    return false;
  }
}

/** Is this the name of a JSON or YAML file? Windows Notepad appends `.txt`. */
export const isDataFile = (name: string): boolean => /\.(?:json|ya?ml)(?:\.txt)?(?:\.gz)?$/i.test(name);

/**
 * Finds the folder in which a recording begins: '' for the top, or one folder below (`bundle/`). Undefined: there is no
 * recording of this kind.
 *
 * @param title the kind of recording, for errors
 * @param isRoot gets the names of all files in a folder, relative to this folder
 * @throws KubefaultError if several folders match, because they can be of different clusters
 */
export function findRoot(
  { path, names }: RecordingFiles,
  title: string,
  isRoot: (names: readonly string[]) => boolean,
): string | undefined {
  if (isRoot(names)) return '';
  const inFolders = names.filter(name => name.includes('/'));
  const folders = groupBy(inFolders, name => name.slice(0, name.indexOf('/') + 1));
  const found = [...folders].flatMap(([folder, files]) =>
    isRoot(files.map(name => name.slice(folder.length))) ? folder : [],
  );
  if (found.length > 1)
    throw failure('ERR_SNAPSHOT', {
      path,
      reason: `the recording contains more than one ${title}, in ${found.toSorted().join(' and ')}: give the path of one`,
    });
  return found[0];
}

/** Returns a note for the report if there are data files outside of the folder of the recording. They are not read. */
export const notesOnOtherFiles = ({ names }: RecordingFiles, root: string): readonly string[] =>
  names.some(name => !name.startsWith(root) && isDataFile(name)) ? [`Files outside of ${root} were not read.`] : [];

/** The longest string that Node can create, in bytes. */
const longestText = 512 * 1024 ** 2;

/**
 * Collects the text of one file, and calls `onText` once.
 *
 * @param path the file, for errors
 */
export function textSink(path: string, onText: (text: string) => void): Sink {
  const chunks: Buffer[] = [];
  let length = 0;
  return {
    write: chunk => {
      length += chunk.length;
      if (length >= longestText) throw failure('ERR_SNAPSHOT', { path, reason: 'the file is larger than 512 MiB' });
      chunks.push(chunk);
    },
    end: () => onText(unpack(Buffer.concat(chunks)).toString('utf8')),
  };
}
