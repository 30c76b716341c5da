import { type Command, InvalidArgumentError, Option } from 'commander';
import { failure } from '../errors.ts';
import type { Shard } from '../results/event.ts';
import type { Settings } from '../sdk/settings.ts';
import { type BundleFlags, bundleOptions } from './load-bundle.ts';
import { envOption, oneClusterOption } from './options.ts';
import { type ReportFlags, reportOptions } from './reports.ts';
import type { RunSettingsFlags } from './run-settings.ts';
import { gateOptions, scopeOptions, selectionOptions } from './selection-options.ts';
import { capabilityDetailOptions, requestOptions, type TargetFlags, targetOptions } from './target-options.ts';

export interface RunFlags extends RunSettingsFlags, Omit<TargetFlags, 'context'>, BundleFlags, ReportFlags {
  readonly context?: readonly string[];
  readonly kindCluster?: string | true;
  readonly clusterName?: string;
  readonly image?: string;
  readonly capturedAt?: string;
  readonly dryRun?: boolean;
  readonly history?: string;
  readonly record?: string;
  readonly reproducible?: boolean;
  readonly shard?: Shard;
  readonly quiet?: boolean;
  readonly watch?: boolean;
  /** Set by `kubefault rehearse`. */
  readonly settings?: Pick<Settings, 'rehearsal' | 'targetVersion'>;
}

/** Adds all options of `kubefault run`. */
export const runOptions = (command: Command): Command =>
  sharedRunOptions(command, () =>
    scopeOptions(selectionOptions(command.optionsGroup('Which checks:'))).addOption(
      envOption('--shard <i/n>', 'run part i of n. kubefault report joins the parts').argParser(parseShard),
    ),
  );

/** Adds the options that runs and rehearsals share. `optionsGroup` gives a heading in the help to the options after it. */
export function sharedRunOptions(command: Command, addSelection: (command: Command) => void): Command {
  targetOptions(command.optionsGroup('The cluster or the recording:'), 'several')
    .addOption(
      oneClusterOption(
        '--snapshot <path>',
        'a recording of kubefault snapshot, kubectl get, cluster-info dump or a support bundle; - is standard input',
      ).conflicts(['kubeconfig', 'context']),
    )
    .addOption(
      oneClusterOption(
        '--kind-cluster [name|file]',
        'an existing kind cluster by name. Without a value, or with a kind configuration file, a new cluster for this run',
      ).conflicts(['kubeconfig', 'context', 'inCluster', 'snapshot']),
    )
    .addOption(
      envOption(
        '--cluster-name <name>',
        'the name of the cluster in reports and metrics (default: the context, or the recording)',
      ),
    )
    .addOption(envOption('--image <image>', 'the node image of a new kind cluster'))
    .addOption(envOption('--history <file>', 'an earlier recording of the same cluster, for checks that compare'))
    .addOption(
      envOption(
        '--captured-at <time>',
        'when the recording was made, RFC 3339 (default: the newest time in its files)',
      ),
    );
  addSelection(command);
  command
    .addOption(
      new Option('--watch', 'run again after each change, until nothing blocks').conflicts([
        'snapshot',
        'kindCluster',
        'record',
      ]),
    )
    .option('--dry-run', 'print which checks would run and what they would read')
    .optionsGroup('Configuration:');
  gateOptions(bundleOptions(command))
    .addOption(envOption('--grace <duration>', 'the longest grace of any check. With 0s, every problem counts at once'))
    .addOption(
      envOption(
        '--settle <duration>',
        'how long to wait for young problems. With 0s, the run looks once (default: 10m)',
      ),
    )
    .addOption(envOption('--baseline <report>', 'an earlier JSON report. Findings are marked as new or known'))
    .addOption(envOption('--fail-on-new', 'only new findings block. Needs --baseline'))
    .addOption(envOption('--waivers <file>', 'a file with accepted findings'))
    .optionsGroup('Reports:');
  reportOptions(command)
    .addOption(envOption('--record <file>', 'write a redacted recording of the cluster, for --snapshot'))
    .addOption(
      envOption(
        '--reproducible',
        'omit the times of this machine, and the context in commands, so that identical clusters give identical reports',
      ),
    )
    .addOption(envOption('-q, --quiet', 'print no progress'))
    .optionsGroup('Limits:')
    .addOption(envOption('--run-timeout <duration>', 'the time limit for reading one cluster (default: 15m)'))
    .addOption(envOption('--timeout <duration>', 'the time limit of one check (default: 60s)'));
  return requestOptions(capabilityDetailOptions(command));
}

/** Parses `2/4`, the second of four parts. */
function parseShard(value: string): Shard {
  const [, index, of] = /^(\d{1,4})\/(\d{1,4})$/.exec(value) ?? [];
  if (!(Number(index) >= 1 && Number(index) <= Number(of)))
    throw new InvalidArgumentError('Expected i/n with 1 <= i <= n: 2/4 is the second of four parts.');
  return { index: Number(index), of: Number(of) };
}

interface RunContexts {
  /** The contexts of this run. Undefined stands for the current context of the kubeconfig. */
  readonly selected: readonly (string | undefined)[];
  /** All contexts that the user gave. Absent: the run examines a single cluster. */
  readonly fleet?: readonly string[];
}

/**
 * Selects the contexts of this run. If the user gives several contexts, `--shard` selects a part of the contexts. For a
 * single cluster, `--shard` selects a part of the checks instead.
 *
 * @throws KubefaultError if several contexts are given with a flag for a single cluster.
 */
export function contextsOf(
  flags: Pick<RunFlags, 'context' | 'shard' | 'clusterName' | 'record' | 'history'> & {
    readonly baseline: string | undefined;
  },
): RunContexts {
  const { context: contexts = [], shard } = flags;
  if (contexts.length < 2) return { selected: [contexts[0]] };
  const usageError = (detail: string): Error => failure('ERR_USAGE', { detail, command: 'run' });
  const duplicate = contexts.find((context, i) => contexts.indexOf(context) !== i);
  if (duplicate !== undefined) throw usageError(`--context ${duplicate} is given twice`);
  const { clusterName, record, history, baseline } = flags;
  const flagsForOneCluster = { 'cluster-name': clusterName, record, history, baseline };
  const [wrongFlag] = Object.entries(flagsForOneCluster).find(([, value]) => value !== undefined) ?? [];
  if (wrongFlag)
    throw usageError(`--${wrongFlag} applies to a single cluster, but ${contexts.length} contexts are given`);
  if (!shard) return { selected: contexts, fleet: contexts };
  if (shard.of > contexts.length)
    throw usageError(`--shard ${shard.index}/${shard.of}: there are only ${contexts.length} contexts to distribute`);
  // The first context belongs to part 1, the second context to part 2, and so on, again and again.
  return { selected: contexts.filter((_, i) => (i % shard.of) + 1 === shard.index), fleet: contexts };
}
