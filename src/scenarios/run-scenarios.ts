import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Cluster, Kind } from 'kind-node-wrapper';
import { reasonOf } from '../errors.ts';
import { ownCluster } from '../own-cluster.ts';
import { packageRoot } from '../package-root.ts';
import type { ScenarioCluster } from '../testing/define-scenario.ts';
import { provideBusybox } from './busybox.ts';
import type { FoundScenario } from './find-scenarios.ts';
import { runChecks } from './run-checks.ts';
import { runScenario, type ScenarioOptions, type ScenarioResult } from './run-scenario.ts';
import { shareRuns, staysInNamespace } from './shared-clusters.ts';

export interface FinishedScenario extends ScenarioResult {
  /** The version of the API server, such as `v1.34.3`. */
  readonly kubernetes: string;
  /** The name of the kind cluster. */
  readonly cluster: string;
}

export interface ScenariosOptions extends ScenarioOptions {
  /** Node images. Each scenario runs on each image. Undefined: the default image of kind. */
  readonly images: readonly (string | undefined)[];
  /** Local container images that are loaded into new clusters. */
  readonly load: readonly string[];
  /** The number of clusters that run at the same time. */
  readonly jobs: number;
  /** The number of scenarios on one cluster at the same time, if these scenarios stay in their namespaces. */
  readonly together: number;
  readonly repeat: number;
  /** An existing cluster to use instead of new clusters. */
  readonly existing?: Cluster | undefined;
}

interface ScenarioJob {
  readonly found: FoundScenario;
  readonly image: string | undefined;
}

/**
 * Runs scenarios on shared clusters. Scenarios that stay in their namespaces run at the same time. All other scenarios
 * run one after another. If a scenario fails, its cluster is not used again, except the `existing` cluster. Yields each
 * scenario when it ends.
 */
export async function* runScenarios(
  scenarios: readonly FoundScenario[],
  options: ScenariosOptions,
): AsyncGenerator<FinishedScenario> {
  const { images, jobs, together, repeat, existing } = options;
  const sorted = scenarios.toSorted(byDefinition);
  const queue: ScenarioJob[] = images.flatMap(image =>
    Array.from({ length: repeat }, () => sorted)
      .flat()
      .map(found => ({ found, image })),
  );
  // Each worker runs scenarios on a cluster of its own, and adds their results to `finished`. The loop below yields
  // these results. While there are none, the loop waits until a worker calls `wake`.
  const finished: FinishedScenario[] = [];
  let wake = (): void => {};
  const maxWorkers = existing ? 1 : Math.min(jobs, queue.length);
  const workers = Array.from({ length: maxWorkers }, () => work());
  let areWorking = true;
  const allWorkers = Promise.all(workers).finally(() => {
    areWorking = false;
    wake();
  });
  while (areWorking || finished.length > 0) {
    const result = finished.shift();
    if (result) yield result;
    else if (areWorking) await new Promise<void>(resolve => (wake = resolve));
  }
  await allWorkers;

  async function work(): Promise<void> {
    while (queue[0] && !options.signal.aborted) {
      // The job leaves the queue at once. Otherwise another worker could take it while this worker creates a cluster.
      const job = queue.shift() as ScenarioJob;
      if (existing) await runOnCluster(existing, job);
      else await runOnNewCluster(job);
    }
  }

  async function runOnNewCluster(job: ScenarioJob): Promise<void> {
    const { found, image } = job;
    const definition = definitionOf(found);
    const config = await readFile(join(packageRoot, 'clusters/kind', `${definition}.yaml`), 'utf8');
    try {
      await options.kind.withCluster(ownCluster(config, image), async cluster => {
        if (options.load.length > 0) await options.kind.loadImages(cluster.name, options.load);
        await runOnCluster(cluster, job);
      });
    } catch (error) {
      if (options.signal.aborted) return;
      const problems = [`its cluster could not be created, prepared or deleted: ${reasonOf(error)}`];
      finish({
        scenario: found.name,
        took: {},
        failed: { phase: 'healthy', waited: 0, problems },
        kubernetes: image ?? 'unknown',
        cluster: '',
      });
    }
  }

  /**
   * Runs `job`, and all other jobs that fit the cluster, until a scenario fails. Scenarios that can share the cluster
   * run first.
   */
  async function runOnCluster(cluster: Cluster, job: ScenarioJob): Promise<void> {
    const kubernetes = await versionOf(options.kind, cluster.name);
    await provideBusybox(options.kind, cluster.name);
    /** The scenarios that run now. With `--repeat`, a scenario is in the queue several times, but must run alone. */
    const running = new Set<string>();
    let hasFailed = false;
    /** Runs suitable jobs one after another, until there are no more, or until any scenario on the cluster fails. */
    const runOneByOne = async (
      isSuitable: (found: FoundScenario) => boolean,
      optionsFor: (name: string) => ScenarioOptions,
    ): Promise<void> => {
      while (!hasFailed && !options.signal.aborted) {
        const found = takeJobLike(job, candidate => isSuitable(candidate) && !running.has(candidate.name))?.found;
        if (!found) return;
        running.add(found.name);
        const result = await runScenario(found, cluster, {
          ...optionsFor(found.name),
          isKept: existing !== undefined,
        });
        running.delete(found.name);
        // An interrupted scenario has no result.
        if (result.failed && options.signal.aborted) return;
        finish({ ...result, kubernetes, cluster: cluster.name });
        if (result.failed) hasFailed = true;
      }
    };
    // Now that the cluster exists, `runOneByOne` takes the job from the queue like any other job.
    queue.unshift(job);
    if (together > 1) {
      // Scenarios that run at the same time share each run of the checks, and ignore the findings of the others.
      const sharing = scenarios.filter(staysInNamespace).map(({ name }) => name);
      const sharedRun = shareRuns(() => (options.runChecks ?? runChecks)(cluster.kubeconfig, { fails: {} }, options));
      const sharedOptions = (name: string): ScenarioOptions => ({
        ...options,
        runChecks: sharedRun,
        others: new Set(sharing.filter(other => other !== name)),
      });
      await Promise.all(Array.from({ length: together }, () => runOneByOne(staysInNamespace, sharedOptions)));
    }
    const isAny = (): boolean => true;
    await runOneByOne(isAny, () => options);
  }

  /** Takes a suitable job from the queue that needs the same kind of cluster as `other`. */
  function takeJobLike(other: ScenarioJob, isSuitable: (found: FoundScenario) => boolean): ScenarioJob | undefined {
    const index = queue.findIndex(
      ({ found, image }) =>
        image === other.image && definitionOf(found) === definitionOf(other.found) && isSuitable(found),
    );
    return index < 0 ? undefined : queue.splice(index, 1)[0];
  }

  function finish(result: FinishedScenario): void {
    finished.push(result);
    wake();
  }
}

/** Compares scenarios for `toSorted`. Scenarios that need the same kind of cluster follow each other. */
function byDefinition(a: FoundScenario, b: FoundScenario): number {
  const [first, second] = [definitionOf(a), definitionOf(b)];
  return first < second ? -1 : first > second ? 1 : 0;
}

/** The name of the kind configuration that a scenario needs. */
const definitionOf = ({ scenario }: FoundScenario): ScenarioCluster => scenario.cluster ?? 'three-nodes';

/** The version of the API server, such as `v1.34.3`. */
async function versionOf(kind: Kind, name: string): Promise<string> {
  const { serverVersion } = JSON.parse(await kind.kubectl(name, ['version', '-o', 'json'])) as {
    readonly serverVersion: { readonly gitVersion: string };
  };
  return serverVersion.gitVersion;
}
