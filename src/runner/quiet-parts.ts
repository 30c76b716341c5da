import { type Dependency, isAnyStale } from '../evidence/dependency.ts';

/** The objects of one namespace, on which a check had nothing to say. */
export interface QuietPart {
  readonly examined: number;
  readonly skipped: ReadonlyMap<string, number>;
  /** All that the check has read for these objects. */
  readonly dependencies: ReadonlySet<Dependency>;
  /** When an age that the check has compared reaches its limit, by the server's clock. */
  readonly expires: number;
}

/**
 * Lets a later look skip what cannot have changed. A check is a pure function of its evidence and of ages, so that it
 * would say nothing again. Parts with a finding, a gap or an undecided object are examined in each look.
 */
export class QuietParts {
  readonly #parts = new Map<string, QuietPart>();

  /** `now` is the latest possible time of the evidence. */
  find(key: string, now: number): QuietPart | undefined {
    const part = this.#parts.get(key);
    if (part && now < part.expires && !isAnyStale(part.dependencies)) return part;
    this.#parts.delete(key);
    return undefined;
  }

  keep(key: string, part: QuietPart): void {
    this.#parts.set(key, part);
  }
}
