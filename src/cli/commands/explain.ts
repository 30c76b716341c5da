import type { Command } from 'commander';
import { defaults } from '../../config/config.ts';
import { failure } from '../../errors.ts';
import { pageOf } from '../../plugins/page-of.ts';
import { kindOf } from '../../resources/resource.ts';
import { Evidence } from '../../runner/collect.ts';
import { examine } from '../../runner/examine.ts';
import { plan, subjectsOf, unknownCheck } from '../../runner/plan.ts';
import type { Registered } from '../../runner/registry.ts';
import { trace, unseenSubjects } from '../../runner/trace.ts';
import { withHistory } from '../../sources/recording/with-history.ts';
import { causesText, explanationText } from '../explanation-text.ts';
import { listenForSignals } from '../listen.ts';
import { type Bundle, type BundleFlags, bundleOptions, loadBundle, whyPending } from '../load-bundle.ts';
import { durationOf, envOption, oneClusterOption } from '../options.ts';
import { openRecording } from '../recordings.ts';
import { optionsOf, settingsOf } from '../run-settings.ts';
import { capabilityOptions, type SelectionFlags, selectionOf } from '../selection-options.ts';
import {
  capabilityDetailOptions,
  liveOptions,
  namedCluster,
  openCluster,
  requestOptions,
  type TargetFlags,
  targetOptions,
} from '../target-options.ts';

interface Flags extends TargetFlags, SelectionFlags, BundleFlags {
  readonly on?: string;
  readonly snapshot?: string;
  readonly capturedAt?: string;
  readonly history?: string;
}

export function define(command: Command, setExitCode: (exit: number) => void): void {
  bundleOptions(command)
    .argument('<check>', 'the id of the check, such as service/no-ready-endpoints')
    .option('--on <object>', 'trace what the check reads and reports for one object: "Pod shop/web-1"')
    .optionsGroup('With --on:');
  targetOptions(command)
    .addOption(oneClusterOption('--snapshot <path>', 'the recording to read').conflicts(['kubeconfig', 'context']))
    .addOption(envOption('--captured-at <time>', 'when the recording was made, as for kubefault run'))
    .addOption(envOption('--history <file>', 'an earlier recording of the same cluster, for checks that compare'));
  requestOptions(capabilityDetailOptions(capabilityOptions(command))).action(async (id: string, flags: Flags) => {
    const bundle = await loadBundle(flags);
    const found = bundle.registered.find(entry => entry.id === id);
    if (flags.on !== undefined && found) return setExitCode(await explainOn(found, flags.on, bundle, flags));
    const pending = bundle.pending[id];
    if (!found && !pending) throw unknownCheck(id, bundle.registered);
    const page = found
      ? pageOf(found, bundle.plugins)
      : `# ${id}\n\n${pending?.title}.\n\nNo check: ${whyPending(pending ?? { title: '' })}.\n`;
    process.stdout.write(`${page}${causesText(id, bundle)}`);
  });
}

/**
 * Runs a check, and prints what the check read and reported about one object. Returns the exit code: 3 if the objects
 * could not be listed.
 */
async function explainOn(entry: Registered, on: string, { config, registered }: Bundle, flags: Flags): Promise<0 | 3> {
  const interruption = listenForSignals();
  const recording = flags.snapshot === undefined ? undefined : await openRecording(flags.snapshot, flags.capturedAt);
  const history = flags.history === undefined ? undefined : await openRecording(flags.history);
  const recordedCapabilities = [...(recording?.allowed ?? []), ...(history ? (['history'] as const) : [])];
  const planned = plan(registered, selectionOf([entry.id], flags, config, recordedCapabilities));
  const current = recording ?? (await openCluster(liveOptions(flags, config, 'explain', interruption.signal)));
  const source = history ? withHistory(current, history) : current;
  const evidence = new Evidence(source, planned, undefined);
  const options = optionsOf(config, entry);
  const examineOptions = {
    settings: settingsOf(config),
    options,
    grace: durationOf(config.grace, '--grace', 'explain'),
    timeout: durationOf(defaults.timeout, '--timeout'),
    id: entry.id,
  };
  try {
    await evidence.listPlanned();
    const { signal } = interruption;
    // `trace` needs complete evidence. This first examination fetches the documents that the check asks for.
    for await (const _ of examine([entry], {
      ...examineOptions,
      evidence,
      signal,
      optionsOf: () => options,
      findingTimes: undefined,
    }));
    const traced = trace(entry, evidence, examineOptions, on);
    const gaps = unseenSubjects(entry, evidence);
    if (traced.length === 0 && gaps.length > 0) {
      process.stdout.write(`${entry.id} on ${on}\n  cannot tell: ${gaps.map(({ detail }) => detail).join('; ')}\n`);
      return 3;
    }
    if (traced.length === 0) {
      const kinds = subjectsOf(entry.check).map(kindOf).join(', ');
      throw failure('ERR_NOT_EXAMINED', { on, check: entry.id, kinds });
    }
    const connection = recording ? {} : namedCluster(flags, config);
    process.stdout.write(traced.map(object => explanationText(entry, examineOptions, object, connection)).join('\n'));
    return 0;
  } finally {
    interruption.stop();
    await source.close();
  }
}
