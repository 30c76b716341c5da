import type { Command } from 'commander';
import { type Config, defaults } from '../../config/config.ts';
import { failure, KubefaultError } from '../../errors.ts';
import type { Source } from '../../evidence/source.ts';
import { guideIn, pageOf } from '../../plugins/page-of.ts';
import type { BundledPlugin, ExitCode, RunEvent } from '../../results/event.ts';
import { worstExit } from '../../results/gate.ts';
import { Evidence } from '../../runner/collect.ts';
import type { Plan } from '../../runner/plan.ts';
import { reproducible } from '../../runner/report.ts';
import { run } from '../../runner/run.ts';
import { unreadable } from '../../sources/live/unreadable.ts';
import { withHistory } from '../../sources/recording/with-history.ts';
import { KeptSources } from '../kept-sources.ts';
import { type KindTarget, kindTarget } from '../kind-clusters.ts';
import { listenForSignals } from '../listen.ts';
import { type Bundle, baselinePath, loadBundle } from '../load-bundle.ts';
import { Progress } from '../progress.ts';
import { openRecording, writeRecording } from '../recordings.ts';
import { openReports, type PlannedReport, removeOldReports, wantedReports, writeReports } from '../reports.ts';
import { contextsOf, type RunFlags, runOptions } from '../run-flags.ts';
import { RunLimit } from '../run-limit.ts';
import { bundledPlugins, optionsOf, type RunSettings, runSettingsOf, settingsOf } from '../run-settings.ts';
import { liveOptions, namedCluster, type TargetFlags } from '../target-options.ts';

export function define(command: Command, setExitCode: (exit: number) => void): void {
  runOptions(command)
    .addHelpText('before', examples)
    .addHelpText('after', variables)
    .action(async (checks: readonly string[], flags: RunFlags) => setExitCode(await execute(checks, flags)));
}

const examples = `Examples:
  kubefault run                                  the platform of the current cluster
  kubefault run -n shop                          everything in namespace shop
  kubefault run dns --snapshot cluster.tar.gz    one layer, in a recording
`;

const variables = `
Each long option has an environment variable: KUBEFAULT_REQUEST_TIMEOUT=90s is --request-timeout 90s.`;

type Interruption = ReturnType<typeof listenForSignals>;

/** Runs until the reports are written. If a signal ends the run early, the reports say what is known. */
export async function execute(checks: readonly string[], flags: RunFlags): Promise<ExitCode> {
  const interruption = listenForSignals();
  const { kindCluster, image, quiet = false } = flags;
  const kind =
    kindCluster === undefined ? undefined : kindTarget(kindCluster, { image, quiet, signal: interruption.signal });
  try {
    return await (flags.watch ? watch : runAndReport)(checks, flags, interruption, kind);
  } finally {
    // The reports are written by now.
    await kind?.close();
    interruption.stop();
  }
}

/** Runs again and again until nothing blocks, or until a signal comes. A terminal shows only the latest report. */
async function watch(...[checks, flags, interruption, kind]: Parameters<typeof runAndReport>): Promise<ExitCode> {
  const kept = new KeptSources();
  try {
    for (;;) {
      const exit = await runAndReport(checks, { ...flags, settle: '0s', quiet: true }, interruption, kind, kept);
      if (exit === 0 || exit === 2 || interruption.code() !== undefined) return exit;
      await kept.waitForChange(interruption.signal);
      if (interruption.code() !== undefined) return exit;
      if (process.stdout.isTTY) process.stdout.write('\u001b[H\u001b[2J\u001b[3J');
    }
  } finally {
    await kept.close();
  }
}

/** Runs the checks on each cluster, and writes the reports. Flags override the configuration. */
async function runAndReport(
  checks: readonly string[],
  flags: RunFlags,
  interruption: Interruption,
  kind: KindTarget | undefined,
  kept?: KeptSources,
): Promise<ExitCode> {
  const bundle = await loadUnlessInterrupted(flags, interruption);
  if (!bundle) return await reportNothing(await openReports(wantedReports(flags)), interruption.code() ?? 130);
  const { config, plugins } = bundle;
  const contexts = contextsOf({ ...flags, baseline: flags.baseline ?? config.baseline });
  const reports = await openReports(wantedReports(flags, config.reporters));
  if (!flags.dryRun) await removeOldReports(reports, [...inputsOf(flags), baselinePath(bundle)]);
  if (flags.capturedAt !== undefined && flags.snapshot === undefined)
    throw failure('ERR_USAGE', {
      detail: '--captured-at needs a --snapshot',
      command: 'run',
    });
  const recording = flags.snapshot === undefined ? undefined : await openRecording(flags.snapshot, flags.capturedAt);
  const history = flags.history === undefined ? undefined : await openRecording(flags.history);
  const recordedCapabilities = [...(recording?.allowed ?? []), ...(history ? (['history'] as const) : [])];
  // With several contexts, `--shard` has already selected some of the contexts. Each cluster then gets all checks.
  const shard = contexts.fleet ? undefined : flags.shard;
  const runSettings = await runSettingsOf(bundle, checks, flags, { also: recordedCapabilities, shard });
  if (runSettings.onlyNew && !runSettings.baseline)
    throw failure('ERR_USAGE', { detail: '--fail-on-new needs a --baseline to compare with', command: 'run' });
  if (flags.dryRun) {
    printPlan(runSettings.planned);
    return 0;
  }

  const about = await bundledPlugins(plugins);
  const setup = {
    flags,
    bundle,
    about,
    runSettings,
    fleet: contexts.fleet,
    recording,
    history,
    interruption,
    kind,
    kept,
  };
  const runs = await inParallel(contexts.selected, context => runOnCluster(context, setup));
  const events = runs.flatMap(run => run.events);
  const problems = [...runs.flatMap(run => run.problems), ...(await writeReports(reports, events, flags))];
  for (const { message, hint } of problems) process.stderr.write(`kubefault: ${message}\n  ${hint}\n`);
  if (problems.length > 0) return 2;
  return interruption.code() ?? worstExit(runs.map(exitOf));
}

/**
 * Loads the configuration and the checks. Undefined: a signal came first. If loading fails, removes the reports of an
 * earlier run. Nobody can then mistake an old report for a new one.
 */
async function loadUnlessInterrupted(flags: RunFlags, { interrupted }: Interruption): Promise<Bundle | undefined> {
  try {
    return await Promise.race([loadBundle(flags), interrupted.then(() => undefined)]);
  } catch (error) {
    // An error of the reports matters less than this error.
    const reports = await openReports(wantedReports(flags)).catch(() => []);
    // A JSON report may be the baseline that the broken configuration names.
    const others = reports.filter(({ name }) => name !== 'json');
    if (!flags.dryRun) await removeOldReports(others, inputsOf(flags));
    throw error;
  }
}

/** The files that a run reads. Undefined: the flag names no file, like `--no-config` or an empty variable. */
const inputsOf = ({ baseline, config, history, snapshot, waivers }: RunFlags): readonly (string | undefined)[] =>
  [baseline, config, history, snapshot, waivers].map(path => path || undefined);

/** Prints the answer to `--dry-run`: which checks would run, and what they would read. */
function printPlan({ selected, notSelected, resources, documents }: Plan): void {
  for (const { id } of selected) process.stdout.write(`run   ${id}\n`);
  for (const { check, reason } of notSelected) process.stdout.write(`leave ${check}: ${reason}\n`);
  for (const { id } of resources) process.stdout.write(`list  ${id}\n`);
  for (const { id } of documents) process.stdout.write(`read  ${id}, if needed\n`);
}

/** The flags, checks and recordings that the runs on all clusters share. */
interface RunSetup {
  readonly flags: RunFlags;
  readonly bundle: Bundle;
  /** The plugins, as reports describe them. */
  readonly about: readonly BundledPlugin[];
  readonly runSettings: RunSettings;
  /** All contexts, if the user gave several. */
  readonly fleet: readonly string[] | undefined;
  /** The recording that is examined instead of a cluster. */
  readonly recording: Source | undefined;
  /** An earlier recording, for checks that compare. */
  readonly history: Source | undefined;
  readonly interruption: Interruption;
  readonly kind: KindTarget | undefined;
  /** Set for `--watch`. */
  readonly kept: KeptSources | undefined;
}

interface FinishedRun {
  readonly events: readonly RunEvent[];
  readonly problems: readonly KubefaultError[];
}

/** The exit code of a run. If the run did not reach its last event, the exit code is that of an internal error. */
function exitOf({ events }: FinishedRun): ExitCode {
  const last = events.at(-1);
  return last?.type === 'end' ? last.exit : 4;
}

/** Connects to a cluster and runs the checks. `context` is undefined for the current context of the kubeconfig. */
async function runOnCluster(context: string | undefined, setup: RunSetup): Promise<FinishedRun> {
  const { flags, bundle, runSettings, fleet, recording, interruption, kind, kept } = setup;
  const limit = new RunLimit(runSettings.runTimeout, runSettings.runTimeoutText, interruption.signal);
  try {
    const source =
      recording ?? kept?.take(context) ?? (await connect({ ...flags, context }, bundle.config, limit, kind));
    return await runOnSource(source, context, setup, limit);
  } catch (error) {
    // An error of one cluster must not stop the reports of the others. This cluster gets a report too: without a new
    // report, an old green one would remain.
    const isReported = error instanceof KubefaultError && (fleet || error.code === 'ERR_EXPECTATION');
    if (!isReported) throw error;
    const { events } = await runOnSource(unreadable(error, context), context, setup);
    return { events, problems: [error] };
  } finally {
    limit.pause();
  }
}

/** Runs the checks on a source, shows the progress, and writes the recording of `--record`. Then closes the source. */
async function runOnSource(
  current: Source,
  context: string | undefined,
  { flags, bundle, about, runSettings, fleet, history, interruption, kind, kept }: RunSetup,
  limit?: RunLimit,
): Promise<FinishedRun> {
  const { config, plugins, pending } = bundle;
  const source = history ? withHistory(current, history) : current;
  const progress = new Progress(flags.quiet ?? false, fleet ? context : undefined);
  // A recording and the Pods that test the network need all namespaces.
  const isFrugal = flags.record === undefined && !runSettings.planned.allowed.has('probe');
  const evidence = new Evidence(source, runSettings.planned, runSettings.namespaces, isFrugal);
  const events: RunEvent[] = [];
  const problems: KubefaultError[] = [];
  // The recording adds later lists, which a run of the recording does not read.
  let examined: Evidence['tables'] = [];
  try {
    for await (const event of run({
      ...runSettings,
      plan: runSettings.planned,
      source,
      evidence,
      settings: { ...settingsOf(config), ...flags.settings },
      pending,
      optionsOf: entry => optionsOf(config, entry),
      bundle: about,
      // A reproducible report equals the report of its recording, which names no cluster.
      connection:
        flags.snapshot === undefined && !flags.reproducible
          ? (kind?.named() ?? namedCluster({ ...flags, context }, config))
          : {},
      fleet: fleet && context !== undefined ? { context, contexts: fleet } : undefined,
      cluster: flags.clusterName,
      guideOf: entry => guideIn(pageOf(entry, plugins)),
      expect: config.expect,
      signal: interruption.signal,
      interrupted: interruption.code,
      limit,
      isRepeated: kept !== undefined,
    })) {
      progress.show(event);
      events.push(event);
    }
    examined = evidence.tables;
    if (flags.record !== undefined && !interruption.code()) {
      // The recording needs evidence that the run did not read.
      limit?.resume();
      await writeRecording(flags.record, { evidence, planned: runSettings.planned, source });
    }
  } catch (error) {
    // If only the recording fails, the reports are still written.
    const isRunFinished = events.at(-1)?.type === 'end';
    if (!(error instanceof KubefaultError) || !isRunFinished) throw error;
    problems.push(error);
  } finally {
    progress.done();
    if (!kept?.keep(context, current, evidence)) await source.close();
  }
  return { events: flags.reproducible ? reproducible(events, examined) : events, problems };
}

/** Replaces old reports if a signal came before the run could begin. */
async function reportNothing(reports: readonly PlannedReport[], exit: 130 | 143): Promise<ExitCode> {
  const now = new Date().toISOString();
  const verdicts = { fail: 0, error: 0, inconclusive: 0, pass: 0, 'not-applicable': 0 };
  const about = {
    target: 'nothing',
    cluster: 'nothing',
    failOn: defaults.failOn,
    bundle: [],
    notSelected: [],
    notes: [],
  } as const;
  const reasons = ['the run was interrupted before its checks were loaded'];
  await writeReports(
    reports,
    [
      { type: 'start', started: now, checks: 0, ...about },
      { type: 'end', ended: now, verdicts, exit, interrupted: true, reasons, causes: [] },
    ],
    { color: 'never' },
  );
  return exit;
}

/**
 * Connects to a cluster. If the cluster cannot be reached, the source has only gaps, so that reports are still written.
 */
async function connect(
  flags: TargetFlags,
  config: Config,
  limit: RunLimit,
  kind: KindTarget | undefined,
): Promise<Source> {
  try {
    const options = { ...liveOptions(flags, config, 'run', limit.signal), ...(await kind?.open()) };
    // Creating a kind cluster does not count towards the limit.
    limit.resume();
    const { openForRun } = await import('../../sources/live/open-for-run.ts');
    const { source, outage } = await openForRun(options);
    if (outage) process.stderr.write(`kubefault: ${outage.message}\n  ${outage.hint}\n`);
    return source;
  } catch (error) {
    if (!(error instanceof KubefaultError) || error.exit !== 3) throw error;
    const isInterrupted = limit.signal.aborted && limit.reached === undefined;
    if (!isInterrupted) process.stderr.write(`kubefault: ${error.message}\n  ${error.hint}\n`);
    return unreadable(error);
  }
}

/** The number of clusters that are examined at the same time. The evidence of each cluster needs memory. */
const maxParallel = 4;

/** Calls `act` for all items, a few at the same time. The results have the order of the items. */
async function inParallel<Item, Result>(
  items: readonly Item[],
  act: (item: Item) => Promise<Result>,
): Promise<readonly Result[]> {
  const results: Result[] = [];
  const waiting = [...items.entries()];
  const worker = async (): Promise<void> => {
    for (let next = waiting.shift(); next; next = waiting.shift()) {
      const [index, item] = next;
      results[index] = await act(item);
    }
  };
  await Promise.all(Array.from({ length: Math.min(maxParallel, items.length) }, worker));
  return results;
}
