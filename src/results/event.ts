import type { Cause } from './cause.ts';
import type { Gap } from './gap.ts';
import type { Rehearsal } from './rehearsal.ts';
import type { CheckResult, Verdict } from './result.ts';
import type { Threshold } from './severity.ts';

/**
 * The exit code of a run:
 * - 0: nothing blocks.
 * - 1: a finding blocks.
 * - 2: a flag or the configuration is wrong.
 * - 3: the run could not tell.
 * - 4: an internal error happened.
 * - 130, 143: SIGINT or SIGTERM ended the run.
 */
export type ExitCode = 0 | 1 | 2 | 3 | 4 | 130 | 143;

/** A plugin with its checks. Reports with equal digests come from the same code. */
export interface BundledPlugin {
  readonly plugin: string;
  readonly version: string;
  readonly digest: string;
  readonly checks: number;
}

/** Checks of the cluster itself, checks of the workloads on the cluster, or both. */
export type Profile = 'platform' | 'workloads' | 'all';

/** One part of a run. `index` counts from 1, and `of` is the number of parts. */
export interface Shard {
  readonly index: number;
  readonly of: number;
}

/** The clusters that one report covers. They can be examined in one run or in several runs. */
export interface Fleet {
  /** The context of the cluster of this run. */
  readonly context: string;
  /** The contexts of all clusters. `kubefault report` finds missing reports with this list. */
  readonly contexts: readonly string[];
}

/**
 * The input of reporters. For each cluster, `start` comes first and `end` comes last. Any number of `read`, `settle`
 * and `check` events lie between them. The events of several clusters follow each other.
 */
export type RunEvent =
  | {
      readonly type: 'start';
      /** The cluster in words: `context kind-lab (https://127.0.0.1:6443)`. */
      readonly target: string;
      /** A short name of the cluster, for suites and labels. */
      readonly cluster: string;
      /** When the run started, RFC 3339. */
      readonly started: string;
      readonly failOn: Threshold;
      /** Only findings and gaps that the baseline lacks can block. */
      readonly failOnNew?: boolean;
      /** Absent: the objects of all namespaces are examined. */
      readonly namespaces?: readonly string[];
      /** Which objects were examined: `objects with the labels app=cart`. Absent: all. */
      readonly scope?: string;
      /** Absent if the user named single checks, and in old reports. */
      readonly profile?: Profile;
      readonly bundle: readonly BundledPlugin[];
      /** Set if other runs examine the rest of the checks. */
      readonly shard?: Shard;
      readonly fleet?: Fleet;
      readonly checks: number;
      readonly notSelected: readonly { readonly check: string; readonly reason: string }[];
      /** Facts that a reader needs to understand the verdicts, one sentence each. */
      readonly notes: readonly string[];
    }
  | {
      /** The run has read a resource or a kind of document. `count` is the number of objects or documents. */
      readonly type: 'read';
      readonly resource: string;
      readonly count: number;
      readonly gaps: readonly Gap[];
    }
  | {
      /** The run waits for young problems, and then reads again. */
      readonly type: 'settle';
      /** The number of young problems. */
      readonly unsettled: number;
      /** When the run stops waiting, RFC 3339. */
      readonly until: string;
      /** Why the run waits, one sentence each. The most urgent cause comes first. */
      readonly on: readonly string[];
      /** The problems that block the run already, one sentence each. */
      readonly blocks: readonly string[];
    }
  | {
      readonly type: 'check';
      readonly result: CheckResult;
      /** How long the examination took, milliseconds. */
      readonly took: number;
    }
  | {
      readonly type: 'end';
      readonly verdicts: Readonly<Record<Verdict, number>>;
      readonly exit: ExitCode;
      /** Each finding is in exactly one cause. The most urgent cause comes first. */
      readonly causes: readonly Cause[];
      /** Set by `kubefault rehearse`. */
      readonly rehearsal?: Rehearsal;
      /** The time of the newest evidence by the clock of the cluster, RFC 3339. Absent if not known to the minute. */
      readonly asOf?: string;
      /** True if a signal ended the run early. Evidence is then missing. */
      readonly interrupted: boolean;
      /** Why the exit code is not 0, one sentence each. */
      readonly reasons: readonly string[];
      /** The part of `reasons` about evidence that the run needs and did not see, such as "no Node is Ready". */
      readonly absent?: readonly string[];
      /** The uid of Namespace kube-system. Identifies the cluster even if its address changes. */
      readonly clusterUid?: string;
      /** More sentences like the `notes` of the event `start`, which the run learnt later. */
      readonly notes?: readonly string[];
      readonly ended: string;
    };

export type RunEventOf<Type extends RunEvent['type']> = Extract<RunEvent, { readonly type: Type }>;
