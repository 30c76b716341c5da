import { existsSync } from 'node:fs';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Cluster, Kind, KindError } from 'kind-node-wrapper';
import { failure, reasonOf } from '../errors.ts';
import { ownCluster, ownedPrefix } from '../own-cluster.ts';
import { packageRoot } from '../package-root.ts';
import type { NamedCluster } from '../repairs/shell-line.ts';

/** Prepares kind. Unless `quiet` is set, kind reports its progress on standard error. */
export function openKind({ signal, quiet = false }: { readonly signal: AbortSignal; readonly quiet?: boolean }): Kind {
  let linesToDrop = 0;
  const printProgress = (line: string): void => {
    // The last six lines of kind are about a kubeconfig that kubefault does not use.
    if (line.startsWith('Set kubectl context')) linesToDrop = 6;
    if (linesToDrop > 0) linesToDrop--;
    else if (!/^( ✓|using \w+ due to|$)/.test(line)) process.stderr.write(`kind: ${line.trim()}\n`);
  };
  return new Kind({ signal, ...(!quiet && { onOutput: printProgress }) });
}

/** Turns errors of kind into errors that users can act on. */
export async function withKindErrors<T>(act: () => Promise<T>): Promise<T> {
  try {
    return await act();
  } catch (error) {
    if (!(error instanceof KindError)) throw error;
    throw failure('ERR_KIND', { reason: error.message, hint: error.hint });
  }
}

/** Deletes the clusters of runs that were killed. */
export async function deleteAbandonedClusters(kind: Kind): Promise<void> {
  for (const name of await kind.sweep(ownedPrefix))
    process.stderr.write(`kubefault: deleted ${name}, which an earlier run left behind\n`);
}

/** Reads a kind configuration. kind itself validates the content. */
export const readKindConfig = async (file: string): Promise<string> =>
  await readFile(file, 'utf8').catch((error: unknown) => {
    throw failure('ERR_KIND_DEFINITION', { file, reason: reasonOf(error) });
  });

/** Finds a running kind cluster, and writes its kubeconfig to a temporary file. `close` deletes this file. */
export async function existingCluster(
  kind: Kind,
  name: string,
): Promise<{ readonly cluster: Cluster; readonly close: () => Promise<void> }> {
  const clusters = await kind.list();
  if (!clusters.includes(name)) throw failure('ERR_KIND_CLUSTER', { name, clusters: clusters.join(', ') || 'none' });
  const folder = await mkdtemp(join(tmpdir(), 'kubefault-kubeconfig-'));
  const close = (): Promise<void> => rm(folder, { recursive: true, force: true });
  try {
    return { cluster: await kind.writeKubeconfig(name, join(folder, 'kubeconfig')), close };
  } catch (error) {
    await close();
    throw error;
  }
}

export interface KindTarget {
  /** Creates the cluster if necessary, and says how to connect. */
  readonly open: () => Promise<OpenCluster>;
  /** The context that kind gives the cluster. The kubeconfig of the run is deleted at its end. */
  readonly named: () => NamedCluster;
  /** Deletes the cluster if `open` created it. If this fails, a message is printed, but the verdicts stay valid. */
  readonly close: () => Promise<void>;
}

/** Fields of `LiveOptions` that select the cluster. The undefined fields override flags and the configuration. */
interface OpenCluster {
  readonly kubeconfig: string;
  readonly context: undefined;
  readonly inCluster: undefined;
}

const connectionTo = ({ kubeconfig }: Cluster): OpenCluster => ({
  kubeconfig,
  context: undefined,
  inCluster: undefined,
});

/**
 * Returns the target of `--kind-cluster`. `nameOrFile` is the name of a running cluster, or the path of a kind
 * configuration for a new cluster. `true` stands for a new cluster with one Node.
 */
export function kindTarget(
  nameOrFile: string | true,
  {
    image,
    quiet,
    signal,
  }: { readonly image?: string | undefined; readonly quiet: boolean; readonly signal: AbortSignal },
): KindTarget {
  const kind = openKind({ signal, quiet });
  let context: string | undefined;
  let cleanUp = async (): Promise<unknown> => undefined;

  async function connectToRunning(name: string): Promise<OpenCluster> {
    const { cluster, close } = await existingCluster(kind, name);
    cleanUp = close;
    context = `kind-${name}`;
    return connectionTo(cluster);
  }

  /** `withCluster` deletes the cluster when its callback ends. So the callback waits until `cleanUp` is called. */
  function connectToNew(config: string): Promise<OpenCluster> {
    return new Promise((resolve, reject) => {
      let endUse = (): void => {};
      const endOfUse = new Promise<void>(end => (endUse = end));
      const deleted = kind.withCluster(ownCluster(config, image), cluster => {
        context = `kind-${cluster.name}`;
        resolve(connectionTo(cluster));
        return endOfUse;
      });
      // If the cluster cannot be created, `open` fails. If the cluster cannot be deleted, only `cleanUp` fails.
      deleted.catch(reject);
      cleanUp = () => {
        endUse();
        return deleted;
      };
    });
  }

  return {
    open: () =>
      withKindErrors(async () => {
        await deleteAbandonedClusters(kind);
        if (nameOrFile !== true && !existsSync(nameOrFile)) return await connectToRunning(nameOrFile);
        const file = nameOrFile === true ? join(packageRoot, 'clusters/kind/one-node.yaml') : nameOrFile;
        return await connectToNew(await readKindConfig(file));
      }),
    named: () => ({ context }),
    async close() {
      await cleanUp().catch((error: unknown) => {
        if (error instanceof KindError && error.code === 'DeleteFailed')
          process.stderr.write(`kubefault: ${error.message}\n  ${error.hint}\n`);
      });
    },
  };
}
