import { existsSync } from 'node:fs';
import { cp, readFile, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { packageRoot } from '../../src/package-root.ts';

/** Starts the program with the Node.js beside it. Users and krew put a symbolic link to this script on the PATH. */
const shellScript = `#!/bin/sh
case $0 in */*) script=$0 ;; *) script=./$0 ;; esac
while [ -L "$script" ]; do
  target=$(readlink "$script")
  case $target in /*) script=$target ;; *) script=\${script%/*}/$target ;; esac
done
case $0 in *kubectl-fault) main=kubectl-fault ;; *) main=dist/src/cli/main.js ;; esac
exec "\${script%/*}/runtime/node" "\${script%/*}/package/$main" "$@"
`;

const windowsScript = '@"%~dp0runtime\\node.exe" "%~dp0package\\dist\\src\\cli\\main.js" %*\r\n';

interface LockedPackage {
  readonly dev?: boolean;
  readonly link?: boolean;
}

/** Makes a folder with the unpacked npm package run by itself. The folder gets no symbolic link, which krew refuses. */
export async function addRuntime(folder: string): Promise<void> {
  const lockfile = JSON.parse(await readFile(join(packageRoot, 'package-lock.json'), 'utf8'));
  for (const [path, { dev, link }] of Object.entries<LockedPackage>(lockfile.packages)) {
    if (!path.startsWith('node_modules/') || dev || link) continue;
    // The lockfile lists nested packages by themselves.
    const filter = (source: string): boolean => basename(source) !== 'node_modules';
    await cp(join(packageRoot, path), join(folder, 'package', path), { recursive: true, filter });
  }
  await cp(process.execPath, join(folder, 'runtime', process.platform === 'win32' ? 'node.exe' : 'node'));
  await cp(licenseOfNode(), join(folder, 'runtime/LICENSE'));
  await cp(join(packageRoot, 'LICENSE'), join(folder, 'LICENSE'));
  await writeFile(join(folder, 'kubefault'), shellScript, { mode: 0o755 });
  // The help names the file that was started.
  await writeFile(join(folder, 'package/kubectl-fault'), "import './dist/src/cli/main.js';\n");
  if (process.platform === 'win32') await writeFile(join(folder, 'kubefault.cmd'), windowsScript);
}

function licenseOfNode(): string {
  const places = ['LICENSE', '../LICENSE', '../share/doc/node/LICENSE', '../share/doc/nodejs/LICENSE'];
  const found = places.map(place => join(dirname(process.execPath), place)).find(existsSync);
  if (!found) throw new Error(`expected the license of Node.js beside ${process.execPath}: ${places.join(', ')}`);
  return found;
}
