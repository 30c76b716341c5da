import type { Interval } from '../evidence/interval.ts';
import type { Ref } from '../resources/resource.ts';
import type { Gap } from '../results/gap.ts';
import type { Finding } from '../results/result.ts';
import type { Threshold } from '../results/severity.ts';
import type { Waived, Waiver } from '../results/waiver.ts';
import { type ObjectPattern, objectPattern } from './object-pattern.ts';
import { waiverEnd } from './waiver-end.ts';

/** The facts about a run that decide what its waivers cover. */
export interface WaiverOptions {
  /** When the evidence was read. Waivers that had not expired then are in force, also for an old recording. */
  readonly now: Interval;
  readonly failOn: Threshold;
  /** Only findings and gaps that the baseline lacks can block. */
  readonly onlyNew?: boolean;
  /** Absent: the objects of all namespaces are examined. */
  readonly namespaces?: readonly string[] | undefined;
  /** True if only some objects are examined, by their labels. Any waiver may then be for another object. */
  readonly isLimited?: boolean;
}

export class RunWaiver {
  readonly waiver: Waiver;
  readonly pattern: ObjectPattern | undefined;
  /** Milliseconds since the epoch. */
  readonly end: number;
  /** `unknown`: the time of the evidence is not known well enough to tell. Such a waiver covers nothing. */
  readonly state: 'in-force' | 'over' | 'unknown';
  /** The waiver has covered a finding, a gap or an undecided object. */
  isUsed = false;

  constructor(waiver: Waiver, now: Interval) {
    this.waiver = waiver;
    this.pattern = waiver.on === undefined ? undefined : objectPattern(waiver.on);
    if (waiver.on !== undefined && !this.pattern) throw new Error(`"${waiver.on}" is not a valid object pattern`);
    // A waiver with an invalid end counts as over.
    this.end = waiverEnd(waiver.until) ?? Number.NEGATIVE_INFINITY;
    this.state = 'unknown';
    if (now.from >= this.end) this.state = 'over';
    else if (now.to < this.end) this.state = 'in-force';
  }

  get summary(): Waived {
    const { reason, owner, until } = this.waiver;
    return { reason, owner, until };
  }

  coversFinding({ on, instances, message, key }: Finding): boolean {
    const { waiver, pattern } = this;
    return (
      waiver.verdict === undefined &&
      (!pattern ||
        pattern.matches(on) ||
        (on.kind === 'Rollout' && instances.map(replicaSetOf).every(pattern.matches))) &&
      (waiver.message === undefined || waiver.message === message) &&
      (waiver.key === undefined || waiver.key === key)
    );
  }

  coversGap({ of }: Gap): boolean {
    const { waiver, pattern } = this;
    return waiver.verdict === 'inconclusive' && !pattern && (waiver.of === undefined || waiver.of === of);
  }

  /**
   * Does the waiver cover an undecided object? `object` is undefined if the result counts the object without its name.
   */
  coversUndecided(object: Ref | undefined): boolean {
    const { waiver, pattern } = this;
    if (waiver.verdict !== 'inconclusive' || waiver.of !== undefined) return false;
    return !pattern || (object !== undefined && pattern.matches(object));
  }
}

/** Released versions named the ReplicaSet instead of the Rollout. The name of a Pod begins with that of its ReplicaSet. */
const replicaSetOf = (pod: Ref): Ref =>
  pod.kind === 'Pod' ? { ...pod, kind: 'ReplicaSet', name: pod.name.replace(/-[^-]*$/, '') } : pod;
