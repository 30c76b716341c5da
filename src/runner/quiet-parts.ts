import { type Dependency, isAnyStale } from '../evidence/dependency.ts';

/** The objects of a section of a list, on which a check had nothing to say. */
export interface QuietPart {
  readonly examined: number;
  readonly skipped: readonly (readonly [reason: string, count: number])[];
  /** All that the check has read for these objects. */
  readonly dependencies: readonly Dependency[];
  /** When an age that the check has compared reaches its limit, by the server's clock. */
  readonly expires: number;
}

/**
 * Lets a later look skip what cannot have changed. A check is a pure function of its evidence and of ages, so that it
 * would say nothing again. Parts with a finding, a gap or an undecided object are examined in each look.
 */
export class QuietParts {
  readonly #parts = new Map<string, Map<string, QuietPart>>();

  /** The parts of one check and one list, by the key of their section. */
  of(checkAndList: string): Map<string, QuietPart> {
    const parts = this.#parts.get(checkAndList) ?? new Map<string, QuietPart>();
    this.#parts.set(checkAndList, parts);
    return parts;
  }
}

/** `now` is the latest possible time of the evidence. */
export const isValid = ({ dependencies, expires }: QuietPart, now: number): boolean =>
  now < expires && !isAnyStale(dependencies);
