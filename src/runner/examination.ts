import type { DocumentRequest } from '../evidence/document-table.ts';
import type { AnyObject } from '../evidence/table.ts';
import type { Ref } from '../resources/resource.ts';
import type { Gap } from '../results/gap.ts';
import type { Severity } from '../results/severity.ts';
import type { Shown } from '../sdk/check.ts';
import type { Repair } from '../sdk/commands.ts';

/** A finding on one object, before the findings on one controller are joined. */
export interface ObjectFinding {
  /** The id of the message within its check. */
  readonly message: string;
  readonly text: string;
  readonly data: Readonly<Record<string, string | number>>;
  readonly severity: Severity;
  readonly confidence: 'confirmed' | 'suspected';
  /** The template of the repair, without its values. */
  readonly repair: string | undefined;
  /** The function of the report that builds `commands`. Undefined after the call. */
  readonly buildCommands?: ((reader: unknown) => Repair | undefined) | undefined;
  readonly commands?: Repair | undefined;
  /** Fields whose change can cause the problem. */
  readonly fields: readonly string[];
  readonly on: Ref;
  /** The object `on`, from which the controller is known. Undefined if the object does not exist or was not read. */
  readonly object: AnyObject | undefined;
  readonly key: string | undefined;
  readonly since: string | undefined;
  readonly recurs: boolean;
  /** The report has `unless`, so evidence that the check `enriches` can still drop the finding. */
  readonly mayBeMeant?: true;
  /** How long the problem may last before the finding counts, milliseconds. */
  readonly grace: number;
  readonly state: 'settled' | 'unsettled';
  /**
   * When the finding settles if the problem lasts, milliseconds since the epoch by the server's clock. Undefined if the
   * finding is settled.
   */
  readonly settles: number | undefined;
  readonly related: readonly Ref[];
  readonly supplies: readonly Ref[];
  readonly standsAlone: boolean;
  /** The version of kubefault that began to report such objects. Undefined: the version that added the check. */
  readonly addedIn: string | undefined;
  readonly notCausedBy: readonly string[];
  readonly path: readonly (string | number)[] | undefined;
  readonly evidence: readonly string[];
}

/** The outcome of examining all subjects of one check, before the gate. */
export interface Examination {
  readonly reported: readonly ObjectFinding[];
  /** The number of objects that the check could decide. */
  readonly examined: number;
  /** The number of skipped objects, by reason. */
  readonly skipped: ReadonlyMap<string, number>;
  readonly gaps: readonly Gap[];
  /** Objects that the check could not decide although all evidence was seen, by reason. */
  readonly undecided: ReadonlyMap<string, readonly Ref[]>;
  /** What the check threw. Undefined if the check threw nothing. */
  readonly error: unknown;
  /** Documents that the check asked for and that are not read yet. */
  readonly wants: readonly DocumentRequest[];
  /** True if another look may decide an undecided object, for example because an age was too near its limit. */
  readonly canDecideLater: boolean;
  /** When undecided objects can be decided, milliseconds since the epoch by the server's clock. Empty if not known. */
  readonly decisionTimes: readonly number[];
  /** What the check adds to the report of a rehearsal. */
  readonly shown?: readonly Shown[];
}

/** The outcome of a check that examined nothing. The gaps say why. */
export const notExamined = (gaps: readonly Gap[]): Examination => ({
  reported: [],
  examined: 0,
  skipped: new Map(),
  gaps,
  undecided: new Map(),
  error: undefined,
  wants: [],
  canDecideLater: false,
  decisionTimes: [],
});
