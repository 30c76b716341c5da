import type { Cause } from './cause.ts';
import type { BundledPlugin, ExitCode, Fleet, Profile, Shard } from './event.ts';
import type { Gap } from './gap.ts';
import type { Rehearsal } from './rehearsal.ts';
import type { CheckResult, Verdict } from './result.ts';
import type { Threshold } from './severity.ts';

/** The JSON report. `report.schema.json` describes the same fields. */
export interface Report {
  readonly $schema: 'urn:kubefault:report:1';
  readonly schemaVersion: string;
  readonly target: string;
  readonly cluster: string;
  readonly clusterUid?: string;
  readonly started: string;
  readonly ended: string;
  readonly asOf?: string;
  readonly bundle: readonly BundledPlugin[];
  readonly shard?: Shard;
  readonly fleet?: Fleet;
  readonly failOn: Threshold;
  readonly failOnNew?: boolean;
  readonly exit: ExitCode;
  readonly interrupted: boolean;
  readonly reasons: readonly string[];
  readonly absent?: readonly string[];
  readonly notes: readonly string[];
  readonly verdicts: Readonly<Record<Verdict, number>>;
  readonly checks: readonly (CheckResult & { readonly took: number })[];
  readonly causes: readonly Cause[];
  readonly rehearsal?: Rehearsal;
  readonly notSelected: readonly { readonly check: string; readonly reason: string }[];
  readonly namespaces?: readonly string[];
  readonly scope?: string;
  readonly profile?: Profile;
  /** The resources and documents that the run has read. */
  readonly ledger: readonly { readonly resource: string; readonly count: number; readonly gaps: readonly Gap[] }[];
  /** The paths of the fields that contain text from the cluster. */
  readonly untrusted: readonly string[];
}

/** The JSON reports of several clusters. `reports.schema.json` describes the same fields. */
export interface Reports {
  readonly $schema: 'urn:kubefault:reports:1';
  readonly schemaVersion: string;
  readonly reports: readonly Report[];
}
