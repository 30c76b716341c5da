import { setTimeout as sleep } from 'node:timers/promises';
import type { Kind } from 'kind-node-wrapper';
import { parseAllDocuments } from 'yaml';
import { reasonOf } from '../errors.ts';
import type { Fix } from '../results/result.ts';
import type { BrokenCluster } from '../testing/define-scenario.ts';
import { assertClusterWorks } from './cluster-works.ts';
import { disagreements, unhealthy } from './disagreements.ts';
import type { FoundScenario } from './find-scenarios.ts';
import { commandsOf, printedFixes, runPrinted, trials } from './printed-command.ts';
import { type ClusterRun, type RunChecksOptions, runChecks } from './run-checks.ts';
import { withoutOthers } from './shared-clusters.ts';

export const phases = ['healthy', 'fault', 'fix', 'repair'] as const;
export type Phase = (typeof phases)[number];

export interface ScenarioResult {
  readonly scenario: string;
  /** The duration of each finished phase, seconds. */
  readonly took: Readonly<Partial<Record<Phase, number>>>;
  readonly failed?: {
    readonly phase: Phase | 'replay';
    /** The duration of the phase, seconds. */
    readonly waited: number;
    /** The problems at the end of the phase. */
    readonly problems: readonly string[];
  };
  readonly broken?: ClusterRun;
  /** The printed commands that have repaired the cluster. Empty: the first cause has no complete command. */
  readonly commands?: readonly string[];
}

export interface ScenarioOptions extends RunChecksOptions {
  readonly kind: Kind;
  /** Limits the duration of each phase, milliseconds. */
  readonly within?: number | undefined;
  /** Replaces `runChecks` if scenarios share runs, and in tests. */
  readonly runChecks?: typeof runChecks;
  /** True if the cluster is used after the scenario. The cluster is then repaired even if a phase fails. */
  readonly isKept?: boolean | undefined;
  /** Namespaces of other scenarios on the same cluster. Findings in these namespaces are ignored. */
  readonly others?: ReadonlySet<string>;
  /** Called when a phase begins, and again with the open problems while the phase lasts. */
  readonly onPhase?: (scenario: string, phase: Phase, waitingFor?: readonly string[]) => void;
}

/** The default limit of a phase, seconds. */
const longestPhase = 240;

/** The name of a kind cluster, and the path of its kubeconfig. */
interface ClusterAccess {
  readonly name: string;
  readonly kubeconfig: string;
}

/** Breaks and repairs a cluster. In each phase, all checks run until their results are as expected. */
export async function runScenario(
  found: FoundScenario,
  cluster: ClusterAccess,
  options: ScenarioOptions,
): Promise<ScenarioResult> {
  const { name, scenario } = found;
  const took: Partial<Record<Phase, number>> = {};
  /** For each successful phase, the run whose results were as expected. */
  const runs: Partial<Record<Phase, ClusterRun>> = {};
  const fixes = (): readonly Fix[] => (runs.fault ? printedFixes(runs.fault) : []);
  const steps = stepsOf(found, cluster, options, fixes);
  try {
    for (const phase of phases) {
      if (phase === 'fix' && fixes().length === 0) continue;
      options.onPhase?.(name, phase);
      const began = Date.now();
      const limit = Math.min((scenario.within ?? longestPhase) * 1000, options.within ?? Number.POSITIVE_INFINITY);
      const problems = await runPhase(phase, began + limit);
      const seconds = Math.round((Date.now() - began) / 1000);
      if (problems.length > 0) {
        // A cluster that is used later must not stay broken.
        if (phase !== 'repair' && options.isKept) await steps.repair().catch(() => {});
        const printed = phase === 'fix' ? commandsOf(fixes()).map(command => `printed: ${command}`) : [];
        return { scenario: name, took, failed: { phase, waited: seconds, problems: [...printed, ...problems] } };
      }
      took[phase] = seconds;
    }
    return { scenario: name, took, commands: commandsOf(fixes()), ...(runs.fault && { broken: runs.fault }) };
  } finally {
    await steps.deleteNamespace().catch(() => {});
  }

  /**
   * Runs the steps of a phase, and then the checks, until their results are as the phase expects. Returns the problems
   * that are left at the deadline. Empty: the phase was successful.
   */
  async function runPhase(phase: Phase, deadline: number): Promise<readonly string[]> {
    try {
      await steps[phase]();
    } catch (error) {
      // A step that removes the fault fails if the printed command has removed the fault.
      if (phase !== 'repair' || !runs.fix) return [`a step of ${phase} failed: ${messageOf(error)}`];
    }
    for (;;) {
      const started = Date.now();
      const problems = await problemsNow(phase);
      if (problems.length === 0 || Date.now() > deadline || options.signal.aborted) return problems;
      options.onPhase?.(name, phase, problems);
      // The pause is as long as the run, so that the checks do not overload the cluster.
      await sleep(Math.max(1_000, Date.now() - started), undefined, { signal: options.signal }).catch(() => {});
    }
  }

  /** Runs all checks once. Returns the differences to the results that the phase must have. */
  async function problemsNow(phase: Phase): Promise<readonly string[]> {
    try {
      const whole = await (options.runChecks ?? runChecks)(cluster.kubeconfig, scenario, {
        ...options,
        earlier: runs.healthy,
        isRecorded: options.isRecorded && phase === 'fault',
      });
      const run = options.others ? withoutOthers(whole, options.others) : whole;
      const problems =
        phase === 'fault'
          ? disagreements(scenario, cluster.name, run)
          : unhealthy(phase === 'fix' ? withoutDrift(run) : run);
      if (problems.length > 0) return problems;
      for (const trial of phase === 'fault' ? trials(run) : []) await runPrinted(trial, options.kind, options.signal);
      runs[phase] = run;
      return [];
    } catch (error) {
      return [`the cluster could not be examined: ${messageOf(error)}`];
    }
  }
}

/** After an undo, the applied manifest still has the fault. The check of drift is right to say so. */
const withoutDrift = ({ results }: ClusterRun): Pick<ClusterRun, 'results'> => ({
  results: results.filter(({ check }) => check.id !== 'rollout/drift-from-applied'),
});

/** The functions that change the cluster at the start of each phase, and at the end of the scenario. */
function stepsOf(
  found: FoundScenario,
  cluster: ClusterAccess,
  options: ScenarioOptions,
  fixes: () => readonly Fix[],
): Readonly<Record<Phase | 'deleteNamespace', () => Promise<void>>> {
  const { name, scenario } = found;
  const healthy = found.healthy && withNodes(found.healthy, cluster.name);
  const fault = found.fault && withNodes(found.fault, cluster.name);
  const hasNamespace = [healthy, fault, scenario.images].some(part => part !== undefined);
  const tools = toolsFor(name, cluster, options);
  // A cluster that is used later is repaired even after a signal.
  const repairTools = options.isKept
    ? toolsFor(name, cluster, { ...options, signal: new AbortController().signal })
    : tools;
  return {
    async healthy() {
      // Earlier scenarios must be deleted first. If this scenario stopped a Node, their Pods on this Node would remain.
      if (!options.others) await tools.eventually('the deletion of earlier namespaces', () => nothingTerminates(tools));
      if (scenario.images) await options.kind.loadImages(cluster.name, scenario.images);
      if (hasNamespace) await tools.eventually('its namespace', () => makeNamespace(tools));
      if (healthy !== undefined) await apply(tools, healthy);
      for (const workload of workloadsOf(healthy ?? ''))
        await tools.kubectl(['rollout', 'status', workload, '--timeout=180s']);
      await scenario.healthy?.(tools);
    },
    async fault() {
      if (fault !== undefined) await apply(tools, fault);
      await scenario.fault?.(tools);
    },
    async fix() {
      for (const fix of fixes()) await runPrinted(fix, options.kind, options.signal);
      // A container that has crashed for a while can wait minutes for its next start.
      const works = (): Promise<void> => tools.eventually('a cluster that works', () => assertClusterWorks(tools));
      await works().catch(works);
      await tools.eventually('the step works', async () => await scenario.works?.(tools));
    },
    async repair() {
      if (scenario.repair) {
        await scenario.repair(repairTools);
        return;
      }
      const added = objectsOnlyIn(fault ?? '', healthy ?? '');
      if (added !== '') await repairTools.kubectl(['delete', '-f', '-', '--ignore-not-found', '--timeout=60s'], added);
      if (healthy !== undefined) await apply(repairTools, healthy);
    },
    async deleteNamespace() {
      if (hasNamespace) await repairTools.kubectl(['delete', 'namespace', name, '--ignore-not-found', '--wait=false']);
    },
  };
}

const apply = ({ kubectl }: BrokenCluster, manifest: string): Promise<string> =>
  kubectl(['apply', '-f', '-'], manifest);

/** The functions that a scenario can call to change the cluster. */
function toolsFor(
  namespace: string,
  { name, kubeconfig }: ClusterAccess,
  { kind, signal }: ScenarioOptions,
): BrokenCluster {
  return {
    name,
    namespace,
    kubeconfig,
    kubectl: (args, input) =>
      kind.kubectl(name, ['--namespace', namespace, ...args], { signal, ...(input !== undefined && { input }) }),
    onNode: async (node, script) => (await kind.exec(`${name}-${node}`, ['sh', '-c', script], { signal })).stdout,
    async eventually(what, step) {
      const deadline = Date.now() + 120_000;
      let lastError: unknown = `${what} was false`;
      while (Date.now() < deadline) {
        const started = Date.now();
        const result = await step().catch((error: unknown) => {
          lastError = error;
          return false;
        });
        if (result !== false) return;
        // The pause is as long as the step, so that several scenarios do not overload the machine.
        await sleep(Math.min(Math.max(500, Date.now() - started), 5_000), undefined, { signal });
      }
      throw new Error(`timed out after 120s waiting for ${what}: ${messageOf(lastError)}`);
    },
  };
}

/** Replaces `<worker>` in a manifest by the full name of this Node: `lab-worker`. */
const withNodes = (manifest: string, cluster: string): string =>
  manifest.replace(/<((?:control-plane|worker)\d?)>/g, `${cluster}-$1`);

/** Returns false while a namespace is being deleted. */
async function nothingTerminates({ kubectl }: BrokenCluster): Promise<boolean> {
  const phases = await kubectl(['get', 'namespaces', '-o', 'jsonpath={.items[*].status.phase}']);
  return !phases.split(' ').includes('Terminating');
}

/** Creates the namespace. Returns false while the namespace of an earlier run is being deleted. */
async function makeNamespace({ kubectl, namespace }: BrokenCluster): Promise<boolean> {
  const phase = await kubectl(['get', 'namespace', namespace, '--ignore-not-found', '-o', 'jsonpath={.status.phase}']);
  if (phase === 'Terminating') return false;
  if (phase === '') await kubectl(['create', 'namespace', namespace]);
  await kubectl(['get', 'serviceaccount', 'default']);
  return true;
}

/** A manifest of the objects that `manifest` has and `other` lacks. Empty if there are none. */
function objectsOnlyIn(manifest: string, other: string): string {
  const others = new Set(objectsIn(other).map(identity));
  return objectsIn(manifest)
    .filter(object => !others.has(identity(object)))
    .map(object => JSON.stringify(object))
    .join('\n---\n');
}

interface AppliedObject {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string };
}

const objectsIn = (manifest: string): readonly AppliedObject[] =>
  parseAllDocuments(manifest).flatMap(document => {
    const object = document.toJS() as AppliedObject | null;
    return object === null ? [] : [object];
  });

/** The workloads of a manifest, as `kubectl rollout status` names them. */
const workloadsOf = (manifest: string): readonly string[] =>
  objectsIn(manifest).flatMap(({ kind, metadata: { name } }) =>
    ['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind) ? [`${kind.toLowerCase()}/${name}`] : [],
  );

const identity = ({ kind, metadata: { name, namespace = '' } }: AppliedObject): string =>
  `${kind} ${namespace}/${name}`;

/** The reason of an error, shortened, because kubectl can print long texts. */
const messageOf = (error: unknown): string => reasonOf(error).slice(0, 600);
