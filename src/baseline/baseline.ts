import type { Ref } from '../resources/resource.ts';
import type { Gap } from '../results/gap.ts';
import type { Report } from '../results/report.ts';
import type { CheckResult, Verdict } from '../results/result.ts';

/**
 * The findings and gaps of a run, for comparisons with later runs. `baseline.schema.json` describes the same fields.
 */
export interface Baseline {
  readonly $schema: 'urn:kubefault:baseline:1';
  readonly schemaVersion: string;
  readonly target: string;
  readonly cluster: string;
  readonly clusterUid?: string;
  /** When the run ended, RFC 3339. */
  readonly ended: string;
  /** Absent: the objects of all namespaces were examined. */
  readonly namespaces?: readonly string[];
  readonly checks: readonly CheckBefore[];
}

/** The result of one check in the run of the baseline. */
export interface CheckBefore {
  readonly id: string;
  readonly version: number;
  readonly verdict: Verdict;
  /** The number of objects that the check could decide. Absent in old baselines. */
  readonly examined?: number;
  readonly findings: readonly { readonly id: string; readonly state: 'settled' | 'unsettled' }[];
  readonly gaps: readonly Pick<Gap, 'of' | 'namespace' | 'key'>[];
  readonly undecided: readonly { readonly reason: string; readonly count: number; readonly on: readonly Ref[] }[];
}

/** Takes from a report what a comparison needs. */
export const baselineOf = (report: Report): Baseline => ({
  $schema: 'urn:kubefault:baseline:1',
  schemaVersion: '1.0',
  target: report.target,
  cluster: report.cluster,
  ...(report.clusterUid !== undefined && { clusterUid: report.clusterUid }),
  ended: report.ended,
  ...(report.namespaces && { namespaces: report.namespaces }),
  checks: report.checks.map(checkBefore),
});

const checkBefore = ({ check, verdict, examined, findings, gaps, undecided }: CheckResult): CheckBefore => ({
  id: check.id,
  version: check.version,
  verdict,
  examined,
  findings: findings.map(({ id, state }) => ({ id, state })),
  gaps: gaps.map(({ of, namespace, key }) => ({
    of,
    ...(namespace !== undefined && { namespace }),
    ...(key !== undefined && { key }),
  })),
  undecided,
});
