import { randomBytes } from 'node:crypto';
import { constants } from 'node:fs';
import { open, readdir, readlink, realpath, rename, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';

type Content = AsyncIterable<string | Buffer> | Iterable<string | Buffer>;

/**
 * The target of a path.
 * - `file`: a regular file, or a file that does not exist yet
 * - `stream`: standard output or standard error
 * - `device`: a device, a named pipe or another open file descriptor
 */
export type Destination =
  | { readonly type: 'file'; readonly path: string }
  | { readonly type: 'device'; readonly path: string }
  | { readonly type: 'stream'; readonly stream: NodeJS.WriteStream };

/** The most links that are followed, as in Linux. */
const maxLinks = 40;

/** Finds out what a path leads to, such as standard output for `/dev/stdout`. Follows links, even to a missing file. */
export async function destinationOf(path: string): Promise<Destination> {
  let target = path;
  for (let links = 0; links <= maxLinks; links++) {
    const folder = await realpath(dirname(target));
    target = join(folder, basename(target));
    const isFileDescriptor = folder === '/dev/fd' || /^\/proc\/\d+\/fd$/.test(folder);
    if (isFileDescriptor) {
      const isOfThisProcess = folder === '/dev/fd' || folder === `/proc/${process.pid}/fd`;
      const stream = { 1: process.stdout, 2: process.stderr }[basename(target)];
      return isOfThisProcess && stream ? { type: 'stream', stream } : { type: 'device', path: target };
    }
    const next = await readlink(target).catch(() => undefined);
    if (next === undefined) break;
    target = resolve(folder, next);
  }
  const found = await stat(target).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return undefined;
    throw error;
  });
  if (found?.isDirectory()) throw Object.assign(new Error('the path is a directory'), { code: 'EISDIR' });
  const isFile = found === undefined || found.isFile();
  return { type: isFile ? 'file' : 'device', path: target };
}

/** Writes a file completely or not at all. Devices, pipes and open file descriptors are written directly. */
export async function writeAtomically(path: string, content: Content, mode = 0o666): Promise<void> {
  const to = await destinationOf(path);
  if (to.type === 'stream') return await print(to.stream, content);
  if (to.type === 'file') {
    await removeUnfinished(to.path);
    return await replace(to.path, content, mode);
  }
  // The path can be a file that a shell has opened: `/dev/fd/3` with `3>>all.txt`. O_APPEND keeps the content of this
  // file.
  const device = await open(to.path, constants.O_WRONLY | constants.O_APPEND);
  try {
    await writeFile(device, content);
  } finally {
    await device.close();
  }
}

/** Writes a temporary file in the same folder. At the end, renames the temporary file to `path`. */
async function replace(path: string, content: Content, mode: number): Promise<void> {
  const temporary = join(dirname(path), `.${basename(path)}.${randomBytes(4).toString('hex')}`);
  const file = await open(temporary, 'wx+', mode);
  try {
    // `file.write` can write only a part without an error. `writeFile` writes everything.
    await writeFile(file, content);
    await file.sync();
    await rename(temporary, path).catch(async (error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOENT') throw error;
      // Another run has removed the temporary file in `removeUnfinished`.
      await replace(path, file.createReadStream({ start: 0 }), mode);
    });
  } catch (error) {
    await rm(temporary, { force: true });
    throw error;
  } finally {
    await file.close();
  }
}

/** Removes temporary files of runs that were killed. */
async function removeUnfinished(path: string): Promise<void> {
  const nameStart = `.${basename(path)}.`;
  for (const name of await readdir(dirname(path)).catch(() => []))
    if (name.startsWith(nameStart) && /^[\da-f]{8}$/.test(name.slice(nameStart.length)))
      await rm(join(dirname(path), name), { force: true });
}

/** Writes to standard output or standard error. Waits until each part is written. */
export async function print(stream: NodeJS.WriteStream, content: Content): Promise<void> {
  for await (const part of content)
    await new Promise<void>((resolve, reject) => {
      // A reader such as `head` can close the pipe early.
      stream.write(part, error =>
        error && (error as NodeJS.ErrnoException).code !== 'EPIPE' ? reject(error) : resolve(),
      );
    });
}
