import type { DocumentRequest } from '../evidence/document-table.ts';
import { DocumentNeeded, type EvidenceReader, ExaminationReads } from '../evidence/evidence-reader.ts';
import type { FindingTime } from '../evidence/finding-time.ts';
import { GapError } from '../evidence/gap-error.ts';
import { type Interval, isOlder } from '../evidence/interval.ts';
import type { AnyObject, Table } from '../evidence/table.ts';
import { groupBy } from '../group-by.ts';
import type { Pod } from '../resources/pod.ts';
import { kindOf, type Ref } from '../resources/resource.ts';
import { formatRef, toRef } from '../resources/to-ref.ts';
import type { Gap } from '../results/gap.ts';
import type { AnyCheck, Circumstances, Message } from '../sdk/check.ts';
import { condition, isBeingDeleted, isFinished } from '../sdk/pods.ts';
import type { Settings } from '../sdk/settings.ts';
import { lastWritten } from '../sdk/time.ts';
import { parseDuration } from '../text/duration.ts';
import type { Examination, ObjectFinding } from './examination.ts';
import { configuredGrace } from './parse-options.ts';
import { documentsOf, enrichesOf, readsOf, subjectsOf } from './plan.ts';
import { inShell } from './repair.ts';
import { Interrupted, runInSandbox } from './sandbox.ts';
import type { Scope } from './scope.ts';
import type { FindingTimes } from './settle.ts';

/** The settings and limits of one examination. */
export interface Terms {
  readonly settings: Settings;
  /** Parsed, with defaults filled in. */
  readonly options: Readonly<Record<string, unknown>>;
  /** The longest grace that any check may have, in milliseconds. */
  readonly grace?: number | undefined;
  readonly namespaces?: readonly string[] | undefined;
  readonly scope?: Scope | undefined;
  /** The time limit of the check, in milliseconds. */
  readonly timeout: number;
  /** If true, Ctrl-C ends the check at once: see `runInSandbox`. */
  readonly breakOnSigint?: boolean;
  /** Absent if the run looks only once. */
  readonly findingTimes?: FindingTimes | undefined;
  /** Selects the subjects to examine. Undefined: all subjects. */
  readonly only?: ((subject: Ref) => boolean) | undefined;
  /** The id of the check: `service/no-ready-endpoints`. */
  readonly id: string;
}

/** Thrown if a check does something that its interface does not allow. */
class Misuse extends Error {
  override readonly name = 'Misuse';
}

/** Thrown to end the examination of an object that is undecided. */
class Undecided extends Error {
  override readonly name = 'Undecided';
}

/** What a report says beside its message. */
type AnyCircumstances = Circumstances<any, any>;
type ObjectWithConditions = Parameters<
  typeof condition<{ readonly type?: string; readonly lastTransitionTime?: string }>
>[0];
type RelatedFinder = (reader: unknown) => Iterable<Ref>;

/** A report of a check, before the time of all evidence is known. */
interface PendingReport {
  readonly finding: ObjectFinding;
  readonly findRelated: RelatedFinder | undefined;
}

/** An object to examine, or the name of an object that the check expects and the cluster lacks. */
interface SubjectKey {
  readonly table: Table;
  readonly object: AnyObject | undefined;
  readonly absent: Ref | undefined;
  /** The place among all subjects. Findings have the order of their subjects. */
  readonly place: number;
}

/** The subject of the current examination, with what the check has said about it so far. */
class Subject implements SubjectKey {
  table!: Table;
  object: AnyObject | undefined;
  absent: Ref | undefined;
  place = 0;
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
}

/** More than the number of objects in a list. The places of the next list of subjects begin there. */
const placesOfList = 2 ** 32;

/** Something that the examination of a subject gave. */
interface Given<T> {
  readonly place: number;
  readonly value: T;
}

/** The values in the order of their subjects. */
const inOrder = <T>(given: readonly Given<T>[]): readonly T[] =>
  given.toSorted((a, b) => a.place - b.place).map(({ value }) => value);

/** The most lines of evidence below one finding, and the most characters of a line. */
const mostLines = 20;
const longestLine = 500;

/**
 * Examines every subject of one check. Never throws, because an error of the check is part of the result. `earlier` is
 * an examination that asked for documents. Then only the subjects that need them are examined again.
 */
export function examineCheck(
  check: AnyCheck,
  evidence: EvidenceReader,
  terms: Terms,
  earlier?: Examination,
): Examination {
  const canContinue = earlier instanceof Examiner && earlier.error === undefined;
  const examiner = canContinue ? earlier : new Examiner(check, evidence, terms);
  try {
    runInSandbox(terms.timeout, () => (canContinue ? examiner.runAgain() : examiner.run()), terms.breakOnSigint);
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
  readonly #reported: Given<ObjectFinding>[] = [];
  readonly #skipped = new Map<string, { place: number; count: number }>();
  readonly #undecided: Given<{ readonly reason: string; readonly ref: Ref }>[] = [];
  /** Each gap by its JSON text. Many subjects read the same gap, and it is kept once. */
  readonly #gaps = new Map<string, Given<Gap>>();
  /** Subjects that need documents, and the documents. */
  #suspended: SubjectKey[] = [];
  #wants: DocumentRequest[] = [];
  readonly #check: AnyCheck;
  readonly #evidence: EvidenceReader;
  readonly #terms: Terms;
  /** Ids of the evidence that decides the verdict. */
  readonly #deciding: ReadonlySet<string>;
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

  constructor(check: AnyCheck, evidence: EvidenceReader, terms: Terms) {
    this.#check = check;
    this.#evidence = evidence;
    this.#terms = terms;
    this.#deciding = new Set([...readsOf(check), ...documentsOf(check)].map(({ id }) => id));
    const declared = new Set([...this.#deciding, ...enrichesOf(check).map(({ id }) => id)]);
    this.#context = this.#contextOf(terms);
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
    this.#reads = new ExaminationReads({ keeps, declared: this.#deciding, wanted, touched });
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
    const sorted = [...this.#skipped].toSorted(([, a], [, b]) => a.place - b.place);
    return new Map(sorted.map(([reason, { count }]) => [reason, count]));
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
    if (!this.#current) throw new Misuse('it spoke of a subject while none was examined');
    return this.#current;
  }

  /** Notes an error of the check. A check can throw anything, even `undefined`, which means that there is no error. */
  fail(error: unknown): void {
    this.error = error ?? new Error(`it threw ${String(error)}`);
  }

  /** Adds a gap for the objects that were not examined before Ctrl-C. The findings so far stay. */
  noteInterruption(): void {
    const of = readsOf(this.#check)[0]?.id ?? '';
    const gap = { of, reason: 'interrupted', detail: 'the run was interrupted while this check examined' } as const;
    this.#addGap(gap, Number.POSITIVE_INFINITY);
  }

  /** Examines all subjects, and then the expected objects that do not exist. */
  run(): void {
    for (const [i, resource] of subjectsOf(this.#check).entries())
      this.examineObjects(this.#evidence.table(resource), i);
    this.examineAbsent();
  }

  /** Examines objects of a list of subjects. `list` is the position of the list among all lists of subjects. */
  examineObjects(table: Table, list: number, from = 0, to = table.objects.length): void {
    const firstPlace = list * placesOfList;
    if (from === 0) this.#addGapsOf(table, firstPlace);
    const { objects } = table;
    const end = Math.min(to, objects.length);
    this.#whileNotingReads(() => {
      for (let i = from; i < end; i++) {
        const object = objects[i] as AnyObject;
        if (this.#isSelected(object)) this.#examine(table, object, undefined, firstPlace + i);
      }
    });
  }

  /** Calls the check for each expected object that surely does not exist. */
  examineAbsent(): void {
    const tables = subjectsOf(this.#check).map(resource => this.#evidence.table(resource));
    let place = tables.length * placesOfList;
    for (const expected of (this.#check.expects ?? []) as readonly Ref[]) {
      const table = tables.find(({ resource }) => kindOf(resource) === expected.kind);
      if (!table) throw new Misuse(`it expects ${formatRef(expected)} and ${expected.kind} is not its subject`);
      const isAbsent = !table.peek(expected) && !table.gapIn(expected.namespace);
      // An object that does not exist has no labels.
      const isSelected = this.#isSelected({ kind: expected.kind, metadata: expected });
      if (isAbsent && isSelected) this.#whileNotingReads(() => this.#examine(table, undefined, expected, place++));
    }
  }

  /** Examines the subjects again that needed documents. */
  runAgain(): void {
    const subjects = this.#suspended;
    this.#suspended = [];
    this.#wants = [];
    this.#whileNotingReads(() => {
      for (const { table, object, absent, place } of subjects) this.#examine(table, object, absent, place);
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

  /** A gap in the list of subjects can hide a subject with a problem. `place` is that of the first subject. */
  #addGapsOf(table: Table, place: number): void {
    const { namespaces } = this.#terms;
    const gaps = namespaces ? namespaces.map(namespace => table.gapIn(namespace)) : [table.gapIn()];
    for (const gap of gaps) if (gap) this.#addGap(gap, place);
  }

  /** Do `-n`, the scope and `only` select the object? With `-n`, objects without a namespace are out. */
  #isSelected(object: Parameters<typeof toRef>[0]): boolean {
    const { namespaces, scope, only } = this.#terms;
    const { namespace } = object.metadata;
    const isInNamespace = !namespaces || (namespace !== undefined && namespaces.includes(namespace));
    return isInNamespace && (!scope || scope.includes(object.metadata)) && (!only || only(toRef(object)));
  }

  #isIgnored(object: AnyObject): boolean {
    const { deleted, finished } = this.#ignored;
    return (deleted && isBeingDeleted(object)) || (finished && object.kind === 'Pod' && isFinished(object as Pod));
  }

  #addGap(gap: Gap, place: number): void {
    const text = JSON.stringify(gap);
    this.#gaps.set(text, { place: Math.min(place, this.#gaps.get(text)?.place ?? place), value: gap });
  }

  /** Examines one subject. If the check needs further documents, nothing that it says of the subject counts yet. */
  #examine(table: Table, object: AnyObject | undefined, absent: Ref | undefined, place: number): void {
    const subject = this.#beginSubject(table, object, absent, place);
    try {
      if (object && this.#isIgnored(object)) subject.skipped = this.#ignored.reason;
      else this.#callCheck(object);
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
    // Lines of evidence can need further documents too.
    const findings = subject.reports && !subject.isSuspended ? this.#enriched(subject, this.#findingsOf(subject)) : [];
    if (subject.isSuspended) this.#suspended.push({ table, object, absent, place });
    else {
      this.#keep(subject, findings);
      this.#count(subject);
    }
  }

  /** A large cluster has millions of examinations. So the last `Subject` is used again if the check said nothing. */
  #beginSubject(table: Table, object: AnyObject | undefined, absent: Ref | undefined, place: number): Subject {
    const subject = this.#current?.isWithoutRemarks ? this.#current : new Subject();
    subject.table = table;
    subject.object = object;
    subject.absent = absent;
    subject.place = place;
    subject.skipped = undefined;
    this.#current = subject;
    this.#reads.now = table.at;
    return subject;
  }

  /** The findings of a subject. Whether they are settled depends on the time of all evidence that was read. */
  #findingsOf({ reports = [] }: Subject): readonly ObjectFinding[] {
    return reports.map(({ finding }) => ({ ...finding, ...this.#state(finding, this.#reads.now) }));
  }

  /** Adds what was said of a subject to the result. */
  #keep(subject: Subject, findings: readonly ObjectFinding[]): void {
    const { place, gaps, reasons, decisionTimes } = subject;
    for (const value of findings) this.#reported.push({ place, value });
    if (gaps) for (const gap of gaps) this.#addGap(gap, place);
    if (reasons) for (const reason of reasons) this.#undecided.push({ place, value: { reason, ref: subject.ref } });
    if (decisionTimes) this.decisionTimes.push(...decisionTimes);
  }

  /** Calls the function of the check. Throws if the function is asynchronous. */
  #callCheck(object: AnyObject | undefined): void {
    const returned = this.#check.examine(object, this.#context as never) as unknown as { then?: unknown } | undefined;
    const isPromise = typeof returned?.then === 'function';
    if (isPromise) throw new Misuse('examine returned a promise; a check is synchronous and pure');
  }

  /** Counts a subject as examined or skipped. An undecided subject counts only if the check reported a problem. */
  #count({ isUndecided, reports, skipped, place }: Subject): void {
    if (isUndecided && !reports) return;
    if (reports || skipped === undefined) {
      this.examined++;
      return;
    }
    const known = this.#skipped.get(skipped) ?? { place, count: 0 };
    known.place = Math.min(place, known.place);
    if (known.count++ === 0) this.#skipped.set(skipped, known);
  }

  /**
   * Creates the second argument of `examine`: see `Context` of the SDK. One context serves all subjects, because a
   * large cluster has millions of examinations.
   */
  #contextOf({ options, settings }: Terms): object {
    const current = (): Subject => this.#subject;
    return Object.freeze({
      ...this.#evidence.reader,
      options,
      settings,
      get absent() {
        return current().absent;
      },
      report: this.#report,
      skip: (reason: string) => {
        this.#subject.skipped = reason;
      },
      cannotTell: this.#cannotTell,
      older: this.#older,
    });
  }

  /** The function `report` of the context: notes a problem of the current subject. */
  #report = (message: string, data: ObjectFinding['data'], at: AnyCircumstances = {}): void => {
    const findRelated = typeof at.related === 'function' ? at.related : undefined;
    const finding = this.#findingOfReport(message, data, at);
    const subject = this.#subject;
    subject.reports ??= [];
    subject.reports.push({ finding, findRelated });
  };

  /**
   * The function `cannotTell` of the context: notes the current subject as undecided. `when` says at which time another
   * look can decide.
   */
  #cannotTell = (
    reason: string,
    when?: { readonly since: string; readonly grace: AnyCircumstances['grace'] },
  ): void => {
    const subject = this.#subject;
    subject.isUndecided = true;
    subject.reasons ??= [];
    subject.reasons.push(reason);
    const began = Date.parse(when?.since ?? '');
    if (when && !Number.isNaN(began)) {
      subject.decisionTimes ??= [];
      subject.decisionTimes.push(began + this.#graceOf(when.grace));
    }
  };

  /** Creates the finding of a report. `instead` and `hasHealthyPeer` of the report can replace the message. */
  #findingOfReport(message: string, data: ObjectFinding['data'], at: AnyCircumstances): ObjectFinding {
    // This call throws if the report is invalid, even if `instead` then replaces the finding.
    const finding = this.#createFinding(message, data, at);
    const replacement = at.instead && ifSeen(at.instead);
    if (!replacement) return this.#escalated(finding, at);
    const [otherMessage, otherData, changes] = replacement;
    const circumstances = { ...at, ...changes };
    return this.#escalated(this.#createFinding(otherMessage, otherData, circumstances), circumstances);
  }

  /**
   * If no healthy object does the work of the subject, replaces the finding by a more severe finding. The message of
   * that finding names this message under `escalates`.
   */
  #escalated(finding: ObjectFinding, at: AnyCircumstances): ObjectFinding {
    // Undefined if the report does not ask for a peer, or if a gap hides the answer. The milder finding then stands.
    const hasPeer = at.hasHealthyPeer && ifSeen(at.hasHealthyPeer);
    if (hasPeer !== false) return finding;
    const messages = Object.entries(this.#check.messages as Readonly<Record<string, string | Message>>);
    const [severeId] =
      messages.find(([, other]) => typeof other !== 'string' && other.escalates === finding.message) ?? [];
    return severeId === undefined ? finding : this.#createFinding(severeId, finding.data, at);
  }

  /** Creates a finding with this message. After the examination, `#state` replaces `state` and `settles`. */
  #createFinding(id: string, data: ObjectFinding['data'], at: AnyCircumstances): ObjectFinding {
    const subject = this.#subject;
    const message = this.#messageOf(id);
    return {
      message: id,
      text: fillIn(message.text, data, id),
      data,
      severity: message.severity ?? this.#check.severity,
      confidence: message.confidence ?? 'confirmed',
      repair: this.#repairOf(message, data, id),
      on: at.on ?? subject.ref,
      object: at.on ? this.#evidence.find(at.on, this.#deciding) : subject.object,
      key: at.key,
      since: Object.hasOwn(at, 'since') ? at.since : this.#sinceOfSubject(),
      recurs: at.recurs === true,
      grace: this.#graceOf(configuredGrace(this.#check, this.#terms.options) ?? at.grace),
      state: 'unsettled',
      settles: undefined,
      related: typeof at.related === 'function' ? [] : (at.related ?? []),
      notCausedBy: this.#validCauses(at.notCausedBy),
      path: at.path,
      evidence: [],
    };
  }

  /** The repair of a message or of the check, with the data of the report. */
  #repairOf({ repair = this.#check.repair }: Message, data: ObjectFinding['data'], id: string): string | undefined {
    return repair && fillIn(repair, { ...inShell(data), object: '{object}' }, id);
  }

  /** The declared message with this id. */
  #messageOf(id: string): Message {
    const message: string | Message | undefined = Object.hasOwn(this.#check.messages, id)
      ? this.#check.messages[id]
      : undefined;
    if (message === undefined) throw new Misuse(`it reported "${id}", which is none of its messages`);
    return typeof message === 'string' ? { text: message } : message;
  }

  /** When the problem of the subject began, as `since` of the check declares. Undefined if the API does not say. */
  #sinceOfSubject(): string | undefined {
    const { object } = this.#subject;
    const { since } = this.#check;
    if (!object || !since) return undefined;
    return 'condition' in since
      ? condition(object as ObjectWithConditions, since.condition)?.lastTransitionTime
      : lastWritten(object.metadata, since.written);
  }

  /** Returns `notCausedBy` of a report. Throws if the check does not list one of these checks under `causedBy`. */
  #validCauses(notCausedBy: readonly string[] = []): readonly string[] {
    const unknown = notCausedBy.find(id => !Object.hasOwn(this.#check.causedBy ?? {}, id));
    if (unknown !== undefined) throw new Misuse(`notCausedBy names checks of causedBy, found "${unknown}"`);
    return notCausedBy;
  }

  /** The grace of a report in milliseconds. If the report has none, the grace of the check counts. */
  #graceOf(ofReport: AnyCircumstances['grace'] = this.#check.grace ?? '0s'): number {
    const grace = typeof ofReport === 'number' ? ofReport : parseDuration(ofReport);
    if (grace === undefined || !(grace >= 0))
      throw new Misuse(`a grace is a duration such as "90s", found ${ofReport}`);
    return Math.min(grace, this.#terms.grace ?? Number.POSITIVE_INFINITY);
  }

  /**
   * Says whether a finding is settled. If not, says when the finding settles. A finding is unsettled until its grace is
   * surely over.
   *
   * If the run can look again, a second look must confirm some findings. These are findings without `since`, and
   * findings that began while the run was reading.
   */
  #state(finding: ObjectFinding, now: Interval): Pick<ObjectFinding, 'state' | 'settles'> {
    const { findingTimes, id } = this.#terms;
    const seen = findingTimes?.note(id, finding, now);
    const began = Date.parse(finding.since ?? '');
    const isDated = !Number.isNaN(began);
    const beganBeforeRun = isDated && began < (findingTimes?.began ?? Number.POSITIVE_INFINITY);
    const isConfirmed = !seen || beganBeforeRun || seen.looks > 1;
    if (isConfirmed && isGraceOver(finding, isDated, seen, now)) return { state: 'settled', settles: undefined };

    // The second look comes after `now`, so an unconfirmed finding cannot settle earlier.
    const earliest = isConfirmed ? 0 : now.to;
    const graceBegins = isDated ? began : (seen?.first.to ?? now.to);
    return { state: 'unsettled', settles: Math.max(graceBegins + finding.grace, earliest) };
  }

  /**
   * The function `older` of the context: is the timestamp older than the duration? If the answer is not certain, ends
   * the examination of the subject as undecided.
   */
  #older = (timestamp: string, than: string | number): boolean => {
    const limit = typeof than === 'number' ? than : parseDuration(than);
    if (limit === undefined || Number.isNaN(limit))
      throw new Misuse(`older() needs a duration such as "90s", found ${than}`);
    const { now } = this.#reads;
    const answer = isOlder(timestamp, limit, now);
    if (answer !== undefined) return answer;
    const reachesLimit = Date.parse(timestamp) + limit;
    const reason = Number.isNaN(reachesLimit)
      ? 'a timestamp is not RFC 3339'
      : 'an age is too near its limit for how closely the time is known at which it was seen (of a recording, --captured-at says it)';
    this.#cannotTell(reason);
    // If the time is known, the age passed its limit while the evidence was read. Another look can decide.
    if (Number.isFinite(now.to - now.from)) {
      this.#subject.decisionTimes ??= [];
      this.#subject.decisionTimes.push(reachesLimit);
    }
    throw new Undecided(reason);
  };

  /** Adds related objects and lines of evidence to the findings of one subject. */
  #enriched({ object, table, reports = [] }: Subject, findings: readonly ObjectFinding[]): readonly ObjectFinding[] {
    const { reader } = this.#evidence;
    // Lines and related objects are added one by one. So those before a gap are kept.
    const linesOfCheck = this.#linesOf(table, lines => {
      if (object) for (const line of this.#check.evidence?.(object, reader as never) ?? []) lines.push(line);
    });
    return findings.map((finding, i) => {
      const related = [...finding.related];
      const gapLines = this.#linesOf(table, () => {
        for (const ref of reports[i]?.findRelated?.(reader) ?? []) related.push(ref);
      });
      const uniqueLines = [...new Set([...gapLines, ...linesOfCheck])];
      const evidence = uniqueLines.slice(0, mostLines).map(line => String(line).slice(0, longestLine));
      return { ...finding, related, evidence };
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

/**
 * Is the grace of a finding surely over? The grace begins at `since`. If `since` is missing or invalid, `isDated` is false,
 * and the grace begins when the run first saw the finding.
 */
function isGraceOver(
  { since = '', grace }: ObjectFinding,
  isDated: boolean,
  seen: FindingTime | undefined,
  now: Interval,
): boolean {
  if (isDated) return grace === 0 || isOlder(since, grace, now) === true;
  return seen ? now.from - seen.first.to >= grace : grace === 0;
}

/** Replaces each `{name}` in the text of a message by the data of the report. */
function fillIn(text: string, data: ObjectFinding['data'], message: string): string {
  return text.replace(/\{(\w+)\}/g, (_, name: string) => {
    const value = Object.hasOwn(data, name) ? data[name] : undefined;
    if (typeof value !== 'string' && !(typeof value === 'number' && Number.isFinite(value)))
      throw new Misuse(`message "${message}" needs {${name}}, found ${String(value)}`);
    return String(value);
  });
}

/**
 * Returns the result of `work`. Undefined if `work` needs evidence that was not seen. That gap counts for the check.
 */
function ifSeen<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof GapError || error instanceof Undecided) return undefined;
    throw error;
  }
}
