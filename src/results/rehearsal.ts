import type { Ref } from '../resources/resource.ts';

/** Where the replacement of a Pod goes. */
export interface Move {
  readonly pod: Ref;
  /** The Node of the Pod now. */
  readonly from: string;
  /** A Node that the scheduler may choose. Absent: the Pod gets no Node, or the model cannot place the Pod. */
  readonly to?: string;
  /** Set if the Pod has to make room for the replacement of another Pod. */
  readonly preemptedBy?: Ref;
  /** Why the workload does not get this Pod back. */
  readonly problem?: string;
}

/** One step of an upgrade. */
export interface UpgradeStep {
  readonly title: string;
  /** Absent: the step is about the control plane. */
  readonly node?: string;
  /** The ids of the findings that block this step. */
  readonly blockedBy: readonly string[];
}

/** What a report of `kubefault rehearse` has beside its findings. */
export interface Rehearsal {
  readonly action: 'drain' | 'loss' | 'upgrade';
  /** An upgrade drains these Nodes in this order. */
  readonly nodes: readonly string[];
  readonly targetVersion?: string;
  readonly moves: readonly Move[];
  readonly steps?: readonly UpgradeStep[];
}
