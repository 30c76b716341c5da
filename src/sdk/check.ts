import type { AnyDocument } from '../documents/document.ts';
import type { AnyResource, Ref } from '../resources/resource.ts';
import type { Relation } from '../results/cause.ts';
import type { Move } from '../results/rehearsal.ts';
import type { Severity } from '../results/severity.ts';
import type { Duration } from '../text/duration.ts';
import type { Repair } from './commands.ts';
import type { Of, Reader } from './reader.ts';
import type { Settings } from './settings.ts';

/** One sentence that a check can report. The data of the report replaces `{name}`. */
export interface Message {
  readonly text: string;
  /** Undefined: the severity of the check. Set a severity if this case is worse or milder. */
  readonly severity?: Severity;
  /** The evidence makes the problem likely, not certain. Undefined: the problem is confirmed. */
  readonly confidence?: 'suspected';
  /** The id of a milder message. This message replaces it if the subject has no healthy peer: see `hasHealthyPeer`. */
  readonly escalates?: string;
  /** The problem has no effect yet, such as a certificate that expires next month. So the finding explains no other. */
  readonly isWarning?: true;
  /** How to repair this case. Undefined: the repair of the check. See `Check.repair`. */
  readonly repair?: string;
}

/** The messages of a check by their ids. A string is short for a message with only a text. */
export type Messages = Readonly<Record<string, string | Message>>;
type TextOf<M> = M extends string ? M : M extends { readonly text: infer T extends string } ? T : never;
type RepairOf<M> = M extends { readonly repair: infer T extends string } ? T : never;
/** The names in braces in a text: `'node' | 'since'` for `{node} fails since {since}`. */
type Placeholder<T extends string> = T extends `${string}{${infer N}}${infer Rest}` ? N | Placeholder<Rest> : never;
/** The names in braces in a repair, without the names of the object: the runner knows the object. */
type RepairPlaceholder<T extends string> = Exclude<Placeholder<T>, 'object' | `object.${string}`>;
/** The ids of the messages that escalate a message. */
type EscalationOf<M extends Messages, Id> = {
  [Other in keyof M]: M[Other] extends { readonly escalates: Id } ? Other : never;
}[keyof M];
/**
 * A value for each name in braces in a message and in its repair. If another message escalates this message, the data
 * serves both.
 */
type DataOf<M extends Messages, Id extends keyof M> = {
  readonly [N in
    | Placeholder<TextOf<M[Id | EscalationOf<M, Id>]>>
    | RepairPlaceholder<RepairOf<M[Id | EscalationOf<M, Id>]>>]: string | number;
};
/** A report that replaces another report: the id of a message, its data, and optionally more about the finding. */
type Replacement<M extends Messages, Everything> = {
  [Id in keyof M & string]: readonly [
    message: Id,
    data: DataOf<M, Id>,
    at?: Pick<Circumstances<M, Everything>, 'since' | 'notCausedBy' | 'repair' | 'fields'>,
  ];
}[keyof M & string];

/**
 * A state in which a check skips an object. `finished`: a Pod that succeeded or failed. `being-deleted`: any object
 * with a deletion timestamp.
 */
export type IgnoredState = 'finished' | 'being-deleted';

/** An option of a check, as JSON Schema. An option with `format: duration` reaches the check as milliseconds. */
export interface Option<T = unknown> {
  readonly description: string;
  readonly default: T;
  readonly [keyword: string]: unknown;
}
export type Options = Readonly<Record<string, Option>>;
/** The general type of a single value: `string` for the type `'30s'`. */
type Widen<T> = T extends string ? string : T extends number ? number : T extends boolean ? boolean : T;
/** The type in which an option reaches the check. */
type Parsed<O extends Option> = O extends { readonly format: 'duration' } ? number : Widen<O['default']>;

/** What a report can say about its finding, beside the message. */
export interface At {
  /** The object that has the problem. The object may not exist. Undefined: the subject. */
  readonly on?: Ref;
  /** Separates findings that have the same message and the same object: a container, a port, a file. */
  readonly key?: string | undefined;
  /**
   * When the problem began (RFC 3339). The grace counts from this time. Undefined if the API does not say. If a report
   * has no field `since`, the `since` of the check counts.
   */
  readonly since?: string | undefined;
  /**
   * True if `since` is only the latest sign of the problem, such as the last of many crashes. The problem may have
   * begun long before `since`, and may have caused older findings. Such a problem also settles once a run has seen it for its whole grace.
   */
  readonly recurs?: boolean;
  /**
   * Replaces the grace of the check if the object itself says how long the state may last. A number is milliseconds.
   */
  readonly grace?: Duration | number;
  /** Other objects that are involved. A finding on one of these objects may be the cause. */
  readonly related?: readonly Ref[];
  /** Reports the finding on the object itself, even if the object has a controller. */
  readonly standsAlone?: boolean;
  /** The version of kubefault that began to report such objects, if that is later than `addedIn` of the check. */
  readonly addedIn?: string | undefined;
  /** Ids from `causedBy` that cannot explain this finding, because the evidence shows another kind of problem. */
  readonly notCausedBy?: readonly string[];
  /** Replaces the repair of the message, if that repair does not suit this object. Has the same placeholders. */
  readonly repair?: string | undefined;
  /** Replaces the `fields` of the check. */
  readonly fields?: readonly string[] | undefined;
  /** The field path of the problem in the object: `['spec', 'ports', 0, 'targetPort']`. */
  readonly path?: readonly (string | number)[];
}

/**
 * Everything that a report can add to its message. If a function here cannot see its evidence, the finding still
 * stands.
 */
export interface Circumstances<M extends Messages, Everything> extends Omit<At, 'related' | 'repair'> {
  /**
   * Builds the commands that repair this object. The function can also read what the check `enriches`. If it meets a gap
   * or returns undefined, the `repair` of the message counts. A text replaces the `repair` of the message.
   */
  readonly repair?: string | ((reader: Everything) => Repair | undefined) | undefined;
  /**
   * Other objects that are involved. Use a function if these objects have to be read first. The function can also read
   * what the check `enriches`. A gap there changes no verdict. If the function is a generator, the objects that were
   * yielded before the gap are kept.
   */
  readonly related?: readonly Ref[] | ((reader: Everything) => Iterable<Ref>);
  /**
   * Returns the objects that are missing, outdated or waiting because of this problem, such as the Secret of a Certificate.
   * The search for causes treats the finding as if it were on these objects too. The function reads like `related`.
   */
  readonly supplies?: (reader: Everything) => Iterable<Ref>;
  /**
   * Returns another report that replaces this report, if further evidence makes the case milder, worse or clearer.
   * Undefined keeps this report. If the further evidence has a gap, this report stands, and the gap counts for the
   * check.
   */
  readonly instead?: () => Replacement<M, Everything> | undefined;
  /**
   * Does another healthy object do the same work as the subject? If not, the message that `escalates` this message
   * replaces it. If the answer cannot be seen, the milder message stands, and the gap counts for the check.
   */
  readonly hasHealthyPeer?: () => boolean;
  /**
   * Returns why the state is meant, if further evidence proves that. The report is then dropped, and the subject is
   * skipped for this reason. The function can also read what the check `enriches`. If it meets a gap, the report stands.
   */
  readonly unless?: ((reader: Everything) => string | undefined) | undefined;
}

/** What a check adds to the report of a rehearsal, beside its findings. */
export interface Shown {
  readonly moves?: readonly Move[];
  /** What the check assumes or cannot know, one sentence each. */
  readonly notes?: readonly string[];
}

/** What `examine` gets beside the subject: the declared evidence, and the functions that report. */
export interface Context<
  R extends AnyResource,
  D extends AnyDocument,
  M extends Messages,
  O extends Options,
  E extends AnyResource | AnyDocument = never,
> extends Reader<R, D> {
  readonly options: { readonly [N in keyof O]: Parsed<O[N]> };
  readonly settings: Settings;
  /** The namespaces that `-n` selects. The user may have no rights in other namespaces. Undefined: all namespaces. */
  readonly namespaces?: readonly string[] | undefined;
  /** The name of an expected object that does not exist. Set only while `examine` gets no subject. */
  readonly absent: Ref | undefined;
  /** Reports a problem at once, however young. The runner applies the grace and decides the verdict. */
  report: <Id extends keyof M & string>(
    message: Id,
    data: DataOf<M, Id>,
    at?: Circumstances<M, Enriched<R, D, E>>,
  ) => void;
  /**
   * Says that the check does not apply to the subject. The evidence must show the reason: a missing value is not a reason.
   */
  skip: (reason: string) => void;
  /**
   * Says that the subject is undecided, although all evidence was seen. If a later look can decide, set `when`: the
   * look comes once `grace` has passed since the time `since`. A number is milliseconds.
   */
  cannotTell: (reason: string, when?: { readonly since: string; readonly grace: Duration | number }) => void;
  /**
   * Is the timestamp further in the past than the duration? A number is milliseconds. The time of the evidence is known
   * only within limits. If these limits allow both answers, the examination of the subject ends as inconclusive.
   */
  older: (timestamp: string, than: Duration | number) => boolean;
  /** Adds to the report of `kubefault rehearse`. Other reports leave this out. */
  show: (shown: Shown) => void;
  /** Has a state lasted for its grace? Works like `older`, but `--grace` and the option `grace` of the check count. */
  hasLasted: (since: string | undefined, grace: Duration | number) => boolean;
}

/** Reads the evidence that decides a check, and the evidence that only decorates its findings. */
type Enriched<R extends AnyResource, D extends AnyDocument, E extends AnyResource | AnyDocument> = Reader<
  R | Extract<E, AnyResource>,
  D | Extract<E, AnyDocument>
>;

/**
 * One failure mode: what the check reads, what it can report, and the function that examines each object.
 *
 * The compiler infers the type parameters. S: examined resources. R: further resources. D: documents. E: evidence that
 * only decorates findings. M: messages. O: options. X: expected objects.
 */
export interface Check<
  S extends AnyResource,
  R extends AnyResource,
  D extends AnyDocument,
  E extends AnyResource | AnyDocument,
  M extends Messages,
  O extends Options,
  X extends readonly Ref[] = readonly Ref[],
> {
  /** Increase the version by 1 if a change gives any cluster state another verdict. */
  readonly version: number;
  /** The healthy state as a sentence. This sentence is true if the check passes. */
  readonly title: string;
  readonly severity: Severity;
  /** No profile of a run selects a check of `rehearsal`. */
  readonly profile: 'platform' | 'workloads' | 'rehearsal';
  /**
   * The version of kubefault that added the check, such as `0.2.0`. If a gate is pinned to an earlier version, the check
   * reports and does not block. A check of a plugin has no such version.
   */
  readonly addedIn?: string;
  /** The upstream page that documents this failure mode. */
  readonly reference: `https://${string}`;
  /** The resources to examine. `examine` is called for each of their objects. */
  readonly subject: S | readonly S[];
  /** Objects in these states are skipped: `examine` is not called for them. */
  readonly ignores?: readonly IgnoredState[];
  /**
   * Well-known objects that are examined even if they do not exist. For a missing object, `examine` gets `undefined` as
   * the subject, and `absent` is its name.
   */
  readonly expects?: X;
  /** Further resources that `examine` needs. A gap in these resources can make the check inconclusive. */
  readonly reads?: readonly R[];
  /** Documents that `examine` reads by key, such as logs. A gap in a document can make the check inconclusive. */
  readonly documents?: readonly D[];
  /** Resources and documents that decorate findings, or that `unless` reads. A gap here never removes a finding. */
  readonly enriches?: readonly E[];
  /** Masked values that the check needs to read: `ConfigMap kube-system/coredns data.Corefile`. */
  readonly keeps?: readonly string[];
  /**
   * How long a problem may last before the finding counts. A younger finding is unsettled: neither pass nor fail.
   * Default: `0s`.
   */
  readonly grace?: Duration;
  /**
   * When the problems of this check begin. The last change of a condition of the subject gives the time, or the last
   * write of a top-level field. A report can name another time.
   */
  readonly since?: { readonly condition: string } | { readonly written: string };
  readonly options?: O;
  readonly messages: M;
  /**
   * What to do about the problem, in sentences. The data of the report replaces `{name}`, and `{object.name}` and
   * `{object.namespace}` name the object. A message can have a repair of its own, and a report can add commands.
   *
   * A text that begins in lower case is the template of a command. `{object}` becomes `deployment/web -n shop`.
   */
  readonly repair?: string;
  /**
   * Fields whose change can cause this problem: `resources.requests`, `selector`. A name matches at any depth.
   * `container.image` is the image of the container that the data of the report names. If the last change touched such a
   * field, the report offers to undo the change.
   */
  readonly fields?: readonly string[];
  /**
   * Ids of checks whose findings can explain a finding of this check. The value says how the two objects must be
   * related. A list names alternatives.
   */
  readonly causedBy?: Readonly<Record<string, Relation | readonly Relation[]>>;
  /** Ids of checks whose findings this check can explain. Each entry works like an entry in `causedBy` of that check. */
  readonly explains?: Readonly<Record<string, Relation | readonly Relation[]>>;
  /** Examines one subject and reports its problems. A healthy subject needs no report. Must be synchronous and pure. */
  examine(subject: X extends readonly [] ? Of<S> : Of<S> | undefined, context: Context<S | R, D, M, O, E>): void;
  /**
   * Returns lines to show under a finding, such as events and log lines. This function cannot report. A gap is shown as
   * a line and changes no verdict. If the function is a generator, the lines that were yielded before the gap are kept.
   */
  evidence?(subject: Of<S>, reader: Enriched<S | R, D, E>, options: Context<S, D, M, O>['options']): Iterable<string>;
}

export type AnyCheck = Check<any, any, any, any, any, any, any>;
