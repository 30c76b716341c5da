import { readdir } from 'node:fs/promises';
import { basename, extname, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Jiti } from 'jiti';

/**
 * Imports a module of a user, such as the check of a plugin. Node.js loads JavaScript, and jiti loads TypeScript. If a
 * TypeScript module imports `kubefault/sdk`, the module gets the SDK of this program. So the user need not install
 * kubefault as a package.
 */
export async function loadModule(path: string): Promise<Record<string, unknown>> {
  if (!['.ts', '.mts', '.cts'].includes(extname(path)))
    return (await import(pathToFileURL(path).href)) as Record<string, unknown>;
  loader ??= createLoader();
  return await (await loader).import<Record<string, unknown>>(resolve(path));
}

let loader: Promise<Jiti> | undefined;

/** Prepares jiti, with the entry points of kubefault that a module can import. */
async function createLoader(): Promise<Jiti> {
  const [{ createJiti }, sdkFiles, sdk, rehearsal, resources, documents, testing] = await Promise.all([
    import('jiti'),
    readdir(new URL('../sdk/', import.meta.url)),
    import('../sdk/index.ts'),
    import('../sdk/rehearsal/index.ts'),
    import('../resources/index.ts'),
    import('../documents/index.ts'),
    import('../testing/index.ts'),
  ]);
  // The built program has a .js file for each entry point of the SDK.
  const sdkModules = sdkFiles
    .filter(file => file.endsWith('.js'))
    .map(file => `kubefault/sdk/${basename(file, '.js')}`);
  return createJiti(import.meta.url, {
    fsCache: false,
    virtualModules: {
      // `kubefault/sdk` exports everything that modules such as `kubefault/sdk/pods` export.
      ...Object.fromEntries(sdkModules.map(name => [name, sdk])),
      'kubefault/sdk': sdk,
      'kubefault/sdk/rehearsal': rehearsal,
      'kubefault/resources': resources,
      'kubefault/documents': documents,
      'kubefault/testing': testing,
    },
  });
}
