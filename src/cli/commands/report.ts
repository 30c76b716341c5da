import type { Command } from 'commander';
import { parseReports } from '../../baseline/parse-report.ts';
import { failure } from '../../errors.ts';
import { type FromFile, mergeReports } from '../../reporters/merge-reports.ts';
import { eventsOf } from '../../reporters/report-of.ts';
import type { ExitCode } from '../../results/event.ts';
import { worstExit } from '../../results/gate.ts';
import type { Report } from '../../results/report.ts';
import { repeatable } from '../options.ts';
import { openReports, type ReportFlags, reportOptions, wantedReports, writeReports } from '../reports.ts';
import { nameOfInput, readInput } from '../user-files.ts';

interface Flags extends ReportFlags {
  readonly cluster?: readonly string[];
}

export function define(command: Command, setExitCode: (exit: number) => void): void {
  reportOptions(
    command
      .argument(
        '<report...>',
        'JSON reports: of one run, of its parts (--shard), of several clusters; - is standard input',
      )
      .option('--cluster <name>', 'only the runs of these clusters (repeatable)', repeatable),
  ).action(async (files: readonly string[], flags: Flags) => setExitCode(await convert(files, flags)));
}

/**
 * Converts JSON reports to other formats. Returns the worst exit code of the runs, or 2 if a report cannot be written.
 */
async function convert(files: readonly string[], flags: Flags): Promise<ExitCode> {
  const outputs = await openReports(wantedReports(flags));
  const inputs: FromFile[] = [];
  for (const path of files) {
    const file = nameOfInput(path);
    for (const report of parseReports(await readInput(path), file)) inputs.push({ file, report });
  }
  const reports = ofClusters(mergeReports(inputs), flags.cluster);
  const problems = await writeReports(outputs, reports.flatMap(eventsOf), flags);
  for (const { message, hint } of problems) process.stderr.write(`kubefault: ${message}\n  ${hint}\n`);
  return problems.length > 0 ? 2 : worstExit(reports.map(({ exit }) => exit));
}

/**
 * Selects the reports of these clusters. If `names` is undefined, selects all reports.
 *
 * @throws KubefaultError if a cluster has no report.
 */
function ofClusters(reports: readonly Report[], names: readonly string[] | undefined): readonly Report[] {
  if (!names) return reports;
  const isOf = ({ cluster, fleet }: Report, name: string): boolean => name === cluster || name === fleet?.context;
  const unknown = names.find(name => !reports.some(report => isOf(report, name)));
  if (unknown !== undefined)
    throw failure('ERR_USAGE', {
      detail: `there is no report for cluster ${unknown}; available: ${reports.map(({ cluster }) => cluster).join(', ')}`,
      command: 'report',
    });
  return reports.filter(report => names.some(name => isOf(report, name)));
}
