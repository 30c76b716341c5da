/**
 * The last step of `npm run build`: puts what a run loads as a whole into one file, in the place of the compiled one. A
 * module costs Node a millisecond to find and to load, whatever is in it.
 */
import { chmod, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { rolldown } from 'rolldown';
import { packageRoot } from '../src/package-root.ts';
import { findChecks } from '../src/plugins/find-checks.ts';
import { builtinChecks, packedFixtures } from '../src/plugins/load-contracts.ts';
import { readFixtureFiles } from '../src/testing/load-fixtures.ts';
import { copyKubernetesTypes } from './kubernetes-types.ts';

const whole = [
  // Hundreds of modules, one a type of the API, of which a kubeconfig needs none.
  { file: 'src/sources/live/client-node.js', external: [] },
  { file: 'src/sources/archive/node-tar.js', external: [] },
  // What checks share with the runner and with plugins must exist once.
  { file: 'checks/index.js', external: [/^kubefault\//, /^\.\.\/src\//] },
];

for (const { file, external } of whole) {
  const path = join(packageRoot, 'dist', file);
  const bundle = await rolldown({
    input: path,
    external,
    // Names of files are part of the bundle, and the bundle is part of the digest of the checks.
    cwd: packageRoot,
    platform: 'node',
    treeshake: { moduleSideEffects: false },
  });
  const { output } = await bundle.write({ file: path });
  await bundle.close();
  const licenses = await licensesOf(output[0].moduleIds);
  if (licenses.length > 0) await writeFile(`${path}.licenses.txt`, licenses.join('\n\n'));
}

await copyKubernetesTypes();
for (const program of ['main.js', 'kubectl-complete.js'])
  await chmod(join(packageRoot, 'dist/src/cli', program), 0o755);

const fixtures = (await findChecks(builtinChecks))
  .filter(({ files }) => files.includes('fixtures'))
  .map(async ({ id, folder }) => [id, await readFixtureFiles(join(folder, 'fixtures'))] as const);
await writeFile(packedFixtures, gzipSync(JSON.stringify(Object.fromEntries(await Promise.all(fixtures)))));

/** What the packages that these modules are from want to be said wherever they are copied to. */
async function licensesOf(modules: readonly string[]): Promise<readonly string[]> {
  const folders = new Set(modules.map(id => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id)?.[0] ?? ''));
  folders.delete('');
  return await Promise.all(
    [...folders].toSorted().map(async folder => {
      const name = (await readdir(folder)).find(file => /^licen[cs]e/i.test(file));
      const text = name === undefined ? '' : await readFile(join(folder, name), 'utf8');
      return `${folder.slice(folder.lastIndexOf('node_modules/') + 13)}\n\n${text}`;
    }),
  );
}
