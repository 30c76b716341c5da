import type { Baseline } from '../baseline/baseline.ts';
import { type Config, defaults } from '../config/config.ts';
import { failure } from '../errors.ts';
import { digest } from '../plugins/digest.ts';
import type { LoadedPlugin } from '../plugins/load-plugin.ts';
import type { Capability } from '../resources/capability.ts';
import type { BundledPlugin, Shard } from '../results/event.ts';
import type { Threshold } from '../results/severity.ts';
import type { Waiver } from '../results/waiver.ts';
import { parseOptions } from '../runner/parse-options.ts';
import { type Plan, plan } from '../runner/plan.ts';
import type { Registered } from '../runner/registry.ts';
import type { Scope } from '../runner/scope.ts';
import { defaultSettings, type Settings } from '../sdk/settings.ts';
import { isLater, version, versionPattern } from '../version.ts';
import { type Bundle, loadBaseline, loadWaivers } from './load-bundle.ts';
import { durationOf } from './options.ts';
import { readForRun, type SelectionFlags, selectionOf } from './selection-options.ts';

export interface RunSettingsFlags extends SelectionFlags {
  readonly failOn?: Threshold;
  readonly pin?: string;
  readonly settle?: string;
  readonly grace?: string;
  readonly timeout?: string;
  readonly runTimeout?: string;
  readonly baseline?: string;
  readonly failOnNew?: boolean;
  readonly waivers?: string;
}

/** What a run examines, what blocks, and how long each part may take. All numbers are milliseconds. */
export interface RunSettings {
  readonly planned: Plan;
  readonly namespaces: readonly string[] | undefined;
  readonly scope: Scope | undefined;
  readonly failOn: Threshold;
  readonly pin: string | undefined;
  readonly onlyNew: boolean;
  readonly baseline: Baseline | undefined;
  readonly waivers: readonly Waiver[];
  readonly settle: number;
  readonly grace: number | undefined;
  readonly timeout: number;
  readonly runTimeout: number;
  /** The text from the flag or the configuration, for messages. */
  readonly runTimeoutText: string;
}

/**
 * Combines flags, configuration and defaults. Flags win over the configuration. `also` has capabilities that are
 * allowed without a flag, because a recording provides their evidence.
 *
 * @throws KubefaultError if a flag, the baseline or a waiver is invalid.
 */
export async function runSettingsOf(
  bundle: Bundle,
  checks: readonly string[],
  flags: RunSettingsFlags,
  { also, shard }: { readonly also?: readonly Capability[]; readonly shard?: Shard | undefined } = {},
): Promise<RunSettings> {
  const { config, registered } = bundle;
  const selection = { ...selectionOf(checks, flags, config, also), shard };
  const runTimeoutText = flags.runTimeout ?? config.runTimeout ?? defaults.runTimeout;
  return {
    settle: durationOf(flags.settle ?? config.settle ?? defaults.settle, '--settle'),
    grace: durationOf(flags.grace ?? config.grace, '--grace'),
    timeout: durationOf(flags.timeout ?? config.timeout ?? defaults.timeout, '--timeout'),
    runTimeout: durationOf(runTimeoutText, '--run-timeout'),
    runTimeoutText,
    failOn: flags.failOn ?? config.failOn ?? defaults.failOn,
    // No earlier version had rehearsals, so a pin would let every rehearsal pass.
    pin: selection.isRehearsal ? undefined : pinOf(flags, config),
    onlyNew: flags.failOnNew ?? config.failOnNew ?? defaults.failOnNew,
    baseline: await loadBaseline(bundle, flags.baseline),
    waivers: await loadWaivers(bundle, flags.waivers),
    planned: plan(registered, selection, readForRun(config)),
    namespaces: selection.namespaces,
    scope: selection.scope,
  };
}

/**
 * The version of kubefault to which the gate is pinned.
 *
 * @throws KubefaultError if the value is no version, or is later than this kubefault.
 */
export function pinOf(flags: Pick<RunSettingsFlags, 'pin'>, config: Config): string | undefined {
  const pin = (flags.pin ?? config.pin)?.replace(/^v/, '');
  if (pin === undefined || (versionPattern.test(pin) && !isLater(pin, version) && !isLater('0.1.0', pin))) return pin;
  const place = flags.pin === undefined ? 'pin of the configuration' : '--pin';
  throw failure('ERR_USAGE', {
    detail: `${place} takes a version of kubefault from 0.1.0 to ${version}, found "${pin}"`,
    command: 'run',
  });
}

/** The settings of the cluster from the configuration, completed with defaults. */
export const settingsOf = ({ cluster = {}, customResources }: Config): Settings => ({
  ...defaultSettings,
  ...cluster,
  ...(customResources && { customResources }),
  dns: { ...defaultSettings.dns, ...cluster.dns },
});

/** The options of a check from the configuration, completed with defaults. */
export const optionsOf = ({ checks }: Config, { id, check }: Registered): Readonly<Record<string, unknown>> =>
  parseOptions(check, checks?.[id]?.options);

/** Describes the plugins for reports: name, version, digest of the code, and number of checks. */
export const bundledPlugins = (plugins: readonly LoadedPlugin[]): Promise<readonly BundledPlugin[]> =>
  Promise.all(
    plugins.map(async ({ name, version, root, isBundled, checks }) => ({
      plugin: name,
      version,
      digest: await digest(root, isBundled),
      checks: Object.keys(checks).length,
    })),
  );
