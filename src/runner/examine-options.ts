import type { Ref } from '../resources/resource.ts';
import type { Settings } from '../sdk/settings.ts';
import type { FindingTimes } from './finding-times.ts';
import type { QuietParts } from './quiet-parts.ts';
import type { Scope } from './scope.ts';

/** The settings and limits of one examination. */
export interface ExamineOptions {
  readonly settings: Settings;
  /** Parsed, with defaults filled in. */
  readonly options: Readonly<Record<string, unknown>>;
  /** The longest grace that any check may have, in milliseconds. */
  readonly grace?: number | undefined;
  readonly namespaces?: readonly string[] | undefined;
  readonly scope?: Scope | undefined;
  /** The time limit of the check, in milliseconds. */
  readonly timeout: number;
  /** If true, Ctrl-C ends the check at once: see `runInSandbox`. */
  readonly breakOnSigint?: boolean;
  /** Absent if the run looks only once. */
  readonly findingTimes?: FindingTimes | undefined;
  /** Set in a run that waits. */
  readonly quietParts?: QuietParts | undefined;
  /** Selects the subjects to examine. Undefined: all subjects. */
  readonly only?: ((subject: Ref) => boolean) | undefined;
  /** The id of the check: `service/no-ready-endpoints`. */
  readonly id: string;
}
