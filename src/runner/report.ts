import { lastReadAt, type Table } from '../evidence/table.ts';
import { remedyOf } from '../repairs/remedy.ts';
import type { Ref } from '../resources/resource.ts';
import { formatRef, toRef } from '../resources/to-ref.ts';
import type { RunEvent } from '../results/event.ts';
import { withGate } from '../results/gate.ts';
import type { CheckResult, Finding } from '../results/result.ts';
import { type Severity, type Threshold, worst, worstFirst } from '../results/severity.ts';
import { verdictOf } from '../results/verdict.ts';
import type { AnyCheck, Message } from '../sdk/check.ts';
import type { Examination, ObjectFinding } from './examination.ts';
import type { ExaminedCheck } from './examine.ts';
import { type Exemptions, withExemptions } from './exemptions.ts';
import { groupedById } from './finding-id.ts';
import type { Registered } from './registry.ts';
import { exampleOf, reportedRepair } from './repair.ts';

/** The most undecided objects that a report names for each reason. The report also has their exact count. */
const maxUndecided = 10;
/** The most objects that a finding names. The finding also has their exact count. */
const maxInstances = 10;

export function resultOf(
  { id, check }: Pick<Registered, 'id' | 'check'>,
  examination: Examination,
  failOn: Threshold,
): CheckResult {
  const parts: Omit<CheckResult, 'verdict' | 'gate'> = {
    check: { id, version: check.version, title: check.title, severity: worstOf(check), reference: check.reference },
    examined: examination.examined,
    skipped: [...examination.skipped]
      .map(([reason, count]) => ({ reason, count }))
      .toSorted((a, b) => (a.reason < b.reason ? -1 : 1)),
    findings: findingsOf(id, examination.reported),
    gaps: examination.gaps,
    undecided: [...examination.undecided].map(([reason, on]) => ({
      reason,
      count: on.length,
      on: on.slice(0, maxUndecided),
    })),
    ...(examination.error !== undefined && { error: describe(examination.error) }),
  };
  return withGate({ ...parts, verdict: verdictOf(parts) }, failOn);
}

/** The results of a run before waivers and the baseline. Findings and gaps that do not block are marked. */
export const resultsOf = (
  examined: readonly ExaminedCheck[],
  tables: readonly Table[],
  options: Exemptions & { readonly failOn: Threshold },
): readonly CheckResult[] =>
  examined.map(({ entry, examination }) =>
    withGate(
      withExemptions(resultOf(entry, examination, options.failOn), { entry, examination }, tables, options),
      options.failOn,
    ),
  );

/**
 * The worst severity that a check can report. A gap of the check counts as equally severe, because the gap can hide any
 * finding.
 */
export function worstOf({ severity, messages }: AnyCheck): Severity {
  const ofMessages = Object.values(messages as Record<string, string | Message>).flatMap(message =>
    typeof message === 'string' ? [] : (message.severity ?? []),
  );
  return worst([severity, ...ofMessages]);
}

/** Describes what a check threw. */
function describe(error: unknown): { message: string; stack?: string } {
  // A check can throw anything, also an object whose getters throw.
  try {
    const isError = error instanceof Error || (error as Error | undefined)?.message;
    if (isError) {
      const { name, message, stack } = error as Error;
      return { message: `${name}: ${message}`, ...(stack && { stack }) };
    }
    return { message: `the check threw ${String(error)}` };
  } catch {
    return { message: 'the check threw a value that cannot be described' };
  }
}

/**
 * Joins the findings on objects of one controller. The worst findings come first, and equally bad findings are sorted
 * by id.
 */
function findingsOf(check: string, reported: readonly ObjectFinding[]): readonly Finding[] {
  return [...groupedById(check, reported)]
    .map(([id, { on, members }]) => joinFindings(id, on, members))
    .toSorted(worstFirst);
}

/** Joins findings with the same id to one finding on the object `on`. */
function joinFindings(id: string, on: Ref, members: readonly ObjectFinding[]): Finding {
  // All members have the same message, and so the same severity.
  const example = exampleOf(members);
  if (!example) throw new Error('a finding without an object');
  const instances = new Map(
    members.map(member => [formatRef(member.on), member.object ? toRef(member.object) : member.on]),
  );
  // If the problem has no time of its own, its grace may have begun long before.
  const settles = example.since === undefined ? undefined : example.settles;
  const related = new Map(members.flatMap(member => member.related.map(ref => [formatRef(ref), ref] as const)));
  return {
    id,
    on,
    instances: [...instances.values()].slice(0, maxInstances),
    count: instances.size,
    message: example.message,
    ...(example.key !== undefined && { key: example.key }),
    text: example.text,
    data: example.data,
    severity: example.severity,
    confidence: example.confidence,
    ...remedyOf(reportedRepair(example)),
    ...(example.since !== undefined && { since: example.since }),
    state: example.state,
    ...(settles !== undefined &&
      Number.isFinite(settles) && { settles: `${new Date(settles).toISOString().slice(0, 19)}Z` }),
    related: [...related.values()],
    ...(example.path && { path: example.path }),
    evidence: example.evidence,
  };
}

/** The end of a note about a run that could have waited longer. The run of a recording cannot wait at all. */
export const notWaitedFor = 'not waited for, because the exit code cannot change any more.';

/**
 * For `--reproducible`: two runs over the same evidence then give the same report, to the byte. Removes durations, and
 * notes about the source and about waiting. Replaces times of this machine's clock by the time of the newest list.
 */
export function reproducible(events: readonly RunEvent[], tables: readonly Table[]): readonly RunEvent[] {
  const epoch = 0;
  const newest = Math.max(lastReadAt(tables), epoch);
  const time = new Date(newest).toISOString();
  return events.map(event => {
    if (event.type === 'start') return { ...event, started: time, notes: [] };
    if (event.type === 'check') return { ...event, took: 0 };
    if (event.type !== 'end') return event;
    const { notes = [], ...end } = event;
    const others = notes.filter(note => !note.endsWith(notWaitedFor));
    return { ...end, ...(others.length > 0 && { notes: others }), ended: time };
  });
}
