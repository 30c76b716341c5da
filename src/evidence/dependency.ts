/** A part of the evidence that an examination has read. A later look finds out whether the part has changed. */
export interface Dependency {
  isStale: boolean;
  /** Holds the evidence that a fact for `derive` has read. If the fact returns functions, the set can grow later. */
  readonly parts?: Set<Dependency>;
}

export function isAnyStale(dependencies: Iterable<Dependency>): boolean {
  for (const { isStale, parts } of dependencies) if (isStale || (parts && isAnyStale(parts))) return true;
  return false;
}
