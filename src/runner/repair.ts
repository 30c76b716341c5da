import { type Earlier, earlier } from '../documents/earlier.ts';
import type { AnyObject, Table } from '../evidence/table.ts';
import { changeOf, type FoundChange, type Past, type Symptom } from '../repairs/changes.ts';
import { ownershipOf } from '../repairs/ownership.ts';
import { isComplete, type ReportedRepair, remedyOf } from '../repairs/remedy.ts';
import { deletes } from '../repairs/shell-line.ts';
import { withGroup } from '../resources/api-groups.ts';
import {
  type AnyResource,
  ControllerRevision,
  DaemonSet,
  Deployment,
  Pod,
  type Ref,
  ReplicaSet,
  StatefulSet,
} from '../resources/index.ts';
import { formatRef, toRef } from '../resources/to-ref.ts';
import type { Cause } from '../results/cause.ts';
import type { CheckResult, Finding } from '../results/result.ts';
import type { Repair } from '../sdk/commands.ts';
import { ifSeen } from '../sdk/define-check.ts';
import { workloadOf } from '../sdk/repairs.ts';
import type { Settings } from '../sdk/settings.ts';
import type { Evidence } from './collect.ts';
import type { ObjectFinding } from './examination.ts';
import type { ExaminedCheck } from './examine.ts';
import { groupedById } from './finding-id.ts';
import { ObjectIndex } from './object-index.ts';
import type { RunOptions } from './run-options.ts';

/** What a check has said about the repair of a finding. */
export const reportedRepair = ({
  repair,
  commands,
  data,
  on,
  object,
  standsAlone,
  confidence,
}: ObjectFinding): ReportedRepair => ({
  template: repair,
  commands,
  data,
  object: (object && ifSeen(() => withGroup(standsAlone ? on : workloadOf(object), object))) ?? on,
  isSuspected: confidence === 'suspected',
});

/** The member whose text and repair stand for all findings with one id. If one member is settled, the finding is settled. */
export const exampleOf = (members: readonly ObjectFinding[]): ObjectFinding | undefined =>
  members.find(({ state }) => state === 'settled') ?? members[0];

interface RepairOptions extends Pick<RunOptions, 'plan' | 'connection' | 'signal' | 'limit'> {
  readonly evidence: Evidence;
  readonly examined: readonly ExaminedCheck[];
  readonly causes: readonly Cause[];
  readonly settings?: Settings;
}

/** Adds to each finding what was changed, who manages its object, and the cluster to its commands. */
export async function withRepairs(
  results: readonly CheckResult[],
  run: RepairOptions,
): Promise<readonly CheckResult[]> {
  const { evidence, examined, causes, connection } = run;
  const groups = new Map(
    examined.flatMap(({ entry, examination }) => [...groupedById(entry.id, examination.reported)]),
  );
  // In a rehearsal, no change has done harm yet.
  const roots = new Set(run.settings?.rehearsal ? [] : causes.map(({ finding }) => finding));
  const rootFindings = results.flatMap(({ findings }) => findings.filter(({ id }) => roots.has(id)));
  await listRevisions(rootFindings, run);
  const { tables } = evidence;
  const { tableOf, find } = new ObjectIndex(tables);
  const historyOf = (ref: Ref): readonly Parameters<Evidence['documents']['find']>[0][] => {
    const table = run.plan.allowed.has('history') ? tableOf(ref) : undefined;
    return table ? [{ document: earlier(table.resource), key: { namespace: ref.namespace, name: ref.name } }] : [];
  };
  await evidence.fetch(rootFindings.flatMap(({ on, related }) => [on, ...related]).flatMap(historyOf));
  const past: Past = {
    list: (resource, where) =>
      ifSeen(() => tables.find(table => table.resource.id === resource.id)?.list(where) as never),
    earlier: object =>
      historyOf(toRef(object)).map(
        want => (evidence.documents.find(want)?.value as Earlier<AnyObject> | undefined)?.object,
      )[0],
  };
  const now = Math.max(...tables.map(({ at }) => at.from).filter(Number.isFinite));

  const causeOf = new Map(
    causes.flatMap(({ explains }) => explains.map(({ finding, by }) => [finding, groups.get(by)] as const)),
  );
  const supplied = new Map(
    [...groups.values()].map(group => [
      group,
      new Set(group.members.flatMap(({ supplies }) => supplies.map(formatRef))),
    ]),
  );

  function repaired(finding: Finding): Finding {
    const members = groups.get(finding.id)?.members ?? [];
    const example = exampleOf(members);
    if (!example) return finding;
    const links = referencesOf(example.object, tableOf(example.on));
    const { fix: _fix, look: _look, lookNode: _node, advice: _advice, repair: _repair, ...rest } = finding;
    const cause = causeOf.get(finding.id);
    // A Secret that is created by hand would keep its operator from creating the Secret.
    if (cause && [example.on, ...finding.related, ...links].some(ref => supplied.get(cause)?.has(formatRef(ref))))
      return {
        ...rest,
        ...remedyOf({ ...reportedRepair(example), commands: { advice: `Repair ${formatRef(cause.on)} first.` } }),
      };
    const reported = reportedRepair(example);
    const problem: Symptom = {
      objects: [reported.object, ...finding.related, ...links].flatMap(ref => find(ref) ?? []),
      pods: members.flatMap(({ on }) => (on.kind === 'Pod' ? ((find(on) as Pod | undefined) ?? []) : [])),
      fields: example.fields,
      container: example.data['container']?.toString(),
      since: Date.parse(example.since ?? '') || now,
      recurs: example.recurs,
    };
    // The repair of an effect is the repair of its cause.
    const found = roots.has(finding.id) ? changeOf(problem, past) : undefined;
    const commands = chooseRepair(example, found);
    const target = commands?.fix?.object;
    const managed =
      commands?.fix?.node === undefined ? find(target && target.kind !== 'Pod' ? target : reported.object) : undefined;
    const remedy = remedyOf({ ...reported, commands, ownership: managed && ownershipOf(managed) }, connection);
    return { ...rest, ...(found && { change: found.change }), ...remedy };
  }
  return results.map(result => ({ ...result, findings: result.findings.map(repaired) }));
}

/** The objects that an object names, such as the ConfigMaps of a Pod. */
function referencesOf(object: AnyObject | undefined, table: Table | undefined): readonly Ref[] {
  try {
    return (object && table?.resource.links?.(object).references) ?? [];
  } catch {
    // Reading a masked value throws. The function `links` of a plugin can throw too.
    return [];
  }
}

/** A revision that still runs is known to work. Otherwise, a complete command of the check changes less than an undo. */
function chooseRepair({ commands, confidence }: ObjectFinding, found: FoundChange | undefined): Repair | undefined {
  const fix = found?.undo?.fix;
  if (!fix || (confidence === 'suspected' && deletes(fix))) return commands;
  if (isComplete(commands) && !found.change.revision?.isFromReady) return commands;
  const isApplied =
    found.change.source === 'revision' && /^kubectl(?:-client-side-apply)?$/.test(found.change.by ?? '');
  const advice = isApplied ? 'Correct the manifest too, or the next apply repeats the change.' : undefined;
  return { ...found.undo, look: commands?.look, advice };
}

/** The lists that show the revisions of a workload, by its kind. */
const revisionLists: Readonly<Record<string, readonly AnyResource[]>> = {
  Deployment: [Deployment, ReplicaSet, Pod],
  StatefulSet: [StatefulSet, ControllerRevision, Pod],
  DaemonSet: [DaemonSet, ControllerRevision, Pod],
};

/** A run of a few checks has not read all these lists. A gap in them only means that no change is shown. */
async function listRevisions(findings: readonly Finding[], { evidence, signal, limit }: RepairOptions): Promise<void> {
  if (signal?.aborted || limit?.reached !== undefined) return;
  const listed = new Set(evidence.tables.map(({ resource }) => resource.id));
  const wanted = new Set(findings.flatMap(({ on }) => (on.group === undefined && revisionLists[on.kind]) || []));
  const missing = [...wanted].filter(({ id }) => !listed.has(id));
  if (missing.length > 0) await evidence.list(missing);
}
