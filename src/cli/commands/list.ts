import { type Command, Option } from 'commander';
import { guideIn, pageOf } from '../../plugins/page-of.ts';
import type { Guide } from '../../results/result.ts';
import { severities } from '../../results/severity.ts';
import { matcher } from '../../runner/plan.ts';
import type { Registered } from '../../runner/registry.ts';
import type { AnyCheck } from '../../sdk/check.ts';
import type { Pending } from '../../sdk/define-plugin.ts';
import { type Bundle, type BundleFlags, bundleOptions, loadBundle, whyPending } from '../load-bundle.ts';
import { textTable } from '../terminal.ts';

interface Flags extends BundleFlags {
  readonly output: 'table' | 'json' | 'name';
  readonly all?: boolean;
  readonly profile?: string;
  readonly severity?: string;
}

export function define(command: Command): void {
  bundleOptions(command)
    .argument('[check...]', 'layers, ids or globs: dns, "node/*-pressure" (default: all)')
    .addOption(
      new Option('--profile <name>', 'only checks of this profile').choices(['platform', 'workloads', 'rehearsal']),
    )
    .addOption(new Option('--severity <severity>', 'only checks of this severity').choices(severities))
    .option('--all', 'also list the failure modes without a check, with the reason')
    .addOption(new Option('-o, --output <format>', 'the format').choices(['table', 'json', 'name']).default('table'))
    .action(async (patterns: readonly string[], { output, all, profile, severity, ...flags }: Flags) => {
      const bundle = await loadBundle(flags);
      const rows = all ? failureModes(bundle) : checks(bundle, output);
      const isWanted = patterns.length > 0 ? matcher(patterns, rows) : () => true;
      const columns = all
        ? (['id', 'state', 'severity', 'title'] as const)
        : (['id', 'severity', 'profile', 'title'] as const);
      process.stdout.write(
        print(
          rows
            .filter(({ id }) => isWanted(id))
            .filter(row => profile === undefined || row.profile === profile)
            .filter(row => severity === undefined || row.severity === severity),
          columns,
          output,
        ),
      );
    });
}

/** A failure mode: a check with its metadata, or the reason why there is no check. */
interface Row extends Partial<Pick<Pending, 'needs' | 'mergedInto'>> {
  readonly id: string;
  readonly title: string;
  /** `check`, or the reason why there is no check. */
  readonly state?: string;
  readonly version?: number;
  readonly severity?: string;
  readonly profile?: string;
  readonly reference?: string;
  readonly causedBy?: AnyCheck['causedBy'];
  /** The page of the check in Markdown. */
  readonly guide?: Guide;
}

/** All checks. Only JSON has room for their pages. */
const checks = ({ registered, plugins }: Bundle, output: Flags['output']): readonly Row[] =>
  registered.map(entry => {
    const guide = output === 'json' ? guideIn(pageOf(entry, plugins)) : undefined;
    return { ...rowOfCheck(entry), ...(guide && { guide }) };
  });

/** All checks, and all failure modes without a check. */
const failureModes = ({ registered, pending }: Bundle): readonly Row[] =>
  [
    ...registered.map((entry): Row => ({ ...rowOfCheck(entry), state: 'check' })),
    ...Object.entries(pending).map(([id, failureMode]) => rowOfPending(id, failureMode)),
  ].toSorted((a, b) => (a.id < b.id ? -1 : 1));

function rowOfCheck({ id, check }: Registered): Row {
  const { version, severity, profile, title, reference, causedBy } = check;
  return { id, version, severity, profile, title, reference, ...(causedBy && { causedBy }) };
}

function rowOfPending(id: string, failureMode: Pending): Row {
  const { title, needs, mergedInto } = failureMode;
  return {
    id,
    state: whyPending(failureMode),
    title,
    ...(needs && { needs }),
    ...(mergedInto !== undefined && { mergedInto }),
  };
}

/** Prints whole rows as JSON, their ids, or a table with these columns. */
function print(
  rows: readonly Row[],
  columns: readonly ('id' | 'state' | 'severity' | 'profile' | 'title')[],
  output: Flags['output'],
): string {
  if (output === 'json') return `${JSON.stringify(rows, undefined, 2)}\n`;
  const lines =
    output === 'name' ? rows.map(({ id }) => id) : textTable(rows.map(row => columns.map(column => row[column] ?? '')));
  return `${lines.join('\n')}\n`;
}
