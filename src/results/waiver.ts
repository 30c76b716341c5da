/** Why, by whom and until when a finding or a gap is accepted. Reports show this beside each waived finding. */
export interface Waived {
  readonly reason: string;
  /** The person or team that is responsible. */
  readonly owner: string;
  /** `2027-01-31` (until the end of that day in UTC) or RFC 3339. */
  readonly until: string;
}

/** A waiver as the user writes it. */
export interface WaiverEntry extends Waived {
  /** The id of a check, or a glob for several checks. */
  readonly check: string;
  /** `Service shop/cart`, `Pod shop/*` or `Node worker-1`. Absent: any object. */
  readonly on?: string;
  /** The id of a message of the check. */
  readonly message?: string;
  /** The `key` of the finding, such as the name of a container. */
  readonly key?: string;
  /** If set, the waiver covers gaps and undecided objects. If not, the waiver covers findings. */
  readonly verdict?: 'inconclusive';
  /** With `verdict`: the waiver covers only gaps of this resource or document, such as `v1/Pod`. */
  readonly of?: string;
}

/** A waiver after validation. */
export interface Waiver extends WaiverEntry {
  /** The ids of all known checks that match `check`. At least one. */
  readonly checks: readonly string[];
  /** File, line and column: `waivers.yaml:3:5`. */
  readonly place: string;
  /** Says why the waiver is obsolete. */
  readonly note?: string;
}

/** The id of the built-in check of the waivers themselves. No waiver can cover this check. */
export const waiverCheck = 'kubefault/waivers';

/** One sentence for each obsolete waiver. */
export const notesOnWaivers = (waivers: readonly Waiver[] = []): readonly string[] =>
  waivers.flatMap(({ place, note }) => (note ? `Waiver at ${place}: ${note}.` : []));
