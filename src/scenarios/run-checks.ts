import type { Read } from '../evidence/document-table.ts';
import { anytime } from '../evidence/interval.ts';
import type { Source } from '../evidence/source.ts';
import type { Table } from '../evidence/table.ts';
import type { Capability } from '../resources/capability.ts';
import type { Cause } from '../results/cause.ts';
import type { CheckResult } from '../results/result.ts';
import { Evidence } from '../runner/collect.ts';
import { parseOptions } from '../runner/parse-options.ts';
import { allowedByDefault, plan } from '../runner/plan.ts';
import { completeForRecording } from '../runner/recording-content.ts';
import type { Registered } from '../runner/registry.ts';
import { run } from '../runner/run.ts';
import type { RunOptions } from '../runner/run-options.ts';
import type { Pending } from '../sdk/define-plugin.ts';
import { defaultSettings } from '../sdk/settings.ts';
import { openForRun } from '../sources/live/open-for-run.ts';
import type { RawObject } from '../sources/raw-object.ts';
import { withHistory } from '../sources/recording/with-history.ts';
import type { Scenario } from '../testing/define-scenario.ts';
import { fixtureOf } from '../testing/fixture-of.ts';
import { version } from '../version.ts';

/** The results and the evidence of a run over all checks. */
export interface ClusterRun {
  readonly results: readonly CheckResult[];
  readonly causes: readonly Cause[];
  readonly tables: readonly Table[];
  readonly documents: readonly Read[];
  readonly keeps: ReadonlySet<string>;
  readonly allowed: readonly Capability[];
}

export interface RunChecksOptions {
  readonly registered: readonly Registered[];
  readonly pending: Readonly<Record<string, Pending>>;
  /** Limits the grace of every check, milliseconds. */
  readonly grace?: number | undefined;
  readonly signal: AbortSignal;
  /** The image of Pods that test the network: see `LiveOptions`. */
  readonly probeImage?: string | undefined;
  /** An earlier run on the same cluster, for checks with the capability `history`. */
  readonly earlier?: ClusterRun | undefined;
  /** If true, the run reads all evidence that a recording keeps. */
  readonly isRecorded?: boolean | undefined;
}

/** How long a run may wait for young problems, milliseconds. With a grace of 0, no problem is young. */
const settleFor = (grace: number | undefined): number => (grace === 0 ? 0 : 1_200_000);

/**
 * Checks of the machine under a Node. The Nodes of kind share the machine of the user, which may be busy, full or without
 * internet. So these checks only run if the scenario expects them to fail.
 */
const ofMachine = [
  'capacity/node-cpu-saturated',
  'capacity/node-memory-low',
  'dns/external-lookup-fails',
  'node/filesystem-nearly-full',
];

type ScenarioSettings = Pick<Scenario, 'allow' | 'fails' | 'options' | 'settings'>;

/** Runs all checks on a cluster, like `kubefault run --profile all`, with the options that the scenario needs. */
export async function runChecks(
  kubeconfig: string,
  scenario: ScenarioSettings,
  options: RunChecksOptions,
): Promise<ClusterRun> {
  const { signal, probeImage, earlier } = options;
  const allowed = [...allowedByDefault, ...(scenario.allow ?? [])].filter(name => name !== 'history' || earlier);
  const { source: live } = await openForRun({
    kubeconfig,
    timeout: 30_000,
    firstTimeout: 15_000,
    userAgent: `kubefault/${version}`,
    signal,
    probeImage,
    nodeAccess: allowed.includes('node-access'),
  });
  return await runChecksOn(earlier ? withHistory(live, recordingOf(earlier)) : live, allowed, scenario, {
    ...options,
    connection: { kubeconfig },
  });
}

/** Runs all checks on a live cluster or a recording, and closes the source. */
export async function runChecksOn(
  source: Source,
  allowed: readonly Capability[],
  scenario: ScenarioSettings,
  { registered, pending, grace, signal, isRecorded, connection }: RunChecksOptions & Pick<RunOptions, 'connection'>,
): Promise<ClusterRun> {
  const skip = registered.map(({ id }) => id).filter(id => ofMachine.includes(id) && !(id in scenario.fails));
  const planned = plan(registered, {
    checks: [],
    skip,
    profile: 'all',
    allowed: new Set(allowed),
    sheets: scenario.settings?.customResources,
  });
  const evidence = new Evidence(source, planned, undefined);
  const results: CheckResult[] = [];
  let causes: readonly Cause[] = [];
  try {
    for await (const event of run({
      plan: planned,
      source,
      evidence,
      settings: { ...defaultSettings, ...scenario.settings },
      pending,
      optionsOf: ({ id, check }) => parseOptions(check, scenario.options?.[id]),
      bundle: [],
      connection,
      failOn: 'low',
      grace,
      settle: settleFor(grace),
      timeout: 60_000,
      signal,
    })) {
      if (event.type === 'check') results.push(event.result);
      if (event.type === 'end') causes = event.causes;
    }
    if (isRecorded) await completeForRecording(evidence, planned);
  } finally {
    await source.close();
  }
  const { tables, documents } = evidence;
  return { results, causes, tables, documents: documents.all(), keeps: planned.keeps, allowed };
}

/** The lists of an earlier run, in the form of a recording. Checks with the capability `history` compare with them. */
const recordingOf = ({ tables }: ClusterRun): Pick<Source, 'collect' | 'close'> => ({
  collect: async resource => {
    const detail = `the earlier run did not read ${resource.plural}`;
    const gap = { of: resource.id, reason: 'not-recorded', detail } as const;
    return tables.find(table => table.resource.id === resource.id) ?? { resource, objects: [], gap, at: anytime };
  },
  close: async () => {},
});

/**
 * A fixture must show a fault that is older than the grace of the check. So its objects are made older by one of these
 * numbers of milliseconds. Small numbers come first, because checks ignore old Events.
 */
const ages = [0, 600_000, 3_600_000, 4 * 86_400_000];

/**
 * Creates a fixture from the run on a broken cluster. The fixture has only the objects that the check needs to fail.
 * Undefined: the check needs options, or does not fail on these objects alone.
 */
export function scenarioFixture(
  scenario: Scenario,
  entry: Registered | undefined,
  { tables, documents, keeps }: ClusterRun,
): readonly RawObject[] | undefined {
  if (!entry || scenario.options?.[entry.id]) return undefined;
  for (const age of ages) {
    const objects = fixtureOf(entry.check, tables, documents, keeps, age);
    if (objects) return objects;
  }
  return undefined;
}
