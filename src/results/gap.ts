/** Why a part of the evidence was not seen. A new reason needs a new version of the report schema. */
export const gapReasons = [
  'forbidden',
  'unauthenticated',
  'unreachable',
  'timeout',
  'throttled',
  'server-error',
  'truncated',
  // The API server keeps an old state of a list for some minutes. A page was requested later than that.
  'expired',
  'malformed',
  'too-large',
  'not-served',
  // Decoding hides values that may be credentials.
  'masked',
  // Decoding drops large values that no check needs.
  'dropped',
  'not-recorded',
  // The user did not allow the capability that reading needs.
  'not-allowed',
  // The checks wanted more documents than a run reads.
  'budget',
  'interrupted',
] as const;

export type GapReason = (typeof gapReasons)[number];

/** A part of the evidence that was not seen: a resource, its objects in one namespace, or a single value. */
export interface Gap {
  /** The resource or document: `v1/Pod`. */
  readonly of: string;
  /** Absent: all namespaces. */
  readonly namespace?: string;
  /** The path of the unseen value, or the key of the unseen document. */
  readonly key?: string;
  readonly reason: GapReason;
  /** What happened, in one sentence. */
  readonly detail: string;
  /** How to close the gap, in one sentence. */
  readonly remedy?: string;
  /**
   * Why this gap does not block. `beyond-namespace`: the run examines namespaces, and the role `view` there would not show
   * this evidence either. `older-recording`: the version of kubefault that made the recording could not record it.
   * `optional-kind`: the list of a custom kind was refused or not recorded, and no sheet of the team asks for the kind.
   */
  readonly exempt?: 'beyond-namespace' | 'older-recording' | 'optional-kind';
}
