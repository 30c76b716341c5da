import { join, relative, resolve } from 'node:path';
import type { Command } from 'commander';
import type { Baseline } from '../baseline/baseline.ts';
import type { Config } from '../config/config.ts';
import type { PlacedFile } from '../files/placed-file.ts';
import { packageRoot } from '../package-root.ts';
import { type LoadedPlugin, loadPlugin, type PluginName } from '../plugins/load-plugin.ts';
import type { Waiver } from '../results/waiver.ts';
import { pendingOf, type Registered, register } from '../runner/registry.ts';
import type { Pending } from '../sdk/define-plugin.ts';
import { envOption, repeatable } from './options.ts';

/** The flags of every command that loads checks. */
export interface BundleFlags {
  /** `false` stands for --no-config. */
  readonly config?: string | false | undefined;
  readonly plugin?: readonly string[] | undefined;
}

/** Adds the options that select the configuration and the plugins. */
export function bundleOptions(command: Command): Command {
  return command
    .addOption(envOption('-c, --config <file>', 'default: the nearest kubefault.config.{ts,js,yaml,json}'))
    .option('--no-config', 'use no configuration file')
    .addOption(
      envOption('--plugin <name>', 'a package or folder with additional checks (repeatable)').argParser(repeatable),
    );
}

/** The configuration and all checks that a command can use. */
export interface Bundle {
  readonly config: Config;
  /** The file of the configuration. Paths in the configuration are relative to this file. */
  readonly configFile?: PlacedFile;
  readonly plugins: readonly LoadedPlugin[];
  readonly registered: readonly Registered[];
  /** Failure modes without a check, by id. */
  readonly pending: Readonly<Record<string, Pending>>;
}

/**
 * Finds the configuration, loads its plugins, and validates the configuration against the options of all checks.
 *
 * @throws KubefaultError if the configuration or a plugin is invalid.
 */
export async function loadBundle(flags: BundleFlags): Promise<Bundle> {
  const [{ default: builtin }, { findConfig }] = await Promise.all([
    import('../../checks/index.ts'),
    import('../config/find-config.ts'),
  ]);
  const path = flags.config === false ? undefined : (flags.config ?? findConfig(process.cwd()));
  const plugins: LoadedPlugin[] = [
    { ...builtin, root: join(packageRoot, 'dist/checks'), isBundled: true, pages: [join(packageRoot, 'checks')] },
  ];
  for (const name of flags.plugin ?? []) plugins.push(await loadPlugin(name, process.cwd()));
  if (path === undefined)
    return {
      config: await withSheetsOf(plugins, {}),
      plugins,
      registered: register(plugins),
      pending: pendingOf(plugins),
    };

  const { readConfigFile, validateConfig } = await import('../config/read-config.ts');
  const file = await readConfigFile(path);
  for (const name of pluginNamesIn(file)) plugins.push(await loadPlugin(name, resolve(path, '..')));
  const registered = register(plugins);
  const config = validateConfig(file, Object.fromEntries(registered.map(({ id, check }) => [id, check])));
  return {
    config: await withSheetsOf(plugins, config),
    configFile: file,
    plugins,
    registered,
    pending: pendingOf(plugins),
  };
}

/**
 * Adds the sheets of plugins to a configuration. Those of the configuration come last, so that their fields win.
 *
 * @throws KubefaultError if a sheet of a plugin is invalid.
 */
async function withSheetsOf(plugins: readonly LoadedPlugin[], config: Config): Promise<Config> {
  const withSheets = plugins.filter(({ customResources }) => customResources);
  if (withSheets.length === 0) return config;
  const { validateConfig } = await import('../config/read-config.ts');
  for (const { name, root, customResources } of withSheets)
    validateConfig({ path: root, content: { customResources }, place: () => `plugin ${name}` }, {});
  return { ...config, customResources: [...withSheets, config].flatMap(({ customResources = [] }) => customResources) };
}

/**
 * The plugins in a configuration that is not validated yet. The validation needs these plugins, because it also covers
 * the options of their checks. The validation reports invalid names, so that this function can skip them.
 */
function pluginNamesIn({ content }: PlacedFile): readonly PluginName[] {
  const isPluginName = (name: unknown): name is PluginName =>
    typeof name === 'string' || typeof (name as { path?: unknown } | null)?.path === 'string';
  const plugins = (content as { readonly plugins?: unknown } | undefined)?.plugins;
  return Array.isArray(plugins) ? plugins.filter(isPluginName) : [];
}

type Configured = Pick<Bundle, 'config' | 'configFile'>;

/** The path of the baseline: `pathInFlag`, or else the path in the configuration. */
export const baselinePath = ({ config, configFile }: Configured, pathInFlag?: string): string | undefined =>
  pathInFlag ?? pathInConfig(configFile, config.baseline);

/** Paths in a configuration are relative to its file. */
const pathInConfig = (configFile: PlacedFile | undefined, path: string | undefined): string | undefined =>
  configFile && path !== undefined ? resolve(configFile.path, '..', path) : undefined;

/**
 * Reads the baseline of a run, if there is one.
 *
 * @throws KubefaultError if the file is not a complete report or baseline.
 */
export async function loadBaseline(bundle: Configured, pathInFlag?: string): Promise<Baseline | undefined> {
  const path = baselinePath(bundle, pathInFlag);
  if (path === undefined) return undefined;
  // Most runs have no baseline, and the validation of JSON takes long to load.
  const [{ parseBaseline }, { nameOfInput, readInput }] = await Promise.all([
    import('../baseline/parse-report.ts'),
    import('./user-files.ts'),
  ]);
  return parseBaseline(await readInput(path), nameOfInput(path));
}

/**
 * Reads all waivers in the order in which they apply. Waivers in the configuration come before those of a waivers file.
 * This file is `pathInFlag`, or else the file that the configuration names.
 *
 * @throws KubefaultError if a waiver is invalid.
 */
export async function loadWaivers(
  { config, configFile, registered }: Pick<Bundle, 'config' | 'configFile' | 'registered'>,
  pathInFlag?: string,
): Promise<readonly Waiver[]> {
  const path = pathInFlag ?? pathInConfig(configFile, config.waiversFile);
  if (!configFile && path === undefined) return [];
  const { readWaivers, resolveWaivers } = await import('../waivers/read-waivers.ts');
  const checks = Object.fromEntries(registered.map(({ id, check }) => [id, check]));
  const inConfig = configFile ? resolveWaivers(configFile, config.waivers ?? [], checks) : [];
  const inFile = path === undefined ? [] : await readWaivers(path, checks);
  // Reports contain these file positions. Relative paths keep reports equal on every machine.
  return [...inConfig, ...inFile].map(waiver => ({ ...waiver, place: relative(process.cwd(), waiver.place) }));
}

/** The reason why a failure mode has no check. If `run` is set, every run reports this failure without a check. */
export function whyPending({ mergedInto, run, needs = [] }: Pending): string {
  if (mergedInto !== undefined) return `part of ${mergedInto}`;
  if (run) return 'the run itself';
  return needs.length > 0 ? `waits for ${needs.join(', ')}` : 'not written yet';
}
