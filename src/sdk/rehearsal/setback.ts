import type { Ref } from '../../resources/index.ts';
import type { Repair } from '../commands.ts';

/** Why a workload does not get a Pod back. */
export interface Setback {
  /** Reads on after `the new Pod `. */
  readonly reason: string;
  readonly repair: Repair;
  /** The object that refuses the Pod, or that the Pod lacks. */
  readonly cause?: Ref | undefined;
  /** A race or the choice of the scheduler decides. */
  readonly isChance?: boolean | undefined;
  /** The Pod waits for another Pod of its workload, which has a setback of its own or was not Ready before. */
  readonly isWaiting?: true;
  readonly isUnschedulable?: true;
}

/** An object that a new Pod needs does not exist. An empty object of that name would only hide the problem. */
export const missing = (effect: 'is refused' | 'cannot start', cause: Ref): Setback => ({
  reason: `${effect}: ${cause.kind} ${cause.name} does not exist`,
  cause,
  repair: { advice: `Restore ${cause.kind} ${cause.name} from its source, or remove it from the Pod template.` },
});
