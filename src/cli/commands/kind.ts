import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Command } from 'commander';
import type { Kind } from 'kind-node-wrapper';
import type { ExitCode } from '../../results/event.ts';
import { deleteAbandonedClusters, openKind, readKindConfig, withKindErrors } from '../kind-clusters.ts';
import { listenForSignals } from '../listen.ts';
import { durationOf, envOption } from '../options.ts';

interface Flags {
  readonly name: string;
  readonly image?: string;
  readonly wait: string;
  readonly kubeconfig?: string;
  readonly quiet?: boolean;
}

export function define(command: Command, setExitCode: (exit: number) => void): void {
  const withCommonOptions = (subcommand: Command): Command =>
    subcommand
      .addOption(envOption('--name <name>', 'the name of the cluster').default('kubefault'))
      .addOption(envOption('-q, --quiet', 'no progress on standard error'));
  withCommonOptions(command.command('up [config]'))
    .description('create a cluster from a kind configuration file (default: one node)')
    .addOption(envOption('--image <image>', 'the node image, which determines the Kubernetes version'))
    .addOption(envOption('--wait <duration>', 'how long to wait for Ready Nodes; 0s does not wait').default('5m'))
    .option('--kubeconfig <file>', 'write a separate kubeconfig; your default kubeconfig is never changed')
    .action(async (config: string | undefined, flags: Flags) =>
      setExitCode(await withKind(flags, kind => up(kind, config, flags))),
    );
  withCommonOptions(command.command('load <image...>'))
    .description('load local images, or archives from docker save, into all nodes')
    .action(async (images: readonly string[], flags: Flags) =>
      setExitCode(await withKind(flags, kind => load(kind, images, flags))),
    );
  withCommonOptions(command.command('logs <folder>'))
    .description('export the logs of all nodes and their Pods')
    .action(async (folder: string, flags: Flags) =>
      setExitCode(await withKind(flags, kind => kind.exportLogs(flags.name, folder))),
    );
  withCommonOptions(command.command('down'))
    .description('delete a cluster')
    .action(async (flags: Flags) => setExitCode(await withKind(flags, kind => down(kind, flags))));
}

/** Prepares kind, calls `act`, and returns the exit code. A signal stops kind. */
async function withKind({ quiet = false }: Flags, act: (kind: Kind) => Promise<void>): Promise<ExitCode> {
  const interruption = listenForSignals();
  try {
    await withKindErrors(() => act(openKind({ signal: interruption.signal, quiet })));
    return interruption.code() ?? 0;
  } finally {
    interruption.stop();
  }
}

/**
 * Creates a cluster. Without `kubeconfig`, kind writes its kubeconfig to a temporary folder, never to the user's file.
 */
async function up(kind: Kind, file: string | undefined, { name, image, wait, kubeconfig }: Flags): Promise<void> {
  await deleteAbandonedClusters(kind);
  const config = file === undefined ? undefined : await readKindConfig(file);
  const milliseconds = durationOf(wait, '--wait', 'kind up') ?? 0;
  const folder = await mkdtemp(join(tmpdir(), 'kubefault-kubeconfig-'));
  try {
    await kind.create({
      name,
      image,
      kubeconfig: kubeconfig ?? join(folder, 'kubeconfig'),
      ...(config !== undefined && { config }),
      ...(milliseconds > 0 && { wait: milliseconds }),
    });
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
  process.stdout.write(`cluster ${name} is ready: kubefault run --kind-cluster ${name}\n`);
  if (kubeconfig !== undefined) process.stdout.write(`export KUBECONFIG=${kubeconfig}\n`);
}

/** Loads archives and local images into all Nodes. */
async function load(kind: Kind, images: readonly string[], { name }: Flags): Promise<void> {
  const archives = images.filter(image => image.endsWith('.tar') && existsSync(image));
  const localImages = images.filter(image => !archives.includes(image));
  if (localImages.length > 0) await kind.loadImages(name, localImages);
  for (const archive of archives) await kind.loadArchive(name, archive);
}

async function down(kind: Kind, { name }: Flags): Promise<void> {
  const existed = await kind.exists(name);
  await kind.delete(name);
  process.stdout.write(existed ? `cluster ${name} is deleted\n` : `there is no cluster ${name}\n`);
}
