import { readFile } from 'node:fs/promises';
import { failure, KubefaultError, reasonOf } from '../errors.ts';
import { BrokenFile } from '../files/broken-file.ts';
import { readText } from '../files/unpack.ts';
import { writeAtomically } from '../files/write-atomically.ts';

/**
 * Reads a text file that the user names, in any encoding that a shell writes. `-` is standard input.
 *
 * @throws KubefaultError if the file cannot be read.
 */
export async function readInput(path: string): Promise<string> {
  try {
    if (path !== '-') return readText(await readFile(path));
    const parts: Buffer[] = [];
    for await (const part of process.stdin) parts.push(part as Buffer);
    return readText(Buffer.concat(parts));
  } catch (error) {
    const position = error instanceof BrokenFile ? `:${error.line}:${error.column}` : '';
    throw failure('ERR_INPUT', { file: `${nameOfInput(path)}${position}`, reason: reasonOf(error) });
  }
}

export const nameOfInput = (path: string): string => (path === '-' ? 'standard input' : path);

/**
 * Writes a file that the user names. The file appears complete or not at all.
 *
 * @throws KubefaultError if the file cannot be written.
 */
export async function writeOutput(path: string, text: AsyncIterable<string> | Iterable<string>): Promise<void> {
  try {
    await writeAtomically(path, text);
  } catch (error) {
    throw error instanceof KubefaultError ? error : unwritable(path, error);
  }
}

/** The error for a report that cannot be written. */
export const unwritable = (path: string, error: unknown): KubefaultError =>
  failure('ERR_REPORT', { path, reason: reasonOf(error) });
