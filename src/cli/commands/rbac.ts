import type { Command } from 'commander';
import { namespacesFor } from '../../access/own-namespaces.ts';
import { permissions } from '../../access/permissions.ts';
import { printManifests, roles } from '../../access/roles.ts';
import { plan } from '../../runner/plan.ts';
import { resourcesToRecord } from '../../runner/recording-content.ts';
import { type BundleFlags, bundleOptions, loadBundle } from '../load-bundle.ts';
import { readForRun, type SelectionFlags, selectionOf, selectionOptions } from '../selection-options.ts';

interface Flags extends SelectionFlags, BundleFlags {
  readonly name: string;
  readonly record?: boolean;
}

export function define(command: Command): void {
  selectionOptions(bundleOptions(command))
    .option('--record', 'print the role for a recording, which reads every built-in resource')
    .option('--name <name>', 'the name of the roles', 'kubefault')
    .action(async (checks: readonly string[], flags: Flags) => {
      const { config, registered } = await loadBundle(flags);
      const selection = selectionOf(checks, flags, config);
      const planned = plan(registered, selection, readForRun(config));
      const evidence = flags.record ? { ...planned, resources: resourcesToRecord(planned) } : planned;
      const accesses = permissions(evidence, selection.namespaces);
      const commands = evidence.documents.flatMap(({ machineCommands = [] }) => machineCommands);
      if (commands.length > 0) process.stdout.write(`# --allow node-access runs these commands on Nodes, as root:\n`);
      for (const command of commands) process.stdout.write(`#   ${command}\n`);
      process.stdout.write(printManifests([...namespacesFor(accesses), ...roles(accesses, flags.name)]));
    });
}
