import type { DocumentRequest } from '../evidence/document-table.ts';
import { DocumentNeeded, type EvidenceReader, ExaminationReads } from '../evidence/evidence-reader.ts';
import { GapError } from '../evidence/gap-error.ts';
import type { AnyObject, Section, Table } from '../evidence/table.ts';
import { groupBy } from '../group-by.ts';
import { kindOf, type Pod, type Ref } from '../resources/index.ts';
import { formatRef, toRef } from '../resources/to-ref.ts';
import type { Gap } from '../results/gap.ts';
import type { AnyCheck, Shown } from '../sdk/check.ts';
import { isBeingDeleted, isFinished } from '../sdk/pods.ts';
import { contextOf } from './check-context.ts';
import type { Examination, ObjectFinding } from './examination.ts';
import type { ExamineOptions } from './examine-options.ts';
import { FindingBuilder } from './finding-builder.ts';
import { documentsOf, enrichesOf, readsOf, subjectsOf } from './plan.ts';
import { isValid } from './quiet-parts.ts';
import { Interrupted, runInSandbox } from './sandbox.ts';
import { Misuse, Subject, type SubjectKey, Undecided } from './subject.ts';

/** More than the number of objects in a list. The positions of the next list of subjects begin there. */
const positionsPerList = 2 ** 32;

/** Something that the examination of a subject gave. */
interface Given<T> {
  readonly position: number;
  readonly value: T;
}

/** The values in the order of their subjects. */
const inOrder = <T>(given: readonly Given<T>[]): readonly T[] =>
  given.toSorted((a, b) => a.position - b.position).map(({ value }) => value);

/** The most lines of evidence below one finding, and the most characters of a line. */
const maxLines = 20;
const longestLine = 500;

/**
 * Examines every subject of one check. Never throws, because an error of the check is part of the result. `earlier` is
 * an examination that asked for documents. Then only the subjects that need them are examined again.
 */
export function examineCheck(
  check: AnyCheck,
  evidence: EvidenceReader,
  options: ExamineOptions,
  earlier?: Examination,
): Examination {
  const canContinue = earlier instanceof Examiner && earlier.error === undefined;
  const examiner = canContinue ? earlier : new Examiner(check, evidence, options);
  try {
    runInSandbox(options.timeout, () => (canContinue ? examiner.runAgain() : examiner.run()), options.breakOnSigint);
  } catch (error) {
    if (error instanceof Interrupted) examiner.noteInterruption();
    else examiner.fail(error);
  }
  return examiner;
}

/** Calls one check for each of its subjects, and collects what the check says. The result is the `Examination`. */
export class Examiner implements Examination {
  examined = 0;
  error: unknown;
  readonly decisionTimes: number[] = [];
  readonly shown: Shown[] = [];
  readonly #reported: Given<ObjectFinding>[] = [];
  #skipped = new Map<string, number>();
  /** How often the check has said more about a subject than that it does not apply. */
  #remarks = 0;
  readonly #undecided: Given<{ readonly reason: string; readonly ref: Ref }>[] = [];
  /** Each gap by its JSON text. Many subjects read the same gap, and it is kept once. */
  readonly #gaps = new Map<string, Given<Gap>>();
  /** Subjects that need documents, and the documents. */
  #suspended: SubjectKey[] = [];
  #wants: DocumentRequest[] = [];
  readonly #check: AnyCheck;
  readonly #evidence: EvidenceReader;
  readonly #options: ExamineOptions;
  readonly #findings: FindingBuilder;
  /** Notes what `examine` reads. */
  readonly #reads: ExaminationReads;
  /** Notes what only decorates findings. A gap there changes no verdict, so it becomes a line of evidence. */
  readonly #decoratingReads: ExaminationReads;
  #lines: string[] = [];
  /** Objects in these states are skipped for this reason. */
  readonly #ignored: { readonly deleted: boolean; readonly finished: boolean; readonly reason: string };
  /** The second argument of `examine`. */
  readonly #context: object;
  #current: Subject | undefined;

  constructor(check: AnyCheck, evidence: EvidenceReader, options: ExamineOptions) {
    this.#check = check;
    this.#evidence = evidence;
    this.#options = options;
    const deciding = new Set([...evidence.withMembers(readsOf(check)), ...documentsOf(check)].map(({ id }) => id));
    const declared = new Set([...deciding, ...evidence.withMembers(enrichesOf(check)).map(({ id }) => id)]);
    const keeps = new Set(check.keeps);
    const wanted = (want: DocumentRequest): void => {
      this.#wants.push(want);
      this.#subject.isSuspended = true;
    };
    const touched = (gap: Gap): void => {
      const subject = this.#subject;
      subject.isUndecided = true;
      subject.gaps ??= [];
      subject.gaps.push(gap);
    };
    this.#reads = new ExaminationReads({ keeps, declared: deciding, wanted, touched });
    this.#findings = new FindingBuilder(check, options, ref => evidence.find(ref, deciding));
    this.#context = contextOf(evidence.reader, this.#reads, this.#findings, options, () => this.#subject, this.shown);
    const note = (gap: Gap): void => {
      this.#lines.push(`(not seen: ${gap.of}: ${gap.detail})`);
    };
    this.#decoratingReads = new ExaminationReads({ keeps, declared, wanted, touched: note });
    const [deleted, finished] = (['being-deleted', 'finished'] as const).map(state => check.ignores?.includes(state));
    const states = [finished && 'finished', deleted && 'being deleted'].filter(Boolean).join(' or ');
    // The reason names all states that the check ignores, so that reports count these objects together.
    this.#ignored = { deleted: deleted === true, finished: finished === true, reason: `is ${states}` };
  }

  get reported(): readonly ObjectFinding[] {
    return inOrder(this.#reported);
  }

  get skipped(): ReadonlyMap<string, number> {
    return new Map([...this.#skipped].toSorted(([a], [b]) => (a < b ? -1 : 1)));
  }

  get undecided(): ReadonlyMap<string, readonly Ref[]> {
    const byReason = groupBy(inOrder(this.#undecided), ({ reason }) => reason);
    return new Map([...byReason].map(([reason, subjects]) => [reason, subjects.map(({ ref }) => ref)]));
  }

  get canDecideLater(): boolean {
    return this.#undecided.length > 0;
  }

  get gaps(): readonly Gap[] {
    return inOrder([...this.#gaps.values()]);
  }

  get wants(): readonly DocumentRequest[] {
    return this.#wants;
  }

  /** The current subject. Throws if a check says something while it examines nothing. */
  get #subject(): Subject {
    if (!this.#current) throw new Misuse('the check used a subject while no subject was being examined');
    return this.#current;
  }

  /** Notes an error of the check. A check can throw anything, even `undefined`, which means that there is no error. */
  fail(error: unknown): void {
    this.error = error ?? new Error(`the check threw ${String(error)}`);
  }

  /** Adds a gap for the objects that were not examined before Ctrl-C. The findings so far stay. */
  noteInterruption(): void {
    const of = readsOf(this.#check)[0]?.id ?? '';
    const gap = { of, reason: 'interrupted', detail: 'the run was interrupted during this check' } as const;
    this.#addGap(gap, Number.POSITIVE_INFINITY);
  }

  /** Examines all subjects, and then the expected objects that do not exist. */
  run(): void {
    for (const [i, table] of this.subjectTables.entries()) this.examineObjects(table, i);
    this.examineAbsent();
  }

  /** The lists of the objects to examine. */
  get subjectTables(): readonly Table[] {
    return subjectsOf(this.#check).flatMap(resource => this.#evidence.tablesOf(resource));
  }

  /** Examines objects of a list of subjects. `list` is the position of the list among all lists of subjects. */
  examineObjects(table: Table, list: number, from = 0, to = table.objects.length): void {
    const firstPosition = list * positionsPerList;
    if (from === 0) this.#addGapsOf(table, firstPosition);
    const { objects } = table;
    const examineRange = (start: number, end: number): void =>
      this.#whileNotingReads(() => {
        for (let i = start; i < end; i++) {
          const object = objects[i] as AnyObject;
          if (this.#isSelected(object)) this.#examine(table, object, undefined, firstPosition + i);
        }
      });
    if (!this.#options.quietParts) examineRange(from, Math.min(to, objects.length));
    else
      for (const section of table.sectionsFrom(from, to))
        this.#examineUnlessQuiet(table, section, () => examineRange(section.start, section.end));
  }

  /** Examines the objects of a section, unless the check had nothing to say about the same evidence. */
  #examineUnlessQuiet(table: Table, { key, namespaces }: Section, examine: () => void): void {
    const { id, quietParts } = this.#options;
    const known = quietParts?.of(`${id} ${table.resource.id}`);
    let part = known?.get(key);
    if (!part || !isValid(part, this.#evidence.newest)) {
      const outer = { examined: this.examined, skipped: this.#skipped, remarks: this.#remarks + this.shown.length };
      const dependencies = new Set(namespaces.map(namespace => table.dependencyOn(namespace)));
      [this.examined, this.#skipped, this.#reads.expires] = [0, new Map(), Number.POSITIVE_INFINITY];
      this.#evidence.dependencies = dependencies;
      examine();
      this.#evidence.dependencies = undefined;
      const { expires } = this.#reads;
      part = { examined: this.examined, skipped: [...this.#skipped], dependencies: [...dependencies], expires };
      if (this.#remarks + this.shown.length === outer.remarks) known?.set(key, part);
      else known?.delete(key);
      [this.examined, this.#skipped] = [outer.examined, outer.skipped];
    }
    this.examined += part.examined;
    for (const [reason, count] of part.skipped) this.#skipped.set(reason, count + (this.#skipped.get(reason) ?? 0));
  }

  /** Calls the check for each expected object that surely does not exist. */
  examineAbsent(): void {
    const tables = this.subjectTables;
    let position = tables.length * positionsPerList;
    for (const expected of (this.#check.expects ?? []) as readonly Ref[]) {
      const table = tables.find(({ resource }) => kindOf(resource) === expected.kind);
      if (!table) throw new Misuse(`the check expects ${formatRef(expected)} and ${expected.kind} is not its subject`);
      const isAbsent = !table.peek(expected) && !table.gapIn(expected.namespace);
      // An object that does not exist has no labels.
      const isSelected = this.#isSelected({ kind: expected.kind, metadata: expected });
      if (isAbsent && isSelected) this.#whileNotingReads(() => this.#examine(table, undefined, expected, position++));
    }
  }

  /** Examines the subjects again that needed documents. */
  runAgain(): void {
    const subjects = this.#suspended;
    this.#suspended = [];
    this.#wants = [];
    this.#whileNotingReads(() => {
      for (const { table, object, absent, position } of subjects) this.#examine(table, object, absent, position);
    });
  }

  /** Calls `work`, and notes what the check reads in this time. */
  #whileNotingReads(work: () => void): void {
    this.#evidence.begin(this.#reads);
    try {
      work();
    } finally {
      this.#evidence.end(this.#reads);
    }
  }

  /** A gap in the list of subjects can hide a subject with a problem. `position` is that of the first subject. */
  #addGapsOf(table: Table, position: number): void {
    const { namespaces } = this.#options;
    const gaps = namespaces ? namespaces.map(namespace => table.gapIn(namespace)) : [table.gapIn()];
    for (const gap of gaps) if (gap) this.#addGap(gap, position);
  }

  /** Do `-n`, the scope and `only` select the object? With `-n`, objects without a namespace are out. */
  #isSelected(object: Parameters<typeof toRef>[0]): boolean {
    const { namespaces, scope, only } = this.#options;
    const { namespace } = object.metadata;
    const isInNamespace = !namespaces || (namespace !== undefined && namespaces.includes(namespace));
    return isInNamespace && (!scope || scope.includes(object.metadata)) && (!only || only(toRef(object)));
  }

  #isIgnored(object: AnyObject): boolean {
    const { deleted, finished } = this.#ignored;
    return (deleted && isBeingDeleted(object)) || (finished && object.kind === 'Pod' && isFinished(object as Pod));
  }

  #addGap(gap: Gap, position: number): void {
    const text = JSON.stringify(gap);
    this.#gaps.set(text, { position: Math.min(position, this.#gaps.get(text)?.position ?? position), value: gap });
  }

  /** Examines one subject. If the check needs further documents, nothing that it says of the subject counts yet. */
  #examine(table: Table, object: AnyObject | undefined, absent: Ref | undefined, position: number): void {
    const subject = this.#beginSubject(table, object, absent, position);
    try {
      if (object && this.#isIgnored(object)) subject.skipped = this.#ignored.reason;
      else this.#callCheck(object);
      if (subject.reports) this.#remarks++;
      if (subject.reports) this.#dropMeantReports(subject);
    } catch (error) {
      // These errors end the examination of one object. Any other error is an error of the check.
      if (!(error instanceof GapError || error instanceof Undecided || error instanceof DocumentNeeded)) {
        if (!subject.isSuspended) this.#keep(subject, this.#findingsOf(subject));
        throw error;
      }
    }
    if (subject.isWithoutRemarks) {
      this.#count(subject);
      return;
    }
    this.#remarks++;
    // Lines of evidence can need further documents too.
    const findings = subject.reports && !subject.isSuspended ? this.#enriched(subject, this.#findingsOf(subject)) : [];
    if (subject.isSuspended) this.#suspended.push({ table, object, absent, position });
    else {
      this.#keep(subject, findings);
      this.#count(subject);
    }
  }

  /** A large cluster has millions of examinations. So the last `Subject` is used again if the check said nothing. */
  #beginSubject(table: Table, object: AnyObject | undefined, absent: Ref | undefined, position: number): Subject {
    const subject = this.#current?.isWithoutRemarks ? this.#current : new Subject();
    subject.table = table;
    subject.object = object;
    subject.absent = absent;
    subject.position = position;
    subject.skipped = undefined;
    this.#current = subject;
    this.#reads.now = table.at;
    return subject;
  }

  /** The findings of a subject. Whether they are settled depends on the time of all evidence that was read. */
  #findingsOf({ reports = [] }: Subject): readonly ObjectFinding[] {
    return reports.map(({ finding }) => ({ ...finding, ...this.#findings.stateOf(finding, this.#reads.now) }));
  }

  /** Adds what was said of a subject to the result. */
  #keep(subject: Subject, findings: readonly ObjectFinding[]): void {
    const { position, gaps, reasons, decisionTimes } = subject;
    for (const value of findings) this.#reported.push({ position, value });
    if (gaps) for (const gap of gaps) this.#addGap(gap, position);
    if (reasons) for (const reason of reasons) this.#undecided.push({ position, value: { reason, ref: subject.ref } });
    if (decisionTimes) this.decisionTimes.push(...decisionTimes);
  }

  /** Calls the function of the check. Throws if the function is asynchronous. */
  #callCheck(object: AnyObject | undefined): void {
    const returned = this.#check.examine(object, this.#context as never) as unknown as { then?: unknown } | undefined;
    const isPromise = typeof returned?.then === 'function';
    if (isPromise) throw new Misuse('examine returned a promise; a check is synchronous and pure');
  }

  /** Drops the reports whose `unless` proves that the state is meant. */
  #dropMeantReports(subject: Subject): void {
    const kept = (subject.reports ?? []).filter(({ unless }) => {
      let reason: string | undefined;
      if (unless)
        this.#linesOf(subject.table, () => {
          reason = unless(this.#evidence.reader);
        });
      subject.skipped = reason ?? subject.skipped;
      return reason === undefined;
    });
    subject.reports = kept.length > 0 ? kept : undefined;
  }

  /** Counts a subject as examined or skipped. An undecided subject counts only if the check reported a problem. */
  #count({ isUndecided, reports, skipped }: Subject): void {
    if (isUndecided && !reports) return;
    if (reports || skipped === undefined) {
      this.examined++;
      return;
    }
    this.#skipped.set(skipped, (this.#skipped.get(skipped) ?? 0) + 1);
  }

  /** Adds related objects, lines of evidence and commands to the findings of one subject. */
  #enriched({ object, table, reports = [] }: Subject, findings: readonly ObjectFinding[]): readonly ObjectFinding[] {
    const { reader } = this.#evidence;
    // Lines and related objects are added one by one. So those before a gap are kept.
    const linesOfCheck = this.#linesOf(table, lines => {
      if (object)
        for (const line of this.#check.evidence?.(object, reader as never, this.#options.options) ?? [])
          lines.push(line);
    });
    return findings.map((finding, i) => {
      const related = [...finding.related];
      const gapLines = this.#linesOf(table, () => {
        for (const ref of reports[i]?.findRelated?.(reader) ?? []) related.push(ref);
      });
      const supplies: Ref[] = [];
      this.#linesOf(table, () => {
        for (const ref of reports[i]?.findSupplied?.(reader) ?? []) supplies.push(ref);
      });
      const uniqueLines = [...new Set([...gapLines, ...linesOfCheck])];
      const evidence = uniqueLines.slice(0, maxLines).map(line => String(line).slice(0, longestLine));
      let commands: ObjectFinding['commands'];
      this.#linesOf(table, () => {
        commands = finding.buildCommands?.(reader);
      });
      return { ...finding, related, supplies, evidence, commands, buildCommands: undefined };
    });
  }

  /** Calls `work`, which adds lines and may read evidence that only decorates findings. Returns the lines. */
  #linesOf(table: Table, work: (lines: string[]) => void): readonly string[] {
    const lines: string[] = [];
    this.#lines = lines;
    this.#decoratingReads.now = table.at;
    this.#evidence.begin(this.#decoratingReads);
    try {
      work(lines);
    } catch (error) {
      // The gap or the document is noted already.
      if (!(error instanceof GapError || error instanceof DocumentNeeded)) throw error;
    } finally {
      this.#evidence.end(this.#decoratingReads);
    }
    return lines;
  }
}
