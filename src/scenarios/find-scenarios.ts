import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { promisify } from 'node:util';
import { parseAllDocuments } from 'yaml';
import { failure, reasonOf } from '../errors.ts';
import { packageRoot } from '../package-root.ts';
import { loadModule } from '../plugins/load-module.ts';
import type { LoadedPlugin } from '../plugins/load-plugin.ts';
import type { Proven } from '../testing/define-contract.ts';
import type { Scenario } from '../testing/define-scenario.ts';

export interface FoundScenario {
  /** The name of the folder, and of the namespace in the cluster. */
  readonly name: string;
  readonly scenario: Scenario;
  /** The text of `healthy.yaml` and `fault.yaml`, if these files exist. */
  readonly healthy?: string;
  readonly fault?: string;
  /** The files that `scenario.ts` imports, without their extension: `clusters/scenarios/as-new`. */
  readonly imports: readonly string[];
  /** Changes if the steps or the manifests change. A proof and a recording are valid for one digest. */
  readonly digest: string;
  /** The path of the recording of the fault. The file exists after a run with `--record`. */
  readonly recording: string;
}

/** The folder of the scenarios, in the package of a plugin or beside its folder of checks. */
const scenariosFolder = 'clusters/scenarios';

export async function findScenarios(plugins: readonly LoadedPlugin[]): Promise<readonly FoundScenario[]> {
  const found: FoundScenario[] = [];
  for (const { name, root } of plugins) {
    const roots = name === 'kubefault' ? [packageRoot] : [root, dirname(root)];
    const folder = roots.map(parent => join(parent, scenariosFolder)).find(path => existsSync(path));
    if (folder === undefined) continue;
    const entries = await readdir(folder, { withFileTypes: true });
    const names = entries.filter(entry => entry.isDirectory()).map(entry => entry.name);
    for (const scenario of names.toSorted()) found.push(await load(join(folder, scenario), scenario));
  }
  return found;
}

/**
 * Loads a scenario with its manifests.
 *
 * @throws KubefaultError if the folder has no scenario, or if the scenario breaks or repairs nothing.
 */
async function load(folder: string, name: string): Promise<FoundScenario> {
  const files = await readdir(folder);
  const path = scenarioModule(folder, name, files);
  const { default: scenario } = await loadModule(path).catch((error: unknown) => {
    throw failure('ERR_SCENARIO', { place: path, reason: reasonOf(error) });
  });
  if (!isScenario(scenario))
    throw failure('ERR_SCENARIO', {
      place: path,
      reason: 'the default export is not a scenario: expected defineScenario({ ... })',
    });
  const read = async (manifest: string): Promise<string | undefined> =>
    files.includes(manifest) ? await readFile(join(folder, manifest), 'utf8') : undefined;
  const [healthy, fault] = await Promise.all([read('healthy.yaml'), read('fault.yaml')]);
  if (fault === undefined && !scenario.fault)
    throw failure('ERR_SCENARIO', {
      place: path,
      reason: 'the scenario has no fault: expected a fault.yaml in its folder, or a fault step',
    });
  if (fault === undefined && healthy === undefined && !scenario.repair)
    throw failure('ERR_SCENARIO', { place: path, reason: 'the scenario has no repair: expected a repair step' });
  const code = await codeOf(
    files
      .filter(isCode)
      .toSorted()
      .map(file => join(folder, file)),
  );
  const imported = [...code.keys()].filter(file => dirname(file) !== folder);
  return {
    name,
    scenario,
    ...(healthy !== undefined && { healthy }),
    ...(fault !== undefined && { fault }),
    imports: imported.map(file => `${scenariosFolder}/${withoutExtension(relative(dirname(folder), file))}`),
    digest: digestOf([...code.values()], [healthy ?? '', fault ?? '']),
    recording: join(folder, 'recording.tar.gz'),
  };
}

/** The path of `scenario.ts`. A clone has the built-in scenarios compiled, which load faster. */
function scenarioModule(folder: string, name: string, files: readonly string[]): string {
  const file = files.find(candidate => /^scenario\.[mc]?[jt]s$/.test(candidate));
  if (!file) throw failure('ERR_SCENARIO', { place: folder, reason: 'the folder contains no scenario.ts' });
  if (!/^[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?$/.test(name))
    throw failure('ERR_SCENARIO', {
      place: folder,
      reason: 'the folder name must be a valid namespace name: at most 40 characters of a-z, 0-9 and -',
    });
  const compiled = join(packageRoot, 'dist', scenariosFolder, name, 'scenario.js');
  return folder === join(packageRoot, scenariosFolder, name) && existsSync(compiled) ? compiled : join(folder, file);
}

/** Reads files, and all files that they import by a relative path. Returns the texts by path. */
async function codeOf(paths: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const code = new Map<string, string>();
  const queue = new Set(paths);
  for (const path of queue) {
    const text = await readFile(path, 'utf8');
    code.set(path, text);
    const imported = [...text.matchAll(/ from ["'](\.[^"']+)["']/g)].map(([, file = '']) => join(dirname(path), file));
    for (const file of imported.filter(existsSync)) queue.add(file);
  }
  return code;
}

const comments = /^ *(?:\/\/.*|\/\*[\s\S]*?\*\/)/gm;
/** Fields of a scenario that change no cluster. The replay of the recording tests the expected findings. */
const expectations = /^ {2}(?:title|fails|mayFail):.*\n(?:(?: {3}| {2}[}\]]).*\n)*/gm;

/** Returns a digest of what a scenario does to a cluster. Comments, indentation and expectations do not count. */
function digestOf(code: readonly string[], manifests: readonly string[]): string {
  const steps = code.map(text => text.replace(comments, '').replace(expectations, '').replace(/\s+/g, ' ').trim());
  const objects = manifests.map(text => parseAllDocuments(text).map(document => document.toJS() as unknown));
  return `sha256:${createHash('sha256')
    .update(JSON.stringify([steps, objects]))
    .digest('hex')
    .slice(0, 16)}`;
}

const isCode = (file: string): boolean => /\.[mc]?[jt]s$/.test(file);

const withoutExtension = (file: string): string => file.replace(/\.[mc]?[jt]s$/, '');

const isScenario = (value: unknown): value is Scenario =>
  typeof value === 'object' && value !== null && 'title' in value && 'fails' in value;

/**
 * Finds the scenarios that must run again after the changes since the commit `ref`. These are scenarios that changed,
 * or whose imports or checks changed. Changed fixtures, contracts and pages of a check do not matter.
 */
export async function changedScenarios(all: readonly FoundScenario[], ref: string): Promise<readonly FoundScenario[]> {
  const { stdout } = await promisify(execFile)('git', ['diff', '--name-only', `${ref}...HEAD`]).catch(
    (error: unknown) => {
      throw failure('ERR_USAGE', { detail: `--changed ${ref}: ${reasonOf(error)}`, command: 'scenario run' });
    },
  );
  const changedFiles = stdout.split('\n');
  const isCodeOfCheck = (file: string): boolean => /(?<!\/contract)\.[mc]?[jt]s$/.test(file);
  const changedFolders = [...new Set(changedFiles.filter(isCodeOfCheck).map(dirname))];
  const isCheckChanged = (check: string): boolean => {
    const folderOfCheck = check.replace(/^[^/:]+:/, '');
    return changedFolders.some(folder => `/${folder}`.endsWith(`/${folderOfCheck}`));
  };
  return all.filter(
    ({ name, imports, scenario }) =>
      changedFiles.some(file => file.includes(`${scenariosFolder}/${name}/`)) ||
      changedFiles.some(file => imports.some(imported => withoutExtension(file).endsWith(imported))) ||
      Object.keys(scenario.fails).some(isCheckChanged),
  );
}

/** Reads from the contracts why some checks have no scenario. Returns these reasons by id of the check. */
export async function reasonsForNoScenario({
  plugins,
}: {
  readonly plugins: readonly LoadedPlugin[];
}): Promise<Readonly<Record<string, string>>> {
  const reasons: Record<string, string> = {};
  for (const { name, root, checks } of plugins)
    for (const id of Object.keys(checks)) {
      const path = ['contract.js', 'contract.ts'].map(file => join(root, id, file)).find(file => existsSync(file));
      const checkWithContract =
        path === undefined ? undefined : ((await loadModule(path)).default as Proven | undefined);
      const reason = checkWithContract?.contract.noScenario;
      if (reason !== undefined) reasons[name === 'kubefault' ? id : `${name}:${id}`] = reason;
    }
  return reasons;
}
