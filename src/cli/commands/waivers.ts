import { type Command, Option } from 'commander';
import { formatRef } from '../../resources/to-ref.ts';
import type { Finding } from '../../results/result.ts';
import { notesOnWaivers, type Waiver } from '../../results/waiver.ts';
import { plural } from '../../text/plural.ts';
import { applyWaivers } from '../../waivers/apply-waivers.ts';
import { readWaivers } from '../../waivers/read-waivers.ts';
import { waiverEnd } from '../../waivers/waiver-end.ts';
import { type BundleFlags, bundleOptions, loadBundle, loadWaivers } from '../load-bundle.ts';

export function define(command: Command, setExitCode: (exit: number) => void): void {
  bundleOptions(command.command('lint'))
    .argument('[file]', 'a waivers file (default: the waivers of the configuration)')
    .description('report waivers that have expired or are too broad; exit code 1 if there are any')
    .action(async (file: string | undefined, flags: BundleFlags) => {
      const waivers = await load(file, flags);
      const complaints = complaintsOf(waivers);
      for (const { on, text } of complaints) process.stdout.write(`✗ ${formatRef(on)} ${text}\n`);
      for (const note of notesOnWaivers(waivers)) process.stdout.write(`! ${note}\n`);
      if (complaints.length === 0) process.stdout.write(`✓ ${plural(waivers.length, 'waiver')}\n`);
      setExitCode(complaints.length > 0 ? 1 : 0);
    });
  bundleOptions(command.command('list'))
    .argument('[file]', 'a waivers file (default: the waivers of the configuration)')
    .description('list the waivers, sorted by expiry')
    .addOption(new Option('-o, --output <format>', 'the format').choices(['text', 'json']).default('text'))
    .action(async (file: string | undefined, flags: BundleFlags & { readonly output: 'text' | 'json' }) => {
      const waivers = (await load(file, flags)).toSorted(
        (a, b) => (waiverEnd(a.until) ?? 0) - (waiverEnd(b.until) ?? 0),
      );
      process.stdout.write(
        flags.output === 'json'
          ? `${JSON.stringify(waivers, undefined, 2)}\n`
          : waivers.map(waiver => `${describe(waiver)}\n`).join(''),
      );
    });
}

/** Reads the waivers in `file`. If `file` is undefined, reads all waivers that apply to a run. */
async function load(file: string | undefined, flags: BundleFlags): Promise<readonly Waiver[]> {
  const bundle = await loadBundle(flags);
  if (file === undefined) return await loadWaivers(bundle);
  return await readWaivers(file, Object.fromEntries(bundle.registered.map(({ id, check }) => [id, check])));
}

/** Finds expired and too broad waivers. Unused waivers are not found, because there are no results of checks. */
function complaintsOf(waivers: readonly Waiver[]): readonly Finding[] {
  const now = Date.now();
  return applyWaivers([], waivers, { now: { from: now, to: now }, failOn: 'never' }).own?.findings ?? [];
}

/** One waiver in two lines: what is accepted until when, then who accepts it and why. */
const describe = ({ check, on, message, key, verdict, of, reason, owner, until, place }: Waiver): string =>
  [
    `until ${until}  ${[check, on, message, key, verdict, of].filter(part => part !== undefined).join(' ')}`,
    `    ${owner}: ${reason} (${place})`,
  ].join('\n');
