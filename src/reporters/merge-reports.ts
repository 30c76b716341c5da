import { failure } from '../errors.ts';
import { groupBy } from '../group-by.ts';
import { gateRun, nothingExamined, urgencyOf } from '../results/gate.ts';
import type { Report } from '../results/report.ts';
import { verdicts } from '../results/result.ts';
import { waiverCheck } from '../results/waiver.ts';

/** A report and its file. Errors name the file. */
export interface FromFile {
  readonly file: string;
  readonly report: Report;
}

/** Milliseconds. All parts of one run start within this time. */
const maxApart = 24 * 3_600_000;

/**
 * Joins the parts of each run, and returns one report for each cluster. If a part or a cluster is missing, the exit
 * code is never 0.
 *
 * @throws KubefaultError if a part belongs to another run, or if a part or a run is given twice.
 */
export function mergeReports(all: readonly FromFile[]): readonly Report[] {
  const whole = all.map(({ report }) => report).filter(({ shard }) => !shard);
  const parts = groupBy(
    all.filter(({ report }) => report.shard),
    ({ report: { cluster, fleet } }) => JSON.stringify([cluster, fleet?.context]),
  );
  const merged = [...parts.values()].map(mergeParts);
  assertNoRunTwice(all);
  const reports = [...whole, ...merged];
  return [...reports, ...missingClusters(reports)];
}

/** Refuses a whole run that another file contains too. `mergeParts` refuses parts that are given twice. */
function assertNoRunTwice(all: readonly FromFile[]): void {
  const runs = new Set<string>();
  for (const { file, report } of all) {
    const { target, started, ended, fleet, shard } = report;
    const run = JSON.stringify([target, started, ended, fleet?.context]);
    if (!shard && runs.has(run)) throw refused(file, `another file contains the same run: ${target}, ${started}`);
    runs.add(run);
  }
}

/** Joins all parts of one run that were given. */
function mergeParts(parts: readonly FromFile[]): Report {
  const ordered = parts.toSorted((a, b) => (a.report.shard?.index ?? 0) - (b.report.shard?.index ?? 0));
  const [first] = ordered;
  if (!first) throw new Error('there is no part');
  for (const [i, part] of ordered.entries())
    for (const earlierPart of ordered.slice(0, i)) assertSameRun(earlierPart, part);
  const reports = ordered.map(({ report }) => report);
  const { shard, ...about } = first.report;
  const { failOn, failOnNew: onlyNew, profile } = about;

  const checks = checksOf(ordered);
  const missing = missingParts(reports);
  const absent = absentOf(reports, missing);
  const nothing = absent.length > 0 ? undefined : nothingExamined(checks, { failOn, onlyNew, profile });
  if (nothing !== undefined) absent.push(nothing);

  const notes = [...new Set(reports.flatMap(report => report.notes))];
  const count = shard?.of ?? 0;
  if (count > 1)
    notes.push(`Merged from ${count - missing.length} of ${count} parts: causes were determined within each part.`);

  const clusterUid = reports.find(report => report.clusterUid !== undefined)?.clusterUid;
  // The evidence of the whole run is only as new as that of the oldest part.
  const asOf = reports.flatMap(report => report.asOf ?? []).toSorted()[0];
  return {
    ...about,
    ...(clusterUid !== undefined && { clusterUid }),
    started: reports.map(({ started }) => started).toSorted()[0] ?? about.started,
    ended:
      reports
        .map(({ ended }) => ended)
        .toSorted()
        .at(-1) ?? about.ended,
    ...(asOf !== undefined && { asOf }),
    ...gateRun(checks, { failOn, onlyNew, absent }),
    interrupted: reports.some(({ interrupted }) => interrupted),
    notes,
    checks,
    causes: causesOf(reports, about),
    notSelected: notSelectedOf(reports),
    ledger: ledgerOf(reports),
  };
}

/** The numbers of the parts without a report. Parts are counted from 1. */
function missingParts(reports: readonly Report[]): readonly number[] {
  const present = reports.map(({ shard }) => shard?.index);
  const all = Array.from({ length: reports[0]?.shard?.of ?? 0 }, (_, i) => i + 1);
  return all.filter(index => !present.includes(index));
}

/** What is missing in a run, one sentence each: parts of the cluster, and parts of the run. */
function absentOf(reports: readonly Report[], missing: readonly number[]): string[] {
  const count = reports[0]?.shard?.of ?? 0;
  const interrupted = reports.filter(report => report.interrupted);
  return [
    ...new Set(reports.flatMap(({ absent = [] }) => absent)),
    ...interrupted.map(({ shard }) => `part ${shard?.index} of ${count} was interrupted`),
    ...missing.map(index => `part ${index} of ${count} is missing: its checks have no results`),
  ];
}

/** The checks that ran in none of the reports that are joined. */
function notSelectedOf(reports: readonly Report[]): Report['notSelected'] {
  const ran = new Set(reports.flatMap(({ checks }) => checks.map(({ check }) => check.id)));
  const byCheck = new Map(
    reports.flatMap(({ notSelected }) => notSelected.map(entry => [entry.check, entry] as const)),
  );
  return [...byCheck.values()].filter(({ check }) => !ran.has(check)).toSorted((a, b) => compare(a.check, b.check));
}

/** Refuses parts of different runs, because a check that ran in neither part would go unnoticed. */
function assertSameRun(first: FromFile, other: FromFile): void {
  const [a, b] = [first.report, other.report];
  const fields: readonly (readonly [name: string, ofA: unknown, ofB: unknown])[] = [
    ['the checks', a.bundle, b.bundle],
    ['failOn', a.failOn, b.failOn],
    ['failOnNew', a.failOnNew, b.failOnNew],
    ['the namespaces', a.namespaces, b.namespaces],
    ['the examined objects', a.scope, b.scope],
    ['the profile', a.profile, b.profile],
    ['the number of parts', a.shard?.of, b.shard?.of],
    // A part that could not see the uid fits every cluster.
    ['the cluster', a.clusterUid ?? b.clusterUid, b.clusterUid ?? a.clusterUid],
  ];
  for (const [name, ofA, ofB] of fields) {
    const [expected, found] = [JSON.stringify(ofA), JSON.stringify(ofB)];
    if (found !== expected)
      throw refused(
        other.file,
        `the report is not from the same run as ${first.file}: ${name} ${found}, and not ${expected}`,
      );
  }
  if (a.shard?.index === b.shard?.index)
    throw refused(other.file, `part ${b.shard?.index} of ${a.cluster} is in ${first.file} as well`);
  if (Math.abs(Date.parse(a.started) - Date.parse(b.started)) > maxApart)
    throw refused(
      other.file,
      `the report is not from the same run as ${first.file}: the runs started more than a day apart`,
    );
}

type ReportedCheck = Report['checks'][number];

/**
 * The checks of all parts.
 *
 * @throws KubefaultError if a check is in two parts. Only the check of the waivers runs in every part.
 */
function checksOf(parts: readonly FromFile[]): readonly ReportedCheck[] {
  const byId = new Map<string, ReportedCheck>();
  for (const { file, report } of parts)
    for (const result of report.checks) {
      const { id } = result.check;
      const earlier = byId.get(id);
      if (earlier && id !== waiverCheck)
        throw refused(file, `the check ${id} is in another part as well: the parts were sharded differently`);
      byId.set(id, earlier ? joinResults(earlier, result) : result);
    }
  return [...byId.values()].toSorted((a, b) => compare(a.check.id, b.check.id));
}

/** Joins two results of one check. The worse verdict counts. */
function joinResults(a: ReportedCheck, b: ReportedCheck): ReportedCheck {
  const ids = new Set(a.findings.map(({ id }) => id));
  // The worst verdict comes first in the list.
  const worse = verdicts.indexOf(a.verdict) <= verdicts.indexOf(b.verdict) ? a : b;
  return {
    ...worse,
    gate: a.gate === 'blocks' || b.gate === 'blocks' ? 'blocks' : 'ok',
    examined: Math.max(a.examined, b.examined),
    findings: [...a.findings, ...b.findings.filter(({ id }) => !ids.has(id))],
    gaps: [...a.gaps, ...b.gaps],
    undecided: [...a.undecided, ...b.undecided],
  };
}

/**
 * Joins the causes of all parts of a report. If several parts have the same cause, the first one is kept. The most
 * urgent cause comes first. A cause is as urgent as the most urgent finding that it explains.
 */
function causesOf(
  reports: readonly Report[],
  { failOn, failOnNew }: Pick<Report, 'failOn' | 'failOnNew'>,
): Report['causes'] {
  const allFindings = reports.flatMap(({ checks }) => checks.flatMap(({ findings }) => findings));
  const findings = new Map(allFindings.map(finding => [finding.id, finding]));
  const allCauses = reports.flatMap(({ causes }) => causes);
  const byFinding = new Map(allCauses.toReversed().map(cause => [cause.finding, cause]));
  const uniqueCauses = allCauses.filter(cause => byFinding.get(cause.finding) === cause);
  // 0 is the most urgent rank.
  const rankOf = ({ finding, explains }: (typeof allCauses)[number]): number =>
    Math.min(
      ...[finding, ...explains.map(effect => effect.finding)].map(id => urgencyOf(findings.get(id), failOn, failOnNew)),
    );
  return uniqueCauses.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** Joins what all parts have read. Several parts can read the same resource. A gap of one part is a gap of the run. */
function ledgerOf(reports: readonly Report[]): Report['ledger'] {
  const allReads = reports.flatMap(({ ledger }) => ledger);
  const byResource = groupBy(allReads, ({ resource }) => resource);
  const joined = [...byResource].map(([resource, reads]) => {
    const allGaps = reads.flatMap(({ gaps }) => gaps);
    const uniqueGaps = new Map(allGaps.map(gap => [JSON.stringify(gap), gap]));
    return { resource, count: Math.max(...reads.map(({ count }) => count)), gaps: [...uniqueGaps.values()] };
  });
  return joined.toSorted((a, b) => compare(a.resource, b.resource));
}

/** Returns an empty report with exit code 3 for each cluster of the fleet without a report. */
function missingClusters(reports: readonly Report[]): readonly Report[] {
  const fleets = reports.flatMap(report => (report.fleet ? [{ report, fleet: report.fleet }] : []));
  const present = new Set(fleets.map(({ fleet }) => fleet.context));
  const expected = new Map(
    fleets.flatMap(({ report, fleet }) => fleet.contexts.map(context => [context, report] as const)),
  );
  return [...expected]
    .filter(([context]) => !present.has(context))
    .map(([context, { schemaVersion, failOn, started, ended, untrusted }]): Report => {
      const absent = [`no report of context ${context} was given: this cluster has no results`];
      return {
        $schema: 'urn:kubefault:report:1',
        schemaVersion,
        target: `context ${context}`,
        cluster: context,
        started,
        ended,
        bundle: [],
        failOn,
        ...gateRun([], { failOn, absent }),
        absent,
        notes: [],
        checks: [],
        causes: [],
        notSelected: [],
        ledger: [],
        untrusted,
      };
    });
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** The error for a report that cannot be merged. */
const refused = (file: string, reason: string): Error => failure('ERR_INPUT', { file, reason });
