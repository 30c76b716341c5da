import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { packageRoot } from '../../src/package-root.ts';
import { archiveName, version } from '../../src/version.ts';

export const repository = 'https://git.example.org/platform/kubefault';

/** Writes a release into a folder, and returns the paths of its archive and its npm package. */
export async function release(out: string): Promise<{ readonly archive: string; readonly npmPackage: string }> {
  const script = join(packageRoot, 'dist/scripts/release/main.js');
  await promisify(execFile)(process.execPath, [script, '--out', out, '--repository', `${repository}.git`]);
  return {
    archive: join(out, archiveName(process.platform, process.arch)),
    npmPackage: join(out, `kubefault-${version}.tgz`),
  };
}
