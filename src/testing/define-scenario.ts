import type { Capability } from '../resources/capability.ts';
import type { Settings } from '../sdk/settings.ts';

/** The cluster that a scenario breaks. Scenarios use short names of Nodes: `control-plane`, `worker`, `worker2`. */
export interface BrokenCluster {
  /** The name of the cluster. The full name of a Node begins with the name of the cluster: `<name>-worker`. */
  readonly name: string;
  /** The namespace of the scenario, with the same name as the scenario. The namespace is deleted at the end. */
  readonly namespace: string;
  readonly kubeconfig: string;
  /**
   * Runs kubectl as administrator, in the namespace of the scenario. kubectl has the version of the cluster. `input` is
   * the manifest for `-f -`.
   */
  readonly kubectl: (args: readonly string[], input?: string) => Promise<string>;
  /** Runs a shell script as root on the machine of a Node. Rejects if the script fails. */
  readonly onNode: (node: string, script: string) => Promise<string>;
  /**
   * Repeats a step until the step neither throws nor returns false. Rejects after 120 seconds. The error names `what`.
   */
  readonly eventually: (what: string, step: () => Promise<unknown>) => Promise<void>;
}

/** A function that changes the cluster. */
export type Step = (cluster: BrokenCluster) => Promise<unknown>;

/**
 * A finding that the fault must cause. `on` is the object with the problem. `<worker>` stands for the full name of the
 * Node `worker`. `*` stands for a generated part of a name: `CertificateSigningRequest csr-*`.
 */
export interface ExpectedFinding {
  readonly on: string;
  /** The id of the message in the check. If the message changes while the fault lasts, list all these ids. */
  readonly message: string | readonly string[];
  /** True if the first finding of the scenario does not have to explain this finding. */
  readonly apart?: true;
}

/**
 * A fault on a real cluster, and its repair. `healthy.yaml` and `fault.yaml` beside scenario.ts are optional. The
 * phases:
 *
 * - healthy: `healthy.yaml` is applied, and the run waits for its workloads. Then the step `healthy` runs.
 * - fault: `fault.yaml` is applied. Then the step `fault` runs.
 * - fix: if the first cause has a complete command, the command runs as printed. The cluster must then work again, and
 *   all checks must pass.
 * - repair: the step `repair` runs. If there is no such step, objects that only `fault.yaml` has are deleted. Then
 *   `healthy.yaml` is applied again.
 *
 * Manifests need no namespace. `<worker>` in a manifest stands for the full name of the Node `worker`. The Nodes
 * have the image `busybox:1.35.0`. Name other images under `images`, or load them with `--load`.
 */
export interface Scenario {
  /** The fault as a sentence, without a full stop. */
  readonly title: string;
  /** The name of a definition in clusters/kind/. Default: three-nodes. */
  readonly cluster?: ScenarioCluster;
  /** Images of this machine that the Nodes need. A scenario with images always has a namespace. */
  readonly images?: readonly string[];
  /**
   * The exact findings that the fault must cause, by id of the check. The first finding must explain all others, except
   * findings with `apart`.
   */
  readonly fails: Readonly<Record<string, readonly ExpectedFinding[]>>;
  /**
   * Checks that may or may not fail, each with the reason. For example, a Service fails only if its Pods ran on the
   * lost Node.
   */
  readonly mayFail?: Readonly<Record<string, string>>;
  /** Runs after healthy.yaml is applied and its workloads are ready. */
  readonly healthy?: Step;
  readonly fault?: Step;
  /**
   * Tests that what the fault broke works again after the printed command. The step is repeated until it neither throws
   * nor returns false. Every scenario also tests its Nodes, workloads, Services and claims.
   */
  readonly works?: Step;
  /** Restores the cluster. After a printed command, the step may fail, because the fault is gone. */
  readonly repair?: Step;
  /**
   * Capabilities that the checks need beyond the default capabilities. If `history` is allowed, the broken cluster and
   * the repaired cluster are compared with the healthy cluster.
   */
  readonly allow?: readonly Capability[];
  /** Options by id of the check, written as in the configuration. */
  readonly options?: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  readonly settings?: Partial<Settings>;
  /** The time limit of each phase, seconds. Default: 240. */
  readonly within?: number;
}

export const scenarioClusters = ['one-node', 'three-nodes', 'three-control-planes', 'without-network'] as const;
export type ScenarioCluster = (typeof scenarioClusters)[number];

/** Declares a scenario, as the default export of `clusters/scenarios/<name>/scenario.ts`. */
export const defineScenario = (scenario: Scenario): Scenario => scenario;
