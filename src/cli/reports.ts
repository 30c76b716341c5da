import { access, constants, realpath, rm } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import type { Command } from 'commander';
import { defaults } from '../config/config.ts';
import { failure, KubefaultError } from '../errors.ts';
import { type Destination, destinationOf, print } from '../files/write-atomically.ts';
import { loadReporter, reporterNames } from '../reporters/index.ts';
import type { Reporter } from '../reporters/reporter.ts';
import type { RunEvent } from '../results/event.ts';
import { envOption } from './options.ts';
import { useColor } from './terminal.ts';
import { unwritable, writeOutput } from './user-files.ts';

/** The flags of every command that writes reports. */
export interface ReportFlags {
  readonly reporter?: readonly string[];
  readonly output?: string;
  readonly color: 'auto' | 'always' | 'never';
  readonly verbose?: boolean;
}

export const reportOptions = (command: Command): Command =>
  command
    .addOption(
      envOption(
        '-r, --reporter <format[=file]>',
        'console, wide, json, yaml, junit=out.xml, sarif, tap, html, markdown, github, gitlab, openmetrics; - is standard output (repeatable)',
      ).argParser(collectReporters),
    )
    .addOption(envOption('-o, --output <format>', 'short for -r <format>=-'))
    .addOption(
      envOption('--color <when>', 'colours on the console').choices(['auto', 'always', 'never']).default('auto'),
    )
    .addOption(envOption('-v, --verbose', 'list all findings on the console, including identical findings'));

/**
 * Collects the values of `--reporter`. An environment variable separates reporters by commas. A file name can contain a
 * comma too, so only a comma before the name of a reporter separates.
 */
const collectReporters = (value: string, before: readonly string[] = []): readonly string[] => [
  ...before,
  ...value.split(new RegExp(`,(?=(?:${reporterNames.join('|')})\\b)`)),
];

/**
 * The reports that a command has to write, such as `junit=out.xml`. `--reporter` wins over the configuration, and
 * `--output` adds a report.
 */
export const wantedReports = (
  { reporter, output }: ReportFlags,
  configured: readonly string[] = [],
): readonly string[] => [
  ...(reporter ?? configured),
  ...(output ? [output.includes('=') ? output : `${output}=-`] : []),
];

/** A report that will be written. */
export interface PlannedReport {
  readonly name: string;
  readonly reporter: Reporter;
  /** A path, or a stream of this process. */
  readonly to: string | NodeJS.WriteStream;
}

/**
 * Plans reports such as `console`, `junit=out.xml` and `json=-`. If another report goes to standard output, the console
 * report goes to standard error.
 *
 * @throws KubefaultError if a format is unknown, or if two reports have the same destination.
 */
export const planReports = (specs: readonly string[]): Promise<readonly PlannedReport[]> =>
  planWith(specs, async path => ({ type: 'file', path: resolve(path) }));

/**
 * Plans reports and tests all paths, so that a wrong path is noticed before the run begins.
 *
 * @throws KubefaultError like `planReports`, and if a path is not writable.
 */
export const openReports = (specs: readonly string[]): Promise<readonly PlannedReport[]> =>
  planWith(specs, async path => {
    try {
      const destination = await destinationOf(path);
      if (destination.type === 'file') await access(dirname(destination.path), constants.W_OK);
      return destination;
    } catch (error) {
      throw unwritable(path, error);
    }
  });

/** Plans reports. `destinationAt` finds out what a path leads to. */
async function planWith(
  specs: readonly string[],
  destinationAt: (path: string) => Promise<Destination>,
): Promise<readonly PlannedReport[]> {
  const wanted = await Promise.all(
    (specs.length > 0 ? specs : defaults.reporters).map(spec => parseSpec(spec, destinationAt)),
  );
  // Without a destination, every report goes to standard output. Only the console report can move to standard error.
  const onStandardOutput = wanted.filter(({ name, to }) => to === process.stdout || (!to && name !== 'console'));
  if (onStandardOutput.length > 1)
    throw failure('ERR_USAGE', {
      detail: `only one report can go to standard output, not ${onStandardOutput.map(({ name }) => name).join(' and ')}`,
      command: 'run',
    });
  const files = wanted.flatMap(({ file }) => file ?? []);
  const duplicate = files.find((file, i) => files.indexOf(file) !== i);
  if (duplicate !== undefined)
    throw failure('ERR_USAGE', { detail: `two reports would be written to ${duplicate}`, command: 'run' });
  const reports: PlannedReport[] = [];
  for (const { name, to } of wanted) {
    const defaultStream = name === 'console' && onStandardOutput.length > 0 ? process.stderr : process.stdout;
    reports.push({ name, reporter: await loadReporter(name), to: to ?? defaultStream });
  }
  return reports;
}

interface ReportSpec {
  readonly name: string;
  /** Undefined: the user gave no destination. */
  readonly to?: PlannedReport['to'];
  /** The file that the report will replace. */
  readonly file?: string;
}

/** Parses `junit=out.xml` or `console`. */
async function parseSpec(spec: string, destinationAt: (path: string) => Promise<Destination>): Promise<ReportSpec> {
  const [name = '', ...rest] = spec.split('=');
  const path = rest.join('=');
  if (path === '') return { name };
  if (path === '-') return { name, to: process.stdout };
  const destination = await destinationAt(path);
  if (destination.type === 'stream') return { name, to: destination.stream };
  return { name, to: path, ...(destination.type === 'file' && { file: destination.path }) };
}

/**
 * Removes the reports of an earlier run. If this run breaks off, nobody can mistake an old report for a new one. Files
 * that this run reads, such as a baseline, stay until the new report replaces them.
 */
export async function removeOldReports(
  reports: readonly PlannedReport[],
  inputs: readonly (string | undefined)[],
): Promise<void> {
  const inputFiles = await Promise.all(inputs.map(input => realpath(input ?? '').catch(() => undefined)));
  for (const { to } of reports) {
    if (typeof to !== 'string') continue;
    const destination = await destinationOf(to);
    if (destination.type === 'file' && !inputFiles.includes(destination.path))
      await rm(destination.path, { force: true });
  }
}

/** Writes all reports. If one report fails, the others are still written. Returns the failures. */
export async function writeReports(
  reports: readonly PlannedReport[],
  events: readonly RunEvent[],
  { color, verbose }: Pick<ReportFlags, 'color' | 'verbose'>,
): Promise<readonly KubefaultError[]> {
  const failures: KubefaultError[] = [];
  for (const { name, reporter, to } of reports)
    try {
      if (typeof to === 'string') await writeOutput(to, reporter(replay(events), { color: false, verbose }));
      else await print(to, reporter(replay(events), { color: useColor(color, to), width: to.columns, verbose }));
    } catch (error) {
      failures.push(error instanceof KubefaultError ? error : unwritable(typeof to === 'string' ? to : name, error));
    }
  return failures;
}

/** Turns the events of a finished run into the stream that a reporter reads. */
async function* replay(events: readonly RunEvent[]): AsyncGenerator<RunEvent> {
  yield* events;
}
