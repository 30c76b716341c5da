import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Command } from 'commander';
import type { Kind } from 'kind-node-wrapper';
import { stringify } from 'yaml';
import { failure } from '../../errors.ts';
import type { ExitCode } from '../../results/event.ts';
import {
  changedScenarios,
  type FoundScenario,
  findScenarios,
  reasonsForNoScenario,
} from '../../scenarios/find-scenarios.ts';
import { addUp, type Matrix, matrixOf, type Proofs, printMatrix } from '../../scenarios/matrix.ts';
import { recordFault } from '../../scenarios/recordings.ts';
import { scenarioFixture } from '../../scenarios/run-checks.ts';
import { type FinishedScenario, runScenarios, type ScenariosOptions } from '../../scenarios/run-scenarios.ts';
import { nearestHint } from '../../text/nearest.ts';
import { deleteAbandonedClusters, existingCluster, openKind, withKindErrors } from '../kind-clusters.ts';
import { listenForSignals } from '../listen.ts';
import { type Bundle, type BundleFlags, bundleOptions, loadBundle } from '../load-bundle.ts';
import { durationOf, envOption, parseCount, repeatable } from '../options.ts';
import { probeImageOption } from '../target-options.ts';
import { writeOutput } from '../user-files.ts';

interface Flags extends BundleFlags {
  readonly image?: readonly (string | undefined)[];
  readonly kindCluster?: string;
  readonly load?: readonly string[];
  readonly probeImage?: string;
  readonly grace?: string;
  readonly within?: string;
  readonly jobs: number;
  readonly together: number;
  readonly repeat: number;
  readonly changed?: string;
  readonly markdown?: string;
  readonly json?: string;
  readonly add?: boolean;
  readonly fixtures?: string;
  readonly record?: boolean;
}

export function define(command: Command, setExitCode: (exit: number) => void): void {
  const run = command
    .command('run [scenario...]')
    .description('break and repair clusters; takes scenario names or check ids (default: all)');
  bundleOptions(run)
    .addOption(
      envOption('--image <image>', 'node image of kind (repeatable: each scenario runs on each)').argParser(repeatable),
    )
    .option('--load <image>', 'load a local image into new clusters (repeatable)', repeatable)
    .addOption(probeImageOption())
    .addOption(envOption('--kind-cluster <name>', 'break this existing cluster').conflicts(['image', 'jobs']))
    .addOption(envOption('--grace <duration>', 'cap the grace of every check; 0s needs no waiting'))
    .addOption(envOption('--jobs <number>', 'how many clusters run in parallel').argParser(parseCount).default(1))
    .addOption(
      envOption('--together <number>', 'how many namespaced scenarios run in parallel on one cluster')
        .argParser(parseCount)
        .default(1),
    )
    .addOption(envOption('--repeat <number>', 'how often each scenario runs').argParser(parseCount).default(1))
    .addOption(envOption('--within <duration>', 'time limit of each phase'))
    .option('--changed <ref>', 'only scenarios affected by changes since a git commit')
    .option('--markdown <file>', 'write the results as a Markdown table of checks and Kubernetes versions')
    .option('--json <file>', 'write the results as JSON')
    .option('--add', 'keep the earlier results in the --json file for unchanged scenarios')
    .option('--record', 'write the broken cluster to recording.tar.gz in the folder of each scenario')
    .option(
      '--fixtures <folder>',
      'write a fixture for each check that fails, as <folder>/<check>/fixtures/fail-<scenario>.yaml',
    )
    .action(async (names: readonly string[], flags: Flags) => setExitCode(await runSelected(names, flags)));
  bundleOptions(command.command('list').description('list the scenarios and the checks that they prove')).action(
    async (flags: Flags) => setExitCode(await list(flags)),
  );
}

async function list(flags: Flags): Promise<ExitCode> {
  const { plugins } = await loadBundle(flags);
  for (const { name, scenario } of await findScenarios(plugins))
    process.stdout.write(`${name}: ${scenario.title}\n  ${Object.keys(scenario.fails).join(', ')}\n`);
  return 0;
}

/** Selects and runs scenarios, and writes their results. Returns 1 if a scenario fails. */
async function runSelected(names: readonly string[], flags: Flags): Promise<ExitCode> {
  const interruption = listenForSignals();
  const { signal } = interruption;
  try {
    const bundle = await loadBundle(flags);
    const all = await findScenarios(bundle.plugins);
    const selected = await select(all, names, flags.changed, bundle);
    if (selected.length === 0) {
      process.stderr.write(`no scenario is affected by changes since ${flags.changed}\n`);
      return 0;
    }
    const earlierProofs = flags.add ? await proofsIn(flags.json) : undefined;
    const listed = earlierProofs ? all : selected;
    // A table of a few scenarios does not list the checks without a scenario.
    const reasons = earlierProofs || names.length === 0 ? await reasonsForNoScenario(bundle) : {};
    const writeMatrix = async (ran: readonly FinishedScenario[]): Promise<void> => {
      const matrix = matrixOf(listed, addUp(listed, ran, earlierProofs), reasons);
      if (flags.markdown !== undefined) await writeOutput(flags.markdown, [printMatrix(matrix)]);
      if (flags.json !== undefined) await writeOutput(flags.json, [`${JSON.stringify(matrix, undefined, 2)}\n`]);
    };
    const kind = openKind({ signal, quiet: true });
    const ran = await withKindErrors(async () => {
      await deleteAbandonedClusters(kind);
      return await runAndPrint(selected, bundle, kind, all, flags, signal, writeMatrix);
    });
    const failed = ran.filter(result => result.failed).length;
    process.stdout.write(`${ran.length - failed} passed, ${failed} failed\n`);
    return interruption.code() ?? (failed > 0 ? 1 : 0);
  } finally {
    interruption.stop();
  }
}

/**
 * Runs scenarios. After each scenario, prints the result and writes all files, so that an interrupted run keeps its
 * results.
 */
async function runAndPrint(
  scenarios: readonly FoundScenario[],
  { registered, pending }: Bundle,
  kind: Kind,
  all: readonly FoundScenario[],
  flags: Flags,
  signal: AbortSignal,
  writeMatrix: (ran: readonly FinishedScenario[]) => Promise<void>,
): Promise<readonly FinishedScenario[]> {
  const existing = flags.kindCluster === undefined ? undefined : await existingCluster(kind, flags.kindCluster);
  const ran: FinishedScenario[] = [];
  const checks = { registered, pending, grace: durationOf(flags.grace, '--grace', 'scenario run'), signal };
  try {
    for await (const finished of runScenarios(scenarios, {
      ...checks,
      kind,
      isRecorded: flags.record,
      within: durationOf(flags.within, '--within', 'scenario run'),
      probeImage: flags.probeImage,
      images: flags.image ?? [undefined],
      load: flags.load ?? [],
      jobs: flags.jobs,
      // Each fixture must contain a single fault, so only one scenario runs on a cluster at the same time.
      together: flags.fixtures === undefined ? flags.together : 1,
      repeat: flags.repeat,
      existing: existing?.cluster,
      onPhase: phasePrinter(),
    })) {
      const result = flags.record ? await recordFault(finished, all, checks) : finished;
      ran.push(result);
      printResult(result);
      await writeMatrix(ran);
      if (flags.fixtures !== undefined) await writeFixtures(flags.fixtures, result, scenarios, { registered });
    }
  } finally {
    await existing?.close();
  }
  return ran;
}

/** Reads the proofs of earlier runs from the file of `--json`, if the file exists. */
async function proofsIn(path: string | undefined): Promise<Proofs> {
  const usageError = (reason: string): Error =>
    failure('ERR_USAGE', { detail: `--add: ${reason}`, command: 'scenario run' });
  if (path === undefined) throw usageError('--add needs --json <file>');
  if (!existsSync(path)) return {};
  try {
    const { scenarios } = JSON.parse(await readFile(path, 'utf8')) as Partial<Matrix>;
    const counts = Object.values(scenarios ?? {}).flatMap(({ on }) => Object.values(on));
    const isValid = counts.every(({ well, of }) => Number.isInteger(well) && Number.isInteger(of));
    if (scenarios && isValid) return scenarios;
  } catch {
    // The error below covers invalid JSON too.
  }
  throw usageError(`${path} was not written by scenario run --json`);
}

/** Prints the phase of each scenario whenever the phase or its progress changes. */
function phasePrinter(): NonNullable<ScenariosOptions['onPhase']> {
  const lastLines = new Map<string, string>();
  return (name, phase, problems = []) => {
    const [first = '', ...others] = problems;
    const line = `${name}: ${phase}${first && `: ${first}`}${others.length > 0 ? ` (and ${others.length} more)` : ''}`;
    if (lastLines.get(name) !== line) process.stderr.write(`${line}\n`);
    lastLines.set(name, line);
  };
}

function printResult({ scenario, kubernetes, took, failed, commands = [] }: FinishedScenario): void {
  const times = Object.entries(took).map(([phase, seconds]) => `${phase} ${seconds}s`);
  process.stdout.write(
    `${failed ? '✘' : '✔'} ${scenario} on ${kubernetes}${times.length > 0 ? `: ${times.join(', ')}` : ''}\n`,
  );
  for (const command of commands) process.stdout.write(`  fix: ${command}\n`);
  if (!failed) return;
  process.stdout.write(`  phase ${failed.phase} failed after ${failed.waited}s:\n`);
  for (const problem of failed.problems) process.stdout.write(`    ${problem}\n`);
}

/**
 * Refuses a scenario that could never succeed, because the scenario expects an unknown check or message.
 *
 * @throws KubefaultError if there is no such check or message.
 */
function validateExpectations({ name, scenario }: FoundScenario, registered: Bundle['registered']): void {
  const refused = (reason: string): Error => failure('ERR_SCENARIO', { place: `scenario ${name}`, reason });
  for (const [check, findings] of Object.entries(scenario.fails)) {
    const messages = Object.keys(registered.find(({ id }) => id === check)?.check.messages ?? {});
    if (messages.length === 0) throw refused(`there is no check ${check}`);
    const unknown = findings.flatMap(({ message }) => message).find(message => !messages.includes(message));
    if (unknown !== undefined)
      throw refused(`${check} has no message ${unknown}; its messages are ${messages.join(', ')}`);
  }
}

/** Selects scenarios by their names, by the checks that they prove, or by changed files. */
async function select(
  all: readonly FoundScenario[],
  names: readonly string[],
  changedSince: string | undefined,
  { registered }: Bundle,
): Promise<readonly FoundScenario[]> {
  for (const found of all) validateExpectations(found, registered);
  if (names.length === 0 && changedSince === undefined) return all;
  const named = names.flatMap(name => scenariosFor(name, all));
  const changed = changedSince === undefined ? [] : await changedScenarios(all, changedSince);
  const selected = new Set([...named, ...changed]);
  return all.filter(found => selected.has(found));
}

/**
 * Finds the scenario with this name, or the scenarios that prove the check with this name.
 *
 * @throws KubefaultError if there are none.
 */
function scenariosFor(name: string, all: readonly FoundScenario[]): readonly FoundScenario[] {
  const matching = all.filter(found => found.name === name || Object.hasOwn(found.scenario.fails, name));
  if (matching.length > 0) return matching;
  const candidates = all.flatMap(found => [found.name, ...Object.keys(found.scenario.fails)]);
  throw failure('ERR_SCENARIO_UNKNOWN', { name, count: all.length, nearest: nearestHint(name, candidates) });
}

/** Writes a fixture from the broken cluster for each failing check. The random name of the cluster becomes `kind`. */
async function writeFixtures(
  folder: string,
  ran: FinishedScenario,
  scenarios: readonly FoundScenario[],
  { registered }: Pick<Bundle, 'registered'>,
): Promise<void> {
  const found = scenarios.find(({ name }) => name === ran.scenario);
  if (!ran.broken || !found) return;
  for (const check of Object.keys(found.scenario.fails)) {
    const entry = registered.find(({ id }) => id === check);
    const objects = scenarioFixture(found.scenario, entry, ran.broken);
    if (!objects) {
      process.stderr.write(`${check}: no fixture, because the check does not fail on a single snapshot\n`);
      continue;
    }
    const folderOfCheck = check.replace(/^[^/:]+:/, '');
    const path = join(folder, folderOfCheck, 'fixtures', `fail-${ran.scenario}.yaml`);
    const header = `# Recorded from scenario ${ran.scenario}`;
    const isWrittenByHand = existsSync(path) && !(await readFile(path, 'utf8')).startsWith(header);
    if (isWrittenByHand) {
      process.stderr.write(`${check}: ${path} already exists and is handwritten, so it was not overwritten\n`);
      continue;
    }
    await mkdir(dirname(path), { recursive: true });
    const text = objects
      .map(object => stringify(object))
      .join('---\n')
      .replaceAll(ran.cluster, 'kind');
    await writeFile(path, `${header} on Kubernetes ${ran.kubernetes}\n${text}`);
    process.stderr.write(`${check}: ${path}\n`);
  }
}
