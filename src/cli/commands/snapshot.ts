import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { type Command, Option } from 'commander';
import { stringify } from 'yaml';
import { defaults } from '../../config/config.ts';
import { failure, reasonOf } from '../../errors.ts';
import type { Source } from '../../evidence/source.ts';
import { destinationOf, writeAtomically } from '../../files/write-atomically.ts';
import { groupBy } from '../../group-by.ts';
import { oneLine } from '../../reporters/untrusted.ts';
import type { ExitCode } from '../../results/event.ts';
import type { CheckResult } from '../../results/result.ts';
import { Evidence } from '../../runner/collect.ts';
import { plan } from '../../runner/plan.ts';
import type { Registered } from '../../runner/registry.ts';
import { run } from '../../runner/run.ts';
import type { Manifest } from '../../sources/recording/kubefault-recording.ts';
import { plural } from '../../text/plural.ts';
import { listenForSignals } from '../listen.ts';
import { type BundleFlags, bundleOptions, loadBundle } from '../load-bundle.ts';
import { durationOf, envOption, oneClusterOption } from '../options.ts';
import { Progress } from '../progress.ts';
import { powershellScript } from '../recording-script/powershell.ts';
import { requestsOf } from '../recording-script/requests.ts';
import { shScript } from '../recording-script/sh.ts';
import { openRecording, writeRecording } from '../recordings.ts';
import { bundledPlugins, optionsOf, settingsOf } from '../run-settings.ts';
import { readForRun, type SelectionFlags, selectionOf, selectionOptions } from '../selection-options.ts';
import {
  capabilityDetailOptions,
  liveOptions,
  openCluster,
  requestOptions,
  type TargetFlags,
  targetOptions,
} from '../target-options.ts';
import { textTable } from '../terminal.ts';

interface Flags extends SelectionFlags, TargetFlags, BundleFlags {
  readonly snapshot?: string;
  readonly settle?: string;
  readonly trim?: string;
  readonly quiet?: boolean;
}

export function define(command: Command, setExitCode: (exit: number) => void): void {
  const create = command
    .command('create <file>')
    .description('write a redacted recording of a cluster: resources, logs and health endpoints')
    .addHelpText('after', '\nkubefault rbac --record prints the smallest role that this command needs.');
  selectionOptions(bundleOptions(targetOptions(create)))
    .addOption(
      oneClusterOption('--snapshot <path>', 'read another recording, such as a support bundle, instead of a cluster'),
    )
    .addOption(envOption('--settle <duration>', 'how long to wait for young problems to settle (default: 0s)'))
    .addOption(envOption('--trim <folder>', 'also write a minimal fixture for each check that fails'))
    .addOption(envOption('-q, --quiet', 'no progress on standard error'));
  requestOptions(capabilityDetailOptions(create)).action(
    async (file: string, checks: readonly string[], flags: Flags) =>
      setExitCode(await recordCluster(file, checks, flags)),
  );
  selectionOptions(bundleOptions(command.command('script')))
    .description('print a script that records a cluster with kubectl alone, where kubefault cannot run')
    .addOption(new Option('--shell <name>', 'the target shell').choices(['sh', 'powershell']).default('sh'))
    .addHelpText('after', '\nThe recording is not redacted. Redact it: snapshot create FILE --snapshot FOLDER')
    .action((checks: readonly string[], flags: ScriptFlags) => printScript(checks, flags));
  command
    .command('show <file>')
    .description('show what a recording contains, and what is missing')
    .action(async (file: string) => setExitCode(await show(file)));
  command
    .command('verify <file>')
    .description('verify the checksums of a kubefault recording')
    .action(async (file: string) => {
      const { openKubefaultRecording } = await import('../../sources/recording/kubefault-recording-reader.ts');
      const { manifest } = await openKubefaultRecording(file);
      process.stdout.write(
        `${file} is complete: ${plural(manifest.files.length, 'file')}, ${oneLine(manifest.target)}\n`,
      );
      setExitCode(0);
    });
}

interface ScriptFlags extends SelectionFlags, BundleFlags {
  readonly shell: 'sh' | 'powershell';
}

async function printScript(checks: readonly string[], flags: ScriptFlags): Promise<void> {
  const { config, registered } = await loadBundle(flags);
  const selection = selectionOf(checks, { profile: 'all', ...flags }, config);
  const planned = plan(registered, selection, readForRun(config));
  const requests = requestsOf(planned, selection.namespaces);
  const parts = {
    hasLogs: planned.allowed.has('logs'),
    hasCustomKinds: planned.families.length > 0,
    namespaces: selection.namespaces ?? [],
  };
  process.stdout.write(flags.shell === 'sh' ? shScript(requests, parts) : powershellScript(requests, parts));
}

/** Runs all selected checks, and records the evidence. Returns the exit code. */
async function recordCluster(file: string, checks: readonly string[], flags: Flags): Promise<ExitCode> {
  const interruption = listenForSignals();
  const { config, plugins, registered } = await loadBundle(flags);
  const recording = flags.snapshot === undefined ? undefined : await openRecording(flags.snapshot);
  const selection = selectionOf(checks, { profile: 'all', ...flags }, config, recording?.allowed);
  const planned = plan(registered, selection);
  const settle = durationOf(flags.settle, '--settle', 'snapshot create') ?? 0;
  const source = recording ?? (await openCluster(liveOptions(flags, config, 'snapshot create', interruption.signal)));
  const evidence = new Evidence(source, planned, selection.namespaces);
  const progress = new Progress(flags.quiet ?? false);
  const results: CheckResult[] = [];
  try {
    for await (const event of run({
      plan: planned,
      source,
      evidence,
      settings: settingsOf(config),
      optionsOf: entry => optionsOf(config, entry),
      bundle: await bundledPlugins(plugins),
      failOn: 'never',
      namespaces: selection.namespaces,
      settle,
      timeout: durationOf(defaults.timeout, '--timeout'),
      signal: interruption.signal,
      interrupted: interruption.code,
    })) {
      if (event.type === 'check') results.push(event.result);
      else progress.show(event);
    }
    const exitOfSignal = interruption.code();
    if (exitOfSignal) return exitOfSignal;
    await writeRecording(file, { evidence, planned, source });
    if (flags.trim !== undefined) {
      const failing = planned.selected.filter(({ id }) =>
        results.some(({ check, verdict }) => check.id === id && verdict === 'fail'),
      );
      await writeFixtures(flags.trim, failing, { evidence, source, keeps: planned.keeps });
    }
  } finally {
    interruption.stop();
    await source.close();
  }
  // Only a file can be read again. A pipe cannot.
  return (await destinationOf(file)).type === 'file' ? await show(file) : 0;
}

interface RecordedRun {
  readonly evidence: Evidence;
  readonly source: Source;
  readonly keeps: ReadonlySet<string>;
}

/** Writes a fixture for each failing check: the fewest objects and fields with which the check reports the same. */
async function writeFixtures(
  folder: string,
  failing: readonly Registered[],
  { evidence, source, keeps }: RecordedRun,
): Promise<void> {
  const { fixtureOf } = await import('../../testing/fixture-of.ts');
  await mkdir(folder, { recursive: true });
  for (const { id, check } of failing) {
    const objects = fixtureOf(check, evidence.tables, evidence.documents.all(), keeps);
    const path = join(folder, `${id.replaceAll(/[/:]/g, '-')}.yaml`);
    if (!objects) {
      process.stderr.write(`${id}: no fixture, because the check does not fail on a single snapshot\n`);
      continue;
    }
    const header = `# Recorded: ${id} on ${oneLine(source.target)}\n`;
    const text = header + objects.map(object => stringify(object)).join('---\n');
    await writeAtomically(path, [text]).catch((error: unknown) => {
      throw failure('ERR_RECORD', { path, reason: reasonOf(error) });
    });
    process.stderr.write(`${id}: ${path}, ${plural(objects.length, 'object')}\n`);
  }
}

/** Prints the number of recorded objects and documents of each kind, with the gaps. */
async function show(file: string): Promise<ExitCode> {
  const { openKubefaultRecording } = await import('../../sources/recording/kubefault-recording-reader.ts');
  const { manifest } = await openKubefaultRecording(file);
  const { target, from, to, version, allowed, resources, documents } = manifest;
  const documentsByKind = groupBy(documents, ({ document }) => document);
  const rows = [
    ...resources.map(resource => [resource.id, describeList(resource)]),
    ...[...documentsByKind].map(([kind, ofKind]) => [kind, describeDocuments(ofKind)]),
  ];
  process.stdout.write(
    [
      `${file}: ${oneLine(target)}`,
      `recorded by kubefault ${version}, between ${from ?? 'an unknown time'} and ${to ?? 'an unknown time'}; allowed: ${allowed.join(', ')}`,
      ...textTable(rows).map(row => `  ${oneLine(row)}`),
      '',
    ].join('\n'),
  );
  return 0;
}

/** `12`, `12, of shop only: ...` if some namespaces are missing, or `not recorded: ...`. */
function describeList({ count, gap, seen }: Manifest['resources'][number]): string {
  if (!gap) return String(count);
  return seen.length > 0 ? `${count}, of ${seen.join(', ')} only: ${gap.detail}` : `not recorded: ${gap.detail}`;
}

/** The number of documents that were read, and why others were not. */
function describeDocuments(documents: Manifest['documents']): string {
  const gaps = documents.flatMap(({ gap }) => gap ?? []);
  const [first] = gaps;
  const read = documents.length - gaps.length;
  return first ? `${read}, and ${gaps.length} that could not be read: ${first.detail}` : String(read);
}
