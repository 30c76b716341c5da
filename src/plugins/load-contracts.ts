import { readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { failure, KubefaultError, reasonOf } from '../errors.ts';
import { packageRoot } from '../package-root.ts';
import type { Proven } from '../testing/define-contract.ts';
import { type Law, laws, youngerLaws } from '../testing/laws.ts';
import { type FixtureFiles, loadFixtures, parseFixtures } from '../testing/load-fixtures.ts';
import { type Lock, lockOf } from '../testing/lock.ts';
import { findChecks } from './find-checks.ts';
import { loadModule } from './load-module.ts';
import { assertOwnPage } from './page-of.ts';

/** The folder of the built-in checks. */
export const builtinChecks = join(packageRoot, 'checks');
/** The same checks, compiled by `npm run build`. They load faster. */
export const compiledChecks = join(packageRoot, 'dist/checks');

/** The package has all fixtures in this file, because thousands of small files take 18 MB of a disk. */
export const packedFixtures = join(packageRoot, 'dist/fixtures.json.gz');

const unpacked = async (id: string): Promise<FixtureFiles> =>
  (JSON.parse(gunzipSync(await readFile(packedFixtures)).toString()) as Record<string, FixtureFiles>)[id] ?? {};

/** What `kubefault verify` needs to test one check. */
export interface LoadedContract {
  readonly id: string;
  /** The verdicts that the check gives to its fixtures now. The file lock.json has the verdicts from before. */
  readonly lock: Lock;
  /** The tests of the check. A test can take long, and runs only when its function is called. */
  readonly laws: readonly Law[];
  /** Further tests, which a check of a plugin may fail. */
  readonly advice: readonly Law[];
}

/**
 * Loads the contracts of a folder of checks one by one. A contract is the file contract.ts beside a check. It lists the
 * fixtures of the check, and the findings that the check must report for each fixture. `compiled` is the folder of the
 * compiled contracts, for quick laws. Undefined: the TypeScript files are loaded.
 */
export async function* loadContracts(
  root: string,
  isWanted: (id: string) => boolean = () => true,
  compiled?: string,
): AsyncGenerator<LoadedContract> {
  for (const { id, folder, files } of await findChecks(root)) {
    if (!isWanted(id)) continue;
    const file = files.find(name => /^contract\.[mc]?[jt]s$/.test(name));
    if (!file) throw failure('ERR_CONTRACT', { place: folder, reason: 'there is no contract.ts beside check.ts' });
    const path = compiled === undefined ? join(folder, file) : join(compiled, id, 'contract.js');
    try {
      const { default: checkWithContract } = await loadModule(path);
      if (!isCheckWithContract(checkWithContract))
        throw new Error('the default export is not a contract: expected defineContract(check, { ... })');
      const isPacked = !files.includes('fixtures') && resolve(root) === builtinChecks;
      const place = join(folder, 'fixtures');
      const fixtures = isPacked ? parseFixtures(await unpacked(id), place) : await loadFixtures(place);
      yield {
        id,
        lock: lockOf(checkWithContract, fixtures),
        laws: [
          ...laws(checkWithContract, fixtures, { isQuick: compiled !== undefined }),
          ['the page describes the check', () => assertOwnPage(folder, checkWithContract.check)],
        ],
        advice: youngerLaws(checkWithContract, fixtures),
      };
    } catch (error) {
      throw error instanceof KubefaultError ? error : failure('ERR_CONTRACT', { place: path, reason: reasonOf(error) });
    }
  }
}

/** Did `defineContract` make this value? */
const isCheckWithContract = (value: unknown): value is Proven =>
  typeof value === 'object' && value !== null && 'check' in value && 'contract' in value;
