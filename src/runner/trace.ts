import type { ReadStep } from '../evidence/evidence-reader.ts';
import { kindOf, type Ref } from '../resources/index.ts';
import { formatRef, toRef } from '../resources/to-ref.ts';
import type { Gap } from '../results/gap.ts';
import type { Evidence } from './collect.ts';
import type { Examination } from './examination.ts';
import type { ExamineOptions } from './examine-options.ts';
import { examineCheck } from './examiner.ts';
import { topControllerOf } from './finding-id.ts';
import { subjectsOf } from './plan.ts';
import type { Registered } from './registry.ts';

/** The examination of one object, step by step. */
export interface Traced {
  readonly subject: Ref;
  /** The evidence that the check read, in the order of the reads. Each part is listed once. */
  readonly steps: readonly ReadStep[];
  readonly examination: Examination;
}

/**
 * Examines the object with the name `on` again, and returns which evidence the check read. If `on` names a controller,
 * examines its objects. Empty if the check examines no object of that name. The evidence has to be complete before the
 * call.
 */
export function trace(entry: Registered, evidence: Evidence, options: ExamineOptions, on: string): readonly Traced[] {
  return subjectsNamed(on, entry, evidence).map(subject => {
    const steps = new Map<string, ReadStep>();
    const reader = evidence.readerFor(step => void steps.set(JSON.stringify(step), step));
    const only = (other: Ref): boolean => formatRef(other) === formatRef(subject);
    const examination = examineCheck(entry.check, reader, { ...options, only });
    return { subject, steps: [...steps.values()], examination };
  });
}

/**
 * The objects of the check with this name. If there are none, the objects whose top controller has this name. If there
 * are none either, the absent object with this name that the check expects.
 */
function subjectsNamed(name: string, entry: Registered, evidence: Evidence): readonly Ref[] {
  const tables = subjectTables(entry, evidence);
  const objects = tables.flatMap(table => table.objects);
  const named = objects.filter(object => formatRef(toRef(object)) === name);
  if (named.length > 0) return named.map(toRef);
  const controlled = objects.filter(object => formatRef(topControllerOf(object).on) === name);
  if (controlled.length > 0) return controlled.map(toRef);
  return ((entry.check.expects ?? []) as readonly Ref[]).filter(
    expected => formatRef(expected) === name && tables.some(({ resource }) => kindOf(resource) === expected.kind),
  );
}

/** Gaps in the lists of objects that the check examines. */
export const unseenSubjects = (entry: Registered, evidence: Evidence): readonly Gap[] =>
  subjectTables(entry, evidence).flatMap(({ gap }) => gap ?? []);

/** The lists of objects that the check examines. */
const subjectTables = ({ check }: Registered, { reader }: Evidence): Evidence['tables'] =>
  subjectsOf(check).flatMap(subject => reader.tablesOf(subject));
