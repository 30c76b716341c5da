import type { Source } from '../evidence/source.ts';
import type { NamedCluster } from '../repairs/shell-line.ts';
import type { BundledPlugin, Fleet } from '../results/event.ts';
import type { Guide } from '../results/result.ts';
import type { Pending } from '../sdk/define-plugin.ts';
import type { Settings } from '../sdk/settings.ts';
import type { Evidence } from './collect.ts';
import type { Expectations } from './expectations.ts';
import type { Gate } from './gate.ts';
import type { Plan } from './plan.ts';
import type { Registered } from './registry.ts';

export interface RunOptions extends Gate {
  readonly plan: Plan;
  readonly source: Source;
  /** The run adds all that it reads. A caller that needs the evidence after the run passes an empty `Evidence`. */
  readonly evidence?: Evidence;
  readonly settings: Settings;
  /** Failure modes that have no check, by id. A cause can still be found through them: see `Pending`. */
  readonly pending?: Readonly<Record<string, Pending>>;
  /** Options of a check, parsed, with defaults. */
  readonly optionsOf: (entry: Registered) => Readonly<Record<string, unknown>>;
  readonly bundle: readonly BundledPlugin[];
  /** The kubeconfig and the context that the user named, for the commands of repairs. */
  readonly connection?: NamedCluster | undefined;
  readonly fleet?: Fleet | undefined;
  /** The name of the cluster in reports. Default: the name that its source gives. */
  readonly cluster?: string | undefined;
  /** Returns the sections of a check's README.md. */
  readonly guideOf?: (entry: Registered) => Guide | undefined;
  /** A version of kubefault. Checks that later versions added report, and do not block. */
  readonly pin?: string | undefined;
  readonly expect?: Expectations | undefined;
  /** The longest grace that any check may have, milliseconds. */
  readonly grace?: number | undefined;
  /** How long the run waits for young problems, milliseconds. Default 0: the run looks once. */
  readonly settle?: number;
  /** True for a round of `--watch`. */
  readonly isRepeated?: boolean | undefined;
  /** The time limit of one check, milliseconds. */
  readonly timeout: number;
  /** Ctrl-C and SIGTERM abort this signal. The run then reports what it knows, and the rest is a gap. */
  readonly signal?: AbortSignal;
  /** The time limit for reading. The run examines what was read by then. */
  readonly limit?: Limit | undefined;
  /** Returns 130 after Ctrl-C and 143 after SIGTERM. Undefined: the run was not interrupted. */
  readonly interrupted?: () => 130 | 143 | undefined;
  /** Replaced in tests. */
  readonly clock?: Clock;
}

/** The time that a run may take. The time in which the run waits for young problems does not count. */
export interface Limit {
  /** A sentence that says that the time is over. Undefined while there is time. */
  readonly reached: string | undefined;
  readonly pause: () => void;
  readonly resume: () => void;
}

export interface Clock {
  /** Milliseconds since the epoch. */
  readonly now: () => number;
  /** Rejects if the signal is aborted. */
  readonly sleep: (milliseconds: number, signal: AbortSignal) => Promise<unknown>;
}
