import { rename, rm } from 'node:fs/promises';
import type { Read } from '../evidence/document-table.ts';
import { type AnyObject, Table } from '../evidence/table.ts';
import { openKubefaultRecording } from '../sources/recording/kubefault-recording-reader.ts';
import { writeKubefaultRecording } from '../sources/recording/kubefault-recording-writer.ts';
import { version } from '../version.ts';
import { disagreements } from './disagreements.ts';
import type { FoundScenario } from './find-scenarios.ts';
import { commandsOf, printedFixes } from './printed-command.ts';
import { type RunChecksOptions, runChecksOn } from './run-checks.ts';
import type { FinishedScenario } from './run-scenarios.ts';

/**
 * Writes the recording of a scenario that has passed. Namespaces of other scenarios are left out, so that the recording
 * has one fault. If the replay lacks the expected findings, the scenario fails and the earlier recording stays.
 */
export async function recordFault(
  finished: FinishedScenario,
  scenarios: readonly FoundScenario[],
  options: RunChecksOptions,
): Promise<FinishedScenario> {
  const { broken, cluster, kubernetes } = finished;
  const found = scenarios.find(({ name }) => name === finished.scenario);
  if (!broken || !found) return finished;
  const isKept = (namespace = ''): boolean => !scenarios.some(other => other !== found && other.name === namespace);
  const draft = `${found.recording}.new`;
  const isObjectKept = ({ kind, metadata }: AnyObject): boolean =>
    isKept(kind === 'Namespace' ? metadata.name : metadata.namespace);
  const tables = broken.tables.map(
    ({ resource, objects, gap, seen, at }) =>
      new Table({ resource, objects: objects.filter(isObjectKept), gap, seen, at }),
  );
  // The name of a document begins with its namespace.
  const whole = broken.documents.filter(({ want }) => isKept(want.document.name(want.key).split('/')[0]));
  const target = `scenario ${found.name} (${found.digest}) on Kubernetes ${kubernetes}`;
  let problems: readonly string[] = [];
  // Whole logs are kept only if the findings need them.
  for (const documents of [whole.map(withShortLog), whole]) {
    await writeKubefaultRecording(draft, { ...broken, version, cluster, target, tables, documents });
    problems = await replay({ ...found, recording: draft }, options, finished.commands);
    if (problems.length === 0) break;
  }
  await (problems.length === 0 ? rename(draft, found.recording) : rm(draft));
  return problems.length === 0 ? finished : { ...finished, failed: { phase: 'replay', waited: 0, problems } };
}

/** The logs of the control plane would be most of a recording. */
const maxLogLines = 30;

/** Keeps the last lines of a log, and marks the log as cut. Other documents stay as they are. */
function withShortLog(read: Read): Read {
  const { answer, at } = read.answered;
  const lines = answer?.text.trimEnd().split('\n') ?? [];
  if (!answer || read.want.document.capability !== 'logs' || lines.length <= maxLogLines) return read;
  return { ...read, answered: { at, answer: { ...answer, text: lines.slice(-maxLogLines).join('\n'), cut: true } } };
}

/** Runs all checks on the recording of a scenario. Returns the differences to the expected findings, first cause and commands. */
export async function replay(
  { name, scenario, digest, recording }: FoundScenario,
  options: RunChecksOptions,
  provenCommands: readonly string[] = [],
): Promise<readonly string[]> {
  const source = await openKubefaultRecording(recording);
  if (!source.target.includes(digest))
    return [`the steps or manifests changed after the recording. Record again: npm run scenarios -- ${name}`];
  const run = await runChecksOn(source, source.manifest.allowed, scenario, options);
  const errors = run.results.flatMap(({ check, error }) => (error ? `${check.id} threw: ${error.message}` : []));
  const printed = commandsOf(printedFixes(run)).join('\n');
  const proven = provenCommands.join('\n');
  const unproven = `expected the proven command "${proven}", found "${printed}". Prove again: npm run scenarios -- ${name}`;
  return [...errors, ...disagreements(scenario, source.cluster, run), ...(printed === proven ? [] : [unproven])];
}
