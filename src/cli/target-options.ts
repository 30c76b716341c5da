import { type Command, InvalidArgumentError, type Option } from 'commander';
import { type Config, defaults } from '../config/config.ts';
import type { Source } from '../evidence/source.ts';
import type { NamedCluster } from '../repairs/shell-line.ts';
import type { LiveOptions } from '../sources/live/live.ts';
import type { RunSourceOptions } from '../sources/live/open-for-run.ts';
import { version } from '../version.ts';
import { clusterOption, commaSeparated, durationOf, envOption, parseCount } from './options.ts';
import { allowedOf, type SelectionFlags } from './selection-options.ts';

/** The flags of every command that connects to a cluster. */
export interface TargetFlags extends Pick<SelectionFlags, 'allow' | 'deny'> {
  readonly kubeconfig?: string;
  readonly context?: string | undefined;
  readonly inCluster?: boolean;
  readonly requestTimeout?: string;
  readonly qps?: number;
  readonly probeImage?: string;
  readonly probePullSecret?: string;
  readonly probeNodes?: number;
  readonly prometheus?: string;
}

export const targetOptions = (command: Command, clusters: 'one' | 'several' = 'one'): Command =>
  command
    .addOption(
      clusterOption('--kubeconfig <file>', 'the kubeconfig (default: as kubectl, or the ServiceAccount of this Pod)'),
    )
    .addOption(
      clusters === 'one'
        ? clusterOption('--context <name>', 'context of the kubeconfig')
        : clusterOption('--context <name>', 'context of the kubeconfig (repeatable: several clusters)').argParser(
            commaSeparated,
          ),
    )
    .addOption(envOption('--in-cluster', 'use the ServiceAccount of this Pod').conflicts(['kubeconfig', 'snapshot']));

/** The option for the image of Pods that `--allow probe` starts. */
export const probeImageOption = (): Option =>
  envOption('--probe-image <image>', 'an image with Node.js for --allow probe (default: node:22-slim of Docker Hub)');

/** Adds the options for `--allow probe` and `--allow metrics`. */
export const capabilityDetailOptions = (command: Command): Command =>
  command
    .addOption(probeImageOption())
    .addOption(
      envOption('--probe-pull-secret <name>', 'the imagePullSecret for --probe-image, in the namespace of the Pods'),
    )
    .addOption(
      envOption('--probe-nodes <number>', 'from how many Nodes --allow probe tests the network (default: 4)').argParser(
        parseCount,
      ),
    )
    .addOption(
      envOption(
        '--prometheus <url>',
        'the URL of a Prometheus with the metrics for --allow metrics (default: the API server itself)',
      ).argParser(parseAddress),
    );

function parseAddress(value: string): string {
  if (URL.canParse(value) && /^https?:$/.test(new URL(value).protocol)) return value;
  throw new InvalidArgumentError('Expected an http or https URL.');
}

export const requestOptions = (command: Command): Command =>
  command
    .addOption(envOption('--request-timeout <duration>', 'the time limit of one request (default: 60s)'))
    .addOption(envOption('--qps <number>', 'the maximum number of requests per second').argParser(parsePositive));

function parsePositive(value: string): number {
  const number = Number(value);
  if (!(number > 0 && Number.isFinite(number))) throw new InvalidArgumentError('Expected a number above 0.');
  return number;
}

/** Milliseconds after which an API server that has never answered counts as down. */
const firstTimeout = 8_000;

/** The kubeconfig and the context that the flags or the configuration name. */
export const namedCluster = (flags: TargetFlags, config: Config): NamedCluster => ({
  kubeconfig: flags.kubeconfig ?? config.kubeconfig,
  context: flags.context ?? config.context,
});

/**
 * Says how to connect to the selected cluster. Flags win over the configuration. Errors name `command`.
 *
 * @throws KubefaultError if the request timeout is not a duration.
 */
export const liveOptions = (
  flags: TargetFlags,
  config: Config,
  command: string,
  signal: AbortSignal,
): RunSourceOptions => ({
  ...namedCluster(flags, config),
  inCluster: flags.inCluster,
  timeout: durationOf(
    flags.requestTimeout ?? config.requestTimeout ?? defaults.requestTimeout,
    '--request-timeout',
    command,
  ),
  // An explicit request timeout replaces the short limit for the first answer.
  firstTimeout: (flags.requestTimeout ?? config.requestTimeout) === undefined ? firstTimeout : undefined,
  qps: flags.qps ?? config.qps,
  probeImage: flags.probeImage ?? config.probeImage,
  probePullSecret: flags.probePullSecret ?? config.probePullSecret,
  probeNodes: flags.probeNodes ?? config.probeNodes,
  prometheus: flags.prometheus ?? config.prometheus,
  nodeAccess: allowedOf(flags, config).has('node-access'),
  privilegedPods: allowedOf(flags, config).has('privileged-pods'),
  userAgent: `kubefault/${version}`,
  signal,
});

/**
 * Connects to a cluster. The Kubernetes client is loaded on demand.
 *
 * @throws KubefaultError if the cluster cannot be reached.
 */
export async function openCluster(options: LiveOptions): Promise<Source> {
  const { openLive } = await import('../sources/live/live.ts');
  return await openLive(options);
}
