import { type Command, InvalidArgumentError, Option } from 'commander';
import { draftWaivers, validateDraftPath, writeDraft } from '../../access/draft-waivers.ts';
import { permissions } from '../../access/permissions.ts';
import { printManifests } from '../../access/roles.ts';
import { defaults } from '../../config/config.ts';
import { failure } from '../../errors.ts';
import { printedJson } from '../../reporters/untrusted.ts';
import type { Threshold } from '../../results/severity.ts';
import { installedResources } from '../../runner/custom-kinds.ts';
import { plan } from '../../runner/plan.ts';
import { plural } from '../../text/plural.ts';
import { type Diagnosis, diagnosis } from '../diagnosis.ts';
import { diagnosisText } from '../diagnosis-text.ts';
import { type BundleFlags, bundleOptions, loadBundle } from '../load-bundle.ts';
import { envOption } from '../options.ts';
import { pinOf } from '../run-settings.ts';
import { gateOptions, readForRun, type SelectionFlags, selectionOf, selectionOptions } from '../selection-options.ts';
import { liveOptions, requestOptions, type TargetFlags, targetOptions } from '../target-options.ts';
import { useColor } from '../terminal.ts';

interface Flags extends SelectionFlags, TargetFlags, BundleFlags {
  readonly failOn?: Threshold;
  readonly pin?: string;
  readonly output: 'text' | 'json' | 'yaml';
  readonly color: 'auto' | 'always' | 'never';
  readonly name: string;
  readonly writeWaivers?: string;
  readonly owner?: string;
  readonly until?: string;
}

export function define(command: Command, setExitCode: (exit: number) => void): void {
  targetOptions(command.optionsGroup('Which cluster:'));
  selectionOptions(command.optionsGroup('Which checks:'));
  bundleOptions(command.optionsGroup('Configuration:'));
  gateOptions(command)
    .optionsGroup('What is printed:')
    .addOption(
      new Option('-o, --output <format>', 'text; yaml: only the missing roles; json: everything')
        .choices(['text', 'json', 'yaml'])
        .default('text'),
    )
    .addOption(envOption('--color <when>', 'colours in the text').choices(['auto', 'always', 'never']).default('auto'))
    .option('--name <name>', 'the name of the missing roles', 'kubefault-missing')
    .optionsGroup('What is accepted:')
    .option('--write-waivers <file>', 'draft waivers for denied permissions; the file must not exist yet')
    .option('--owner <name>', 'the owner of these waivers (default: empty, to be filled in)')
    .addOption(
      new Option('--until <date>', 'when these waivers expire: 2027-01-31 (default: empty)').argParser(validDate),
    )
    .optionsGroup('Limits:');
  requestOptions(command).action(async (checks: readonly string[], flags: Flags) =>
    setExitCode(await diagnose(checks, flags)),
  );
}

function validDate(value: string): string {
  if (!/^\d{4}-\d\d-\d\d(T.+(Z|[+-]\d\d:\d\d))?$/.test(value) || Number.isNaN(Date.parse(value)))
    throw new InvalidArgumentError('Expected a date such as 2027-01-31, or a time such as 2027-01-31T18:00:00Z.');
  return value;
}

/** Asks the API server which reads are permitted, and predicts the verdicts of a run. Reads no objects. */
async function diagnose(checks: readonly string[], flags: Flags): Promise<Diagnosis['exit']> {
  const { config, registered } = await loadBundle(flags);
  const selection = selectionOf(checks, flags, config);
  const planned = plan(registered, selection, readForRun(config));
  const pin = selection.isRehearsal ? undefined : pinOf(flags, config);
  if (flags.writeWaivers !== undefined) validateDraftPath(flags.writeWaivers);
  else if (flags.owner !== undefined || flags.until !== undefined)
    throw failure('ERR_USAGE', { detail: '--owner and --until need --write-waivers <file>', command: 'doctor' });

  const { openAccessReview } = await import('../../sources/live/access-review.ts');
  const review = await openAccessReview(liveOptions(flags, config, 'doctor', new AbortController().signal));
  try {
    const installed = await Promise.all(planned.resources.map(resource => review.mayBeInstalled(resource)));
    const custom =
      planned.families.length > 0 ? installedResources({ objects: [] }, await review.customKinds(), planned) : [];
    const resources = [...new Set([...planned.resources.filter((_, i) => installed[i]), ...custom])];
    const [identity, answers] = await Promise.all([
      review.whoAmI(),
      Promise.all(
        permissions({ ...planned, resources }, selection.namespaces).map(async access => ({
          access,
          answer: await review.mayI(access),
        })),
      ),
    ]);
    const found = diagnosis(
      { ...planned, resources },
      { review, identity, answers },
      {
        failOn: flags.failOn ?? config.failOn ?? defaults.failOn,
        namespaces: selection.namespaces,
        pin,
        name: flags.name,
      },
    );
    process.stdout.write(print(found, flags));
    if (flags.writeWaivers !== undefined) await writeWaivers(flags.writeWaivers, found, flags);
    return found.exit;
  } finally {
    await review.close();
  }
}

function print(found: Diagnosis, { output, color }: Flags): string {
  if (output === 'json') return printedJson(found);
  if (output === 'yaml') return printManifests(found.grant);
  return diagnosisText(found, { color: useColor(color, process.stdout) });
}

/** Drafts a waiver for each denied access, and says which fields of the waivers are still empty. */
async function writeWaivers(path: string, { inconclusive }: Diagnosis, flags: Flags): Promise<void> {
  const waivers = draftWaivers(inconclusive, flags);
  const say = (text: string): boolean => process.stderr.write(`kubefault: ${text}\n`);
  if (waivers.length === 0) {
    say(`no denied permission would make a check inconclusive: ${path} was not written`);
    return;
  }
  await writeDraft(path, waivers);
  const empty = (['owner', 'until'] as const).filter(field => !flags[field]);
  const request = empty.length > 0 ? `; fill in ${empty.join(' and ')}, or the file is refused` : '';
  say(`${plural(waivers.length, 'waiver')} drafted in ${path}${request}`);
}
