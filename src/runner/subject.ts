import type { AnyObject, Table } from '../evidence/table.ts';
import type { Ref } from '../resources/resource.ts';
import { toRef } from '../resources/to-ref.ts';
import type { Gap } from '../results/gap.ts';
import type { ObjectFinding } from './examination.ts';

/** Thrown if a check does something that its interface does not allow. */
export class Misuse extends Error {
  override readonly name = 'Misuse';
}

/** Thrown to end the examination of an object that is undecided. */
export class Undecided extends Error {
  override readonly name = 'Undecided';
}

type RelatedFinder = (reader: unknown) => Iterable<Ref>;

/** A report of a check, before the time of all evidence is known. */
interface PendingReport {
  readonly finding: ObjectFinding;
  readonly findRelated: RelatedFinder | undefined;
  readonly findSupplied: RelatedFinder | undefined;
  readonly unless: ((reader: unknown) => string | undefined) | undefined;
}

/** An object to examine, or the name of an object that the check expects and the cluster lacks. */
export interface SubjectKey {
  readonly table: Table;
  readonly object: AnyObject | undefined;
  readonly absent: Ref | undefined;
  /** The position among all subjects. Findings have the order of their subjects. */
  readonly position: number;
}

/** The subject of the current examination, with what the check has said about it so far. */
export class Subject implements SubjectKey {
  table!: Table;
  object: AnyObject | undefined;
  absent: Ref | undefined;
  position = 0;
  /** Does the check need a document that is not fetched yet? Then it examines the subject again later. */
  isSuspended = false;
  isUndecided = false;
  /** The reason why the check does not apply to the subject. */
  skipped: string | undefined = undefined;
  // Most subjects have none of these, and a large cluster has millions of examinations.
  reports: PendingReport[] | undefined = undefined;
  gaps: Gap[] | undefined = undefined;
  /** Why the check cannot decide. */
  reasons: string[] | undefined = undefined;
  decisionTimes: number[] | undefined = undefined;

  get ref(): Ref {
    return this.object ? toRef(this.object) : (this.absent as Ref);
  }

  /** Did the check say nothing about the subject, except that the check does not apply? */
  get isWithoutRemarks(): boolean {
    return !(this.isSuspended || this.isUndecided || this.reports || this.gaps || this.reasons || this.decisionTimes);
  }

  /** Notes that the check cannot decide. `decisionTime` is when another look can decide, if that is known. */
  noteUndecided(reason: string, decisionTime: number | undefined): void {
    this.isUndecided = true;
    this.reasons = [...(this.reasons ?? []), reason];
    if (Number.isFinite(decisionTime)) this.decisionTimes = [...(this.decisionTimes ?? []), decisionTime as number];
  }
}
