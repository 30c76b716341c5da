import type { FindingTime } from '../evidence/finding-time.ts';
import { type Interval, isOlder } from '../evidence/interval.ts';
import type { AnyObject } from '../evidence/table.ts';
import { placeholder } from '../repairs/template.ts';
import type { Ref } from '../resources/resource.ts';
import type { AnyCheck, Circumstances, Message } from '../sdk/check.ts';
import { ifSeen } from '../sdk/define-check.ts';
import { condition } from '../sdk/pods.ts';
import { lastWritten } from '../sdk/time.ts';
import { parseDuration } from '../text/duration.ts';
import type { ObjectFinding } from './examination.ts';
import type { ExamineOptions } from './examine-options.ts';
import { configuredGrace } from './parse-options.ts';
import { Misuse, type Subject } from './subject.ts';

/** The third argument of `report`. */
export type AnyCircumstances = Circumstances<any, any>;
type ObjectWithConditions = Parameters<
  typeof condition<{ readonly type?: string; readonly lastTransitionTime?: string }>
>[0];

/** Turns the reports of one check into findings. Throws `Misuse` if a report is invalid. */
export class FindingBuilder {
  readonly #check: AnyCheck;
  readonly #options: ExamineOptions;
  readonly #findObject: (ref: Ref) => AnyObject | undefined;

  constructor(check: AnyCheck, options: ExamineOptions, findObject: (ref: Ref) => AnyObject | undefined) {
    this.#check = check;
    this.#options = options;
    this.#findObject = findObject;
  }

  /** Creates the finding of a report. `instead` and `hasHealthyPeer` of the report can replace the message. */
  ofReport(subject: Subject, message: string, data: ObjectFinding['data'], at: AnyCircumstances): ObjectFinding {
    // This call throws if the report is invalid, even if `instead` then replaces the finding.
    const finding = this.#create(subject, message, data, at);
    const replacement = at.instead && ifSeen(at.instead);
    if (!replacement) return this.#escalated(subject, finding, at);
    const [otherMessage, otherData, changes] = replacement;
    const circumstances = { ...at, ...changes };
    return this.#escalated(subject, this.#create(subject, otherMessage, otherData, circumstances), circumstances);
  }

  /**
   * If no healthy object does the work of the subject, replaces the finding by a more severe finding. The message of
   * that finding names this message under `escalates`.
   */
  #escalated(subject: Subject, finding: ObjectFinding, at: AnyCircumstances): ObjectFinding {
    // Undefined if the report does not ask for a peer, or if a gap hides the answer. The milder finding then stands.
    const hasPeer = at.hasHealthyPeer && ifSeen(at.hasHealthyPeer);
    if (hasPeer !== false) return finding;
    const messages = Object.entries(this.#check.messages as Readonly<Record<string, string | Message>>);
    const [severeId] =
      messages.find(([, other]) => typeof other !== 'string' && other.escalates === finding.message) ?? [];
    return severeId === undefined ? finding : this.#create(subject, severeId, finding.data, at);
  }

  /** Creates a finding with this message. After the examination, `stateOf` replaces `state` and `settles`. */
  #create(subject: Subject, id: string, data: ObjectFinding['data'], at: AnyCircumstances): ObjectFinding {
    const message = this.#messageOf(id);
    return {
      message: id,
      text: fillIn(message.text, data, id),
      data,
      severity: message.severity ?? this.#check.severity,
      confidence: message.confidence ?? 'confirmed',
      repair: this.#repairOf(typeof at.repair === 'string' ? { ...message, repair: at.repair } : message, data, id),
      buildCommands: typeof at.repair === 'function' ? at.repair : undefined,
      fields: at.fields ?? this.#check.fields ?? [],
      on: at.on ?? subject.ref,
      object: at.on ? this.#findObject(at.on) : subject.object,
      key: at.key,
      since: Object.hasOwn(at, 'since') ? at.since : this.#sinceOf(subject),
      recurs: at.recurs === true,
      grace: this.effectiveGrace(at.grace),
      state: 'unsettled',
      settles: undefined,
      related: typeof at.related === 'function' ? [] : (at.related ?? []),
      supplies: [],
      standsAlone: at.standsAlone === true,
      addedIn: at.addedIn,
      notCausedBy: this.#validCauses(at.notCausedBy),
      path: at.path,
      evidence: [],
    };
  }

  /** The template of the repair. Throws if the report lacks a value for the template. */
  #repairOf({ repair = this.#check.repair }: Message, data: ObjectFinding['data'], id: string): string | undefined {
    for (const [, name = ''] of repair?.matchAll(placeholder) ?? [])
      if (!/^object\b/.test(name)) valueFor(name, data, id);
    return repair;
  }

  #messageOf(id: string): Message {
    const message: string | Message | undefined = Object.hasOwn(this.#check.messages, id)
      ? this.#check.messages[id]
      : undefined;
    if (message === undefined) throw new Misuse(`the check reported "${id}", which is not one of its messages`);
    return typeof message === 'string' ? { text: message } : message;
  }

  /** When the problem of the subject began, as `since` of the check declares. Undefined if the API does not say. */
  #sinceOf({ object }: Subject): string | undefined {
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

  /** Like `graceOf`, but the option `grace` of the check replaces the grace of the report. */
  effectiveGrace(ofReport: AnyCircumstances['grace']): number {
    return this.graceOf(configuredGrace(this.#check, this.#options.options) ?? ofReport);
  }

  /** The grace of a report in milliseconds. If the report has none, the grace of the check counts. */
  graceOf(ofReport: AnyCircumstances['grace'] = this.#check.grace ?? '0s'): number {
    const grace = typeof ofReport === 'number' ? ofReport : parseDuration(ofReport);
    if (grace === undefined || !(grace >= 0))
      throw new Misuse(`a grace is a duration such as "90s", found ${ofReport}`);
    return Math.min(grace, this.#options.grace ?? Number.POSITIVE_INFINITY);
  }

  /**
   * Says whether a finding is settled. If not, says when the finding settles. A finding is unsettled until its grace is
   * surely over.
   *
   * If the run can look again, a second look must confirm some findings. These are findings without `since`, and
   * findings that began while the run was reading.
   */
  stateOf(finding: ObjectFinding, now: Interval): Pick<ObjectFinding, 'state' | 'settles'> {
    const { findingTimes, id } = this.#options;
    const seen = findingTimes?.note(id, finding, now);
    const began = Date.parse(finding.since ?? '');
    const isDated = !Number.isNaN(began);
    const beganBeforeRun = isDated && began < (findingTimes?.began ?? Number.POSITIVE_INFINITY);
    // Two looks can follow each other at once, and controllers need a moment to agree.
    const isConfirmed = !seen || beganBeforeRun || (seen.looks > 1 && !(now.to - seen.first.to < 2_000));
    if (isConfirmed && isGraceOver(finding, isDated, seen, now)) return { state: 'settled', settles: undefined };

    // The second look comes after `now`, so an unconfirmed finding cannot settle earlier.
    const earliest = isConfirmed ? 0 : now.to;
    const graceBegins = isDated ? began : (seen?.first.to ?? now.to);
    return { state: 'unsettled', settles: Math.max(graceBegins + finding.grace, earliest) };
  }
}

/**
 * Is the grace of a finding surely over? The grace begins at `since`. If `since` is missing or invalid, `isDated` is false,
 * and the grace begins when the run first saw the finding.
 */
function isGraceOver(
  { since = '', grace, recurs }: ObjectFinding,
  isDated: boolean,
  seen: FindingTime | undefined,
  now: Interval,
): boolean {
  const isSeenLongEnough = seen ? now.from - seen.first.to >= grace : grace === 0;
  // The `since` of a problem that recurs can move with each look.
  return isDated
    ? grace === 0 || isOlder(since, grace, now) === true || (recurs && isSeenLongEnough)
    : isSeenLongEnough;
}

/** Replaces each `{name}` in the text of a message by the data of the report. */
const fillIn = (text: string, data: ObjectFinding['data'], message: string): string =>
  text.replace(/\{(\w+)\}/g, (_, name: string) => valueFor(name, data, message));

/** The value of a placeholder. Throws if the report has none. */
function valueFor(name: string, data: ObjectFinding['data'], message: string): string {
  const value = Object.hasOwn(data, name) ? data[name] : undefined;
  if (typeof value !== 'string' && !(typeof value === 'number' && Number.isFinite(value)))
    throw new Misuse(`message "${message}" needs {${name}}, found ${String(value)}`);
  return String(value);
}
