/** How the object of a cause can be related to the object of its effect. The narrowest relation comes first. */
export const relations = [
  'same-object',
  'same-pod',
  'owner',
  'part',
  'selector',
  'reference',
  'related',
  'same-node',
  'predecessor',
  'same-namespace',
  'cluster-wide',
] as const;
export type Relation = (typeof relations)[number];

/** A finding that another finding explains. */
export interface Explained {
  /** The id of the explained finding. */
  readonly finding: string;
  /** The id of the finding that explains it. */
  readonly by: string;
  /** How the objects of the two findings are related. If `via` names checks, the widest relation on the way. */
  readonly relation: Relation;
  /**
   * Checks on the way from the cause to the effect that did not run, or had a gap. They may have missed the finding
   * that connects the two. Usually empty.
   */
  readonly via: readonly string[];
  /** The ids of at most five other findings that would explain this finding as well. */
  readonly also: readonly string[];
}

/** A finding that no other finding explains, with its consequences. A finding without consequences also counts. */
export interface Cause {
  /** The id of the finding. */
  readonly finding: string;
  /** All consequences, direct or not. Each consequence comes after the finding that explains it. */
  readonly explains: readonly Explained[];
  /** The checks that `explains` lists under `via`. One of these checks might have found the true cause. */
  readonly possibly: readonly string[];
}
