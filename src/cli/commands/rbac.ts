import { type Command, Option } from 'commander';
import { namespacesFor } from '../../access/own-namespaces.ts';
import { permissions } from '../../access/permissions.ts';
import { printManifests, roles } from '../../access/roles.ts';
import type { Config } from '../../config/config.ts';
import { failure } from '../../errors.ts';
import type { AnyResource } from '../../resources/resource.ts';
import { Evidence } from '../../runner/collect.ts';
import { knownResources } from '../../runner/custom-kinds.ts';
import { type Plan, plan } from '../../runner/plan.ts';
import { resourcesToRecord } from '../../runner/recording-content.ts';
import { CustomResource } from '../../sdk/custom-resources/resources.ts';
import { type BundleFlags, bundleOptions, loadBundle } from '../load-bundle.ts';
import { openRecording } from '../recordings.ts';
import { readForRun, type SelectionFlags, selectionOf, selectionOptions } from '../selection-options.ts';
import { liveOptions, openCluster, type TargetFlags, targetOptions } from '../target-options.ts';

interface Flags extends SelectionFlags, BundleFlags, TargetFlags {
  readonly name: string;
  readonly record?: boolean;
  readonly fromCluster?: boolean;
  readonly snapshot?: string;
}

export function define(command: Command): void {
  selectionOptions(bundleOptions(command))
    .option('--record', 'print the role for a recording, which reads every built-in resource')
    .option('--name <name>', 'the name of the roles', 'kubefault')
    .optionsGroup('Which custom kinds (default: those with a sheet):')
    .option('--from-cluster', 'all kinds that are installed in the cluster')
    .addOption(
      new Option('--snapshot <path>', 'all kinds that are installed according to a recording').conflicts('fromCluster'),
    );
  targetOptions(command).action(async (checks: readonly string[], flags: Flags) => {
    const { config, registered } = await loadBundle(flags);
    const selection = selectionOf(checks, flags, config);
    const planned = plan(registered, selection, readForRun(config));
    const evidence = flags.record
      ? { ...planned, resources: resourcesToRecord(planned), families: [CustomResource] }
      : planned;
    const custom =
      flags.fromCluster || flags.snapshot !== undefined
        ? await installedIn(evidence, flags, config)
        : knownResources(evidence);
    const accesses = permissions({ ...evidence, resources: [...evidence.resources, ...custom] }, selection.namespaces);
    const commands = evidence.documents.flatMap(({ machineCommands = [] }) => machineCommands);
    if (commands.length > 0) process.stdout.write(`# --allow node-access runs these commands on Nodes, as root:\n`);
    for (const command of commands) process.stdout.write(`#   ${command}\n`);
    process.stdout.write(printManifests([...namespacesFor(accesses), ...roles(accesses, flags.name)]));
  });
}

/**
 * The custom kinds of a cluster or a recording that the plan reads.
 *
 * @throws KubefaultError if the kinds cannot be found out.
 */
async function installedIn(planned: Plan, flags: Flags, config: Config): Promise<readonly AnyResource[]> {
  const { snapshot } = flags;
  const source = await (snapshot === undefined
    ? openCluster(liveOptions(flags, config, 'rbac', new AbortController().signal))
    : openRecording(snapshot));
  try {
    const evidence = new Evidence(source, planned, undefined);
    const installed = await evidence.installed(planned.families);
    const gap = evidence.tables[0]?.gap;
    if (gap && gap.reason !== 'forbidden' && gap.reason !== 'not-recorded')
      throw failure('ERR_USAGE', { detail: `the custom kinds could not be read: ${gap.detail}`, command: 'rbac' });
    // Without the definitions, a source may not know all kinds.
    return gap ? [...installed, ...knownResources(planned)] : installed;
  } finally {
    await source.close();
  }
}
