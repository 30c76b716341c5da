import { setImmediate } from 'node:timers/promises';
import { type AnyDocument, isDocument } from '../documents/document.ts';
import type { DocumentRequest } from '../evidence/document-table.ts';
import { groupBy } from '../group-by.ts';
import type { AnyResource } from '../resources/resource.ts';
import type { Evidence } from './collect.ts';
import { type Examination, notExamined } from './examination.ts';
import type { ExamineOptions } from './examine-options.ts';
import { Examiner, examineCheck } from './examiner.ts';
import { documentsOf, enrichesOf, readsOf } from './plan.ts';
import type { Registered } from './registry.ts';
import { runInSandbox, TimedOut } from './sandbox.ts';

/** A check with the outcome of its examination. */
export interface ExaminedCheck {
  readonly entry: Registered;
  readonly examination: Examination;
  /** How long the examination took, milliseconds. */
  readonly took: number;
}

interface ExamineChecksOptions extends Omit<ExamineOptions, 'id' | 'options'> {
  readonly evidence: Evidence;
  readonly optionsOf: (entry: Registered) => ExamineOptions['options'];
  readonly signal: AbortSignal;
}

/** A check that is not examined yet, or that waits for documents. */
interface Suspended extends Pick<ExaminedCheck, 'entry' | 'took'> {
  readonly examination?: Examination;
}

/** Evidence that was read again. */
interface Renewed {
  readonly resources: readonly AnyResource[];
  readonly documents: readonly AnyDocument[];
}

/** How many times documents are fetched for checks that ask for them. */
export const rounds = 3;

/**
 * Checks first run with this short time limit (milliseconds), because Ctrl-C cannot interrupt that attempt. A check that
 * takes longer runs again in a slower way that Ctrl-C can interrupt.
 */
const firstAttempt = 3_000;

/** Examines these checks. If checks miss the objects of other namespaces, these are listed, and the checks run again. */
export async function examineInFull(
  entries: readonly Registered[],
  options: ExamineChecksOptions,
): Promise<readonly ExaminedCheck[]> {
  const examined: ExaminedCheck[] = [];
  for await (const check of examine(entries, options)) examined.push(check);
  const resources = await options.evidence.listMissed();
  if (resources.length === 0) return examined;
  const again = await examineInFull(affectedBy({ resources, documents: [] }, entries, options.evidence), options);
  return examined.map(check => again.find(({ entry }) => entry === check.entry) ?? check);
}

/** The checks that read any of this evidence. Evidence that only decorates findings counts too. */
export function affectedBy(
  { resources, documents }: Renewed,
  entries: readonly Registered[],
  { reader }: Evidence,
): readonly Registered[] {
  const renewed = new Set([...resources, ...documents].map(({ id }) => id));
  return entries.filter(({ check }) =>
    reader
      .withMembers([...readsOf(check), ...documentsOf(check), ...enrichesOf(check)])
      .some(({ id }) => renewed.has(id)),
  );
}

/**
 * Examines these checks. If checks ask for documents, all these documents are fetched at once. The checks then
 * examine the objects again that need them. That is safe, because a check has no side effects.
 */
export async function* examine(
  entries: readonly Registered[],
  options: ExamineChecksOptions,
): AsyncGenerator<ExaminedCheck> {
  const { evidence } = options;
  // Checks without documents examine while the documents of the others are read.
  const asksForDocuments = ({ check }: Registered): boolean =>
    documentsOf(check).length > 0 || enrichesOf(check).some(isDocument);
  const asking = await examineTogether(entries.filter(asksForDocuments), options);
  const fetching = evidence.fetch(asking.flatMap(({ examination }) => examination.wants));
  // An error is thrown below. Until then, Node.js must not end the process because of it.
  fetching.catch(() => {});
  const others = await examineTogether(
    entries.filter(entry => !asksForDocuments(entry)),
    options,
  );
  await fetching;
  const begun = new Map([...asking, ...others].map(examined => [examined.entry, examined]));
  let remaining: readonly Suspended[] = entries.map(entry => begun.get(entry) ?? { entry, took: 0 });
  for (let round = 0; remaining.length > 0; round++) {
    // After the last round, a missing document is a gap. No check can then ask for more documents.
    if (round === rounds) evidence.documents.close();
    const suspended: Suspended[] = [];
    const wantedDocuments: DocumentRequest[] = [];
    for (const { entry, examination: earlier, took: tookEarlier } of remaining) {
      const isNew = round === 0 && earlier !== undefined;
      const started = performance.now();
      const examination = isNew ? earlier : await examineOne(entry, options, earlier);
      const took = tookEarlier + performance.now() - started;
      if (examination.wants.length === 0) {
        yield { entry, examination, took };
      } else {
        suspended.push({ entry, examination, took });
        wantedDocuments.push(...examination.wants);
      }
    }
    await evidence.fetch(wantedDocuments);
    remaining = suspended;
  }
}

/**
 * Goes on with a check that has asked for documents. A check that takes too long examines all objects again, in the slower
 * way that Ctrl-C can interrupt. `runInSandbox` explains why not every attempt works in this way.
 *
 * @param earlier undefined for a check that has taken too long before
 */
async function examineOne(
  entry: Registered,
  options: ExamineChecksOptions,
  earlier: Examination | undefined,
): Promise<Examination> {
  const { evidence, signal, optionsOf, timeout } = options;
  const examineOptions = { ...options, options: optionsOf(entry), id: entry.id };
  // Lets handlers of signals and writers of reports run between two checks.
  await setImmediate();
  if (earlier && !signal.aborted) {
    const limit = Math.min(firstAttempt, timeout);
    const examination = examineCheck(entry.check, evidence.reader, { ...examineOptions, timeout: limit }, earlier);
    if (!(examination.error instanceof TimedOut) || timeout <= firstAttempt) return examination;
    // If a signal came during this attempt, its handler runs now.
    await setImmediate();
  }
  if (signal.aborted) return notBegun(entry);
  return examineCheck(entry.check, evidence.reader, { ...examineOptions, breakOnSigint: true });
}

/** The examination of a check that did not begin before the run was interrupted: one gap, and nothing else. */
function notBegun({ check }: Registered): Examination {
  const [subject] = readsOf(check);
  return notExamined(
    subject ? [{ of: subject.id, reason: 'interrupted', detail: 'the run was interrupted before this check' }] : [],
  );
}

/**
 * How many objects all checks examine before the next objects. They fit into the cache of the processor, which makes
 * large clusters twice as fast as one check after the other.
 */
const objectsAtOnce = 200;

/**
 * How many objects are examined in one sandbox, because a sandbox takes a millisecond to begin. Handlers of signals
 * run between two sandboxes.
 */
const objectsPerSandbox = 1_000;

/** Lets handlers of signals and writers of reports run, and then asks the signal. */
const isAborted = (signal: AbortSignal): Promise<boolean> => setImmediate().then(() => signal.aborted);

/** A check while it examines. */
interface Running {
  readonly entry: Registered;
  readonly examination: Examiner;
  took: number;
  /** `too-slow`: the check has exceeded the limit. `failed`: the check has thrown an error. */
  state: 'works' | 'too-slow' | 'failed';
}

/**
 * Examines the objects of all checks, and returns the examinations. Checks that take too long are left out. If the signal
 * aborts, the examinations have a gap.
 */
async function examineTogether(
  entries: readonly Registered[],
  options: ExamineChecksOptions,
): Promise<readonly ExaminedCheck[]> {
  const { evidence, optionsOf, signal, timeout } = options;
  const { reader } = evidence;
  const limit = Math.min(firstAttempt, timeout);
  const all = entries.map(
    (entry): Running => ({
      entry,
      examination: new Examiner(entry.check, reader, { ...options, options: optionsOf(entry), id: entry.id }),
      took: 0,
      state: 'works',
    }),
  );
  const lists = all.flatMap(check => check.examination.subjectTables.map((table, list) => ({ check, table, list })));
  let batch: PartOfCheck[] = [];
  let objectsInBatch = 0;
  // An empty list is examined too, because the list can have a gap.
  for (const [table, group] of groupBy(lists, ({ table }) => table))
    for (let start = 0; start === 0 || start < table.objects.length; start += objectsAtOnce) {
      const end = Math.min(start + objectsAtOnce, table.objects.length);
      for (const { check, list } of group)
        batch.push({ check, work: () => check.examination.examineObjects(table, list, start, end) });
      objectsInBatch += end - start;
      if (objectsInBatch < objectsPerSandbox) continue;
      if (await isAborted(signal)) return interrupted(all);
      examineParts(batch, limit);
      [batch, objectsInBatch] = [[], 0];
    }
  if (await isAborted(signal)) return interrupted(all);
  examineParts(batch, limit);
  examineParts(
    all.map(check => ({ check, work: () => check.examination.examineAbsent() })),
    limit,
  );
  return all.filter(({ state }) => state !== 'too-slow');
}

/** The examination of some objects by one check. */
interface PartOfCheck {
  readonly check: Running;
  readonly work: () => void;
}

/** Examines all parts in one sandbox. If a check takes too long, the other checks go on in another sandbox. */
function examineParts(parts: readonly PartOfCheck[], limit: number): void {
  let next = 0;
  while (next < parts.length)
    try {
      runInSandbox(limit, () => {
        for (; next < parts.length; next++) attempt(parts[next] as PartOfCheck, limit);
      });
    } catch {
      (parts[next++] as PartOfCheck).check.state = 'too-slow';
    }
}

/** Lets one check work, and keeps the error if the check throws one. */
function attempt({ check, work }: PartOfCheck, limit: number): void {
  if (check.state !== 'works') return;
  const started = performance.now();
  try {
    work();
  } catch (error) {
    check.examination.fail(error);
    check.state = 'failed';
  }
  check.took += performance.now() - started;
  if (check.took > limit) check.state = 'too-slow';
}

function interrupted(all: readonly Running[]): readonly Running[] {
  for (const { examination } of all) examination.noteInterruption();
  return all;
}
