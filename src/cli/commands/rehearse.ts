import { type Command, InvalidArgumentError, Option } from 'commander';
import { failure } from '../../errors.ts';
import { parseSelector } from '../../runner/scope.ts';
import type { PlannedChange } from '../../sdk/settings.ts';
import { commaSeparated } from '../options.ts';
import { type RunFlags, sharedRunOptions } from '../run-flags.ts';
import { capabilityOptions, skipOption, validSelector } from '../selection-options.ts';
import { execute } from './run.ts';

interface Flags extends RunFlags {
  readonly surge?: boolean;
}

const examples = `Examples:
  kubefault rehearse drain worker-2 worker-3
  kubefault rehearse loss -l topology.kubernetes.io/zone=eu-1a
  kubefault rehearse upgrade 1.35

A rehearsal only reads. kubefault rbac rehearse prints its role.
`;

export function define(command: Command, setExitCode: (exit: number) => void): void {
  command.addHelpText('before', examples);
  const add = (action: PlannedChange['action'], summary: string): Command =>
    sharedRunOptions(command.command(action).description(summary), changeOptions).showHelpAfterError(
      `  kubefault rehearse ${action} --help prints the arguments and options`,
    );
  const summaries = {
    drain: 'does kubectl drain finish, and does every workload get its Pods back?',
    loss: 'what is down if Nodes or a zone fail, for how long, and what never returns?',
  };
  for (const action of ['drain', 'loss'] as const)
    add(action, summaries[action])
      .argument('[node...]', 'names of Nodes')
      .action(async (nodes: readonly string[], flags: Flags) => setExitCode(await rehearse(action, nodes, flags)));
  add('upgrade', 'what blocks the upgrade of the control plane, and the drain of each Node?')
    .argument('<version>', 'the target version: 1.35 or v1.35.2', parseTarget)
    .action(async (target: string, flags: Flags) => setExitCode(await rehearse('upgrade', [], flags, target)));
}

/** `-l` and `-n` have no environment variables here, because these variables select objects for `run`. */
function changeOptions(command: Command): void {
  command
    .optionsGroup('The change:')
    .addOption(new Option('-l, --selector <labels>', 'the Nodes with these labels: pool=old').argParser(validSelector))
    .option('--surge', 'add an empty copy of each Node first (default: only if an autoscaler runs)')
    .option('--no-surge', 'add no Node, even if an autoscaler runs')
    .option('-n, --namespace <name>', 'report only the workloads of this namespace (repeatable)', commaSeparated)
    .optionsGroup('Which checks:')
    .addOption(skipOption());
  capabilityOptions(command);
}

function parseTarget(text: string): string {
  if (/^v?1\.\d+(\.\d+([-+].+)?)?$/.test(text)) return text.replace(/^v?/, 'v');
  throw new InvalidArgumentError('Expected a version of Kubernetes such as 1.35 or v1.35.2.');
}

async function rehearse(
  action: PlannedChange['action'],
  names: readonly string[],
  { namespace: namespaces, selector, surge, ...flags }: Flags,
  targetVersion?: string,
): Promise<number> {
  if (action !== 'upgrade' && names.length === 0 && selector === undefined)
    throw failure('ERR_USAGE', {
      detail: 'expected names of Nodes, or -l with their labels',
      command: `rehearse ${action}`,
    });
  // kubectl prints names as `node/worker-1`.
  const nodes = names.map(name => name.replace(/^nodes?\//, ''));
  const rehearsal = {
    action,
    nodes,
    selector: selector === undefined ? undefined : parseSelector(selector),
    surge,
    namespaces,
  };
  // A rehearsal is about the cluster as it is now, so a second look would add nothing.
  const settings = { rehearsal, ...(targetVersion !== undefined && { targetVersion }) };
  return await execute(['rehearse', action], { settle: '0s', ...flags, settings });
}
