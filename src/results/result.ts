import type { Ref } from '../resources/resource.ts';
import type { Gap } from './gap.ts';
import type { Severity } from './severity.ts';
import type { Waived } from './waiver.ts';

/** Every verdict, in the order in which reports list them. */
export const verdicts = ['fail', 'error', 'inconclusive', 'pass', 'not-applicable'] as const;

/**
 * - `fail`: the check has a settled finding, and no waiver covers the finding.
 * - `error`: the check threw, did not end in time or returned something invalid.
 * - `inconclusive`: some objects could not be examined or decided, or a finding is unsettled.
 * - `pass`: the evidence is complete, at least one object was examined, and no finding is open.
 * - `not-applicable`: the evidence is complete, and no object was there to examine.
 */
export type Verdict = (typeof verdicts)[number];

/** A command that removes the cause of a finding. */
export interface Fix {
  /** One line for a shell. The line names the context and the kubeconfig that the run named. */
  readonly command: string;
  /** The Node on which the command has to run. Absent: where kubectl runs. */
  readonly node?: string;
  /** Values that a person must supply. The command has `<IMAGE>` for `IMAGE`, and fails until that is replaced. */
  readonly inputs?: readonly string[];
  /** What the command costs. */
  readonly warning?: string;
}

/** A value that was changed. `from` is absent if the field was added, and `to` if the field was removed. */
export interface ChangedField {
  /** An item of a list has its name or its index: `spec.containers[cart].image`. */
  readonly path: string;
  readonly from?: string;
  readonly to?: string;
}

/** The last change of an object. The change is not always the cause of the finding. */
export interface Change {
  readonly on: Ref;
  /** The evidence that shows the change. `managedFields` has no values. */
  readonly source: 'revision' | 'last-applied' | 'history' | 'managedFields';
  /** RFC 3339. Absent if the evidence does not tell. */
  readonly at?: string;
  /** The field manager, such as `kubectl-edit`. Absent if the evidence does not tell. */
  readonly by?: string;
  readonly revision?: { readonly from: number; readonly to: number; readonly isFromReady: boolean };
  /** At most ten fields. Fields that can cause the finding come first. */
  readonly fields: readonly ChangedField[];
  /** The number of all changed fields. */
  readonly count: number;
}

/** What a person can do about a finding. */
export interface Remedy {
  readonly change?: Change;
  readonly fix?: Fix;
  /** A command that only reads. */
  readonly look?: string;
  /** The Node on which `look` has to run. Absent: where kubectl runs. */
  readonly lookNode?: string;
  /** Sentences. */
  readonly advice?: string;
  /** `fix`, or else `advice` and `look`, in one line. The text of a plugin's command is only here. */
  readonly repair?: string;
}

/** One problem on one object. */
export interface Finding extends Remedy {
  /** Consists of the check, the object or its controller, the message and the key. Equal in every run and format. */
  readonly id: string;
  /** The object with the problem. If a controller created the object, the topmost controller, such as a Deployment. */
  readonly on: Ref;
  /** At most ten objects with this problem, such as the Pods of a Deployment. */
  readonly instances: readonly Ref[];
  /** The number of all objects with this problem. */
  readonly count: number;
  /** The id of the message within its check. */
  readonly message: string;
  /** Distinguishes findings with the same message on the same object: the name of a container, a port. */
  readonly key?: string;
  /**
   * Continues after the name of the object: "Service shop/cart: has no endpoint". Can contain text from the cluster.
   */
  readonly text: string;
  /** The values that the check put into the text. */
  readonly data: Readonly<Record<string, string | number>>;
  readonly severity: Severity;
  readonly confidence: 'confirmed' | 'suspected';
  /** When the problem began, RFC 3339. Absent if the evidence does not tell. */
  readonly since?: string;
  /** A finding younger than its grace is unsettled. The check then neither passes nor fails. */
  readonly state: 'settled' | 'unsettled';
  /** When an unsettled finding counts if the problem lasts, RFC 3339. Absent if the age of the problem is not known. */
  readonly settles?: string;
  /** Other objects that are involved. */
  readonly related: readonly Ref[];
  /** The field path of the problem in the object: `['spec', 'ports', 0, 'targetPort']`. */
  readonly path?: readonly (string | number)[];
  /** Lines to show below the finding, such as events and log lines. */
  readonly evidence: readonly string[];
  /** Reports show a waived finding. The finding neither fails the check nor blocks the run. */
  readonly waiver?: Waived;
  /** Only in a run with a baseline. `known`: the baseline has this finding. */
  readonly novelty?: 'new' | 'known';
  /** The check is later than the pinned version of kubefault, so the finding does not block. */
  readonly exempt?: 'pinned';
}

/** The sections of a check's page, as Markdown. Their author is the author of the check, so the text is trusted. */
export interface Guide {
  /** What breaks, and why the problem goes unnoticed. */
  readonly breaks: string;
  /** How to see the problem by hand. */
  readonly confirm: string;
  readonly repair: string;
  /** When a waiver is the right answer. */
  readonly waive: string;
}

/** Everything that a run found out with one check. */
export interface CheckResult {
  readonly check: {
    readonly id: string;
    readonly version: number;
    readonly title: string;
    readonly severity: Severity;
    readonly reference: string;
    /** Only if the check has findings, gaps, undecided objects or an error. */
    readonly guide?: Guide;
  };
  readonly verdict: Verdict;
  /** Does the check block the run? */
  readonly gate: 'ok' | 'blocks';
  /** The number of objects that the check could decide. */
  readonly examined: number;
  readonly skipped: readonly { readonly reason: string; readonly count: number }[];
  readonly findings: readonly Finding[];
  readonly gaps: readonly Gap[];
  /** Objects that the check could not decide, although all evidence was seen. Each reason names at most ten objects. */
  readonly undecided: readonly { readonly reason: string; readonly count: number; readonly on: readonly Ref[] }[];
  readonly error?: { readonly message: string; readonly stack?: string };
  /**
   * Set if waivers cover all gaps and undecided objects. The verdict stays `inconclusive`, but the gaps do not block.
   */
  readonly waiver?: Waived;
  /** Only in a run with a baseline, if the check is incomplete. `known`: the baseline has the same gaps. */
  readonly novelty?: 'new' | 'known';
  /** The check is later than the pinned version of kubefault, so the check does not block. */
  readonly exempt?: 'pinned';
}
