import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { packageRoot } from '../../src/package-root.ts';

/** Runs npm in the repository, and returns its standard output. On Windows, `npm` itself is a script for a shell. */
export async function npm(...args: readonly string[]): Promise<string> {
  const script = process.env['npm_execpath'];
  const [program, first] = script ? [process.execPath, [script]] : ['npm', []];
  return (await promisify(execFile)(program, [...first, ...args], { cwd: packageRoot, maxBuffer: 2 ** 26 })).stdout;
}
