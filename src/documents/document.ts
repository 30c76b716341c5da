import type { Capability } from '../resources/capability.ts';
import type { Permission } from './permission.ts';
import type { ProbeTask } from './probe-task.ts';

/** The answer of a server, a recording or a fixture. Nulls and secrets are already removed. */
export interface Answer {
  /**
   * The HTTP status. 200 means that `text` or `json` is the requested content. `Document.answers` says which other
   * statuses carry information.
   */
  readonly status: number;
  /** The body as text. Empty if `json` is set. */
  readonly text: string;
  /** The parsed body. Set if the format of the document is `json` and the status is 200. */
  readonly json?: unknown;
  /** True for a recording that may lack the beginning of the text. */
  readonly cut?: boolean;
  /** True for a recorded log whose lines do not begin with a timestamp. */
  readonly untimed?: boolean;
  /** True if the recording hides values. Text that matches `hidden` then replaces a value. */
  readonly hides?: boolean;
}

/** A shell script that runs on the machine of a Node. The script must only read, and must not print secrets. */
export interface NodeCommand {
  readonly node: string;
  /** `spec.providerID` of the Node. It says how to reach the machine. */
  readonly providerID: string;
  readonly script: string;
  /**
   * Converts the output to the content of the document. The rest of the output is discarded.
   *
   * @throws Malformed
   */
  readonly answer: (output: string) => unknown;
}

/** A command that runs in a container. The command must only read. */
export interface PodCommand {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  /** The program and its arguments. No shell reads them. */
  readonly command: readonly string[];
}

/**
 * Evidence that is read by key, after the lists. Examples are a log, the configuration of a kubelet and the answer of a
 * health endpoint.
 *
 * A check uses the document as a value, like a resource. The value contains the request and the decoding of its answer,
 * so every source gives the same result.
 */
export interface Document<Id extends string, Key, T> {
  /** The path of the request without names: `pods/log`. */
  readonly id: Id;
  /** What a run must be allowed to do to read the document. */
  readonly capability: Capability;
  /** The format of the answer. `json` is parsed, and secrets are removed from each of its strings. */
  readonly format: 'text' | 'json';
  /** The permission that reading needs. Undefined: every authenticated user can read the document. */
  readonly permission?: Permission;
  /** Further permissions, if reading creates Pods. */
  readonly alsoNeeds?: readonly Permission[];
  /** The highest number of documents of this kind that one run reads. Every further document is a gap. */
  readonly budget: number;
  /**
   * True if checks only look for further problems in a sample of these documents. A document that is over the budget or
   * not in a recording is then `undefined`, and no gap. A document that cannot be read is a gap.
   */
  readonly isSample?: true;
  /** Is this document read even if the budget is spent? */
  readonly isAlwaysRead?: (key: Key) => boolean;
  /**
   * Names the document with this key in reports and recordings: `shop/web-1/web`. Different keys must have different
   * names.
   */
  readonly name: (key: Key) => string;
  /** The path and query of the request to the API server. Undefined: the document does not come from the API server. */
  readonly request?: (key: Key) => string;
  /** The commands of the script for `command`, for people who decide whether to allow them. */
  readonly machineCommands?: readonly string[];
  /** The script to run on the machine of a Node. Undefined: the document does not come from a machine. */
  readonly command?: (key: Key) => NodeCommand;
  /** The command to run in a container, which prints the answer. Undefined: the document does not come from a container. */
  readonly exec?: (key: Key) => PodCommand;
  /** The test of the network that gives the answer. Undefined: the document does not come from a test. */
  readonly probe?: (key: Key) => ProbeTask;
  /**
   * Does an answer with a status other than 200 carry information? For example, a failing readiness check answers with
   * 500 and its reasons. Any other such answer is a gap.
   */
  readonly answers?: (answer: Answer) => boolean;
  /** Removes what no check reads, before the text is kept and recorded. */
  readonly trim?: (text: string) => string;
  /**
   * Converts an answer to the content that checks read. If a part was not seen in full, make the part a getter that
   * calls `unseen`. Only checks that read this part are then affected.
   *
   * @throws Malformed
   */
  readonly decode: (answer: Answer, unseen: Unseen, key: Key) => T;
  /** Never set. `__key` and `__type` carry the types of the key and of the content for the compiler. */
  readonly __key?: Key;
  readonly __type?: T;
}

/** Ends the examination of the subject as inconclusive. `detail` says what was not seen. */
export type Unseen = (
  reason: 'truncated' | 'malformed' | 'masked' | 'not-recorded' | 'not-allowed',
  detail: string,
) => never;

export type AnyDocument = Document<string, any, any>;

/** Declares a kind of document. `Key` is the type of its key, and `T` is the type of its content. */
export const defineDocument =
  <Key, T>() =>
  <const Id extends string>(document: Omit<Document<Id, Key, T>, '__key' | '__type'>): Document<Id, Key, T> =>
    document;

/** Is the value a document, and not a resource? */
export const isDocument = (value: unknown): value is AnyDocument =>
  typeof value === 'object' && value !== null && 'capability' in value && 'decode' in value;
