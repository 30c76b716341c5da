import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import { setImmediate } from 'node:timers/promises';
import { createGzip } from 'node:zlib';
import { failure, KubefaultError, reasonOf } from '../../errors.ts';
import { sizeProblem } from '../../files/unpack.ts';
import { writeAtomically } from '../../files/write-atomically.ts';
import { Header, Parser } from './node-tar.ts';

/** Receives the content of one file in chunks. */
export interface Sink {
  readonly write: (chunk: Buffer) => void;
  readonly end: () => void;
  /** Receives the error if a file in a folder cannot be opened. Absent: the error ends the reading. */
  readonly fail?: (error: KubefaultError) => void;
}

/** The most files in an archive. Recordings have far fewer files, but a hostile archive can have any number. */
const maxFiles = 200_000;

/**
 * Reads a .tar or .tar.gz without writing to disk. Links and devices are skipped.
 *
 * @param open is called for each file. Returns a sink for the content, undefined to skip the file, or `false` to stop
 * reading
 * @throws KubefaultError if the archive is damaged, cut short or too large; any error of `open` and its sinks
 */
export async function readTar(
  path: string,
  open: (name: string, modified: number) => Sink | undefined | false,
): Promise<void> {
  const refusal = (reason: string): KubefaultError => failure('ERR_SNAPSHOT', { path, reason });
  const { size: packedSize } = await stat(path).catch((error: unknown) => {
    throw refusal(reasonOf(error));
  });
  // The unpacked files are at least as large as the archive.
  const problem = sizeProblem(packedSize);
  if (problem) throw refusal(problem);

  /** The first error. It is thrown at the end, because the parser would lose an error of a handler. */
  let failed: { readonly error: unknown } | undefined;
  let isStopped = false;
  let hasEnded = false;
  const isOver = (): boolean => failed !== undefined || isStopped || hasEnded;
  /** Runs the work of a handler, unless reading has failed or was stopped. Keeps an error in `failed`. */
  const handle = (work: () => void): void => {
    if (failed || isStopped) return;
    try {
      work();
    } catch (error) {
      failed = { error };
    }
  };

  const names = new Set<string>();
  let unpackedSize = 0;
  /** Refuses repeated names, and archives that are too large. The size is known before the content is unpacked. */
  const countFile = (name: string, size: number): void => {
    if (names.size >= maxFiles) throw refusal(`the archive contains more than ${maxFiles} files`);
    if (names.has(name)) throw refusal(`the archive contains ${JSON.stringify(name)} twice`);
    names.add(name);
    unpackedSize += size;
    const reason = sizeProblem(unpackedSize, packedSize);
    if (reason) throw refusal(reason);
  };
  const parser = new Parser({ strict: true });
  parser.on('entry', entry => {
    handle(() => {
      if (!['File', 'OldFile', 'ContiguousFile'].includes(entry.type)) return;
      const name = entry.path.replace(/^(\.\/)+/, '');
      countFile(name, entry.size);
      const sink = open(name, entry.mtime?.getTime() ?? 0);
      isStopped = sink === false;
      if (!sink) return;
      entry.on('data', (chunk: Buffer) => handle(() => sink.write(chunk)));
      entry.on('end', () => handle(() => sink.end()));
    });
    entry.resume();
  });
  parser.on('error', error => {
    failed ??= { error: refusal(`the archive is damaged, or is not a .tar.gz: ${reasonOf(error)}`) };
  });
  parser.on('end', () => {
    hasEnded = true;
  });
  // Two empty blocks end an archive. Only padding and the checksum of gzip may follow.
  let chunksLeft = Number.POSITIVE_INFINITY;
  parser.on('eof', () => {
    chunksLeft = 3;
  });

  try {
    // The chunks are small because each can unpack to a thousand times its size at once.
    for await (const chunk of createReadStream(path, { highWaterMark: 16 * 1024 })) {
      if (--chunksLeft < 0) throw refusal('the archive has data after its end marker');
      parser.write(chunk as Buffer);
      // The parser emits unpacked content in a later turn of the event loop.
      await setImmediate();
      if (isOver()) break;
    }
    if (!isOver()) parser.end();
  } catch (error) {
    failed ??= { error: error instanceof KubefaultError ? error : refusal(reasonOf(error)) };
  }
  // The parser never ends if the archive was cut short. Stop waiting after 100 turns of the event loop.
  for (let turns = 0; turns < 100 && !isOver(); turns++) await setImmediate();
  if (!isOver()) throw refusal('the archive is damaged or truncated: the end marker is missing');
  if (failed) throw failed.error;
  if (names.size === 0) throw refusal('the archive contains no files');
}

export interface TarEntry {
  readonly name: string;
  readonly content: Buffer;
}

/** A .tar consists of blocks of this size, in bytes. */
const blockSize = 512;

/**
 * Writes a .tar.gz that only its owner can read. The file appears complete or not at all. The archive has no times
 * and no owners, so that equal files give equal bytes.
 */
export async function writeTar(path: string, entries: AsyncIterable<TarEntry>): Promise<void> {
  await writeAtomically(path, gzipped(blocksOf(entries)), 0o600);
}

async function* gzipped(content: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const gzip = createGzip();
  // The pipeline destroys `gzip` with the same error, so that `yield*` throws the error.
  pipeline(content, gzip).catch(() => {});
  yield* gzip;
}

/** Writes the header and the content of each file. */
async function* blocksOf(entries: AsyncIterable<TarEntry>): AsyncGenerator<Buffer> {
  for await (const { name, content } of entries) {
    const header = new Header({ path: name, size: content.length, mode: 0o600, type: 'File', mtime: new Date(0) });
    header.encode();
    if (!header.block || header.needPax) throw new Error(`${name} is too long for a file name in the archive`);
    yield header.block;
    yield content;
    const padding = (blockSize - (content.length % blockSize)) % blockSize;
    yield Buffer.alloc(padding);
  }
  // Two empty blocks end an archive.
  yield Buffer.alloc(2 * blockSize);
}
