import { causes, type PlacedFinding } from '../causes/causes.ts';
import { type ClusterObjects, placeOf } from '../causes/place.ts';
import type { AnyObject, Table } from '../evidence/table.ts';
import { groupBy } from '../group-by.ts';
import { withGroup } from '../resources/api-groups.ts';
import { type Links, ownerOf, type Pod, type Ref } from '../resources/index.ts';
import { matches } from '../resources/matches.ts';
import { formatRef, toRef } from '../resources/to-ref.ts';
import type { Cause } from '../results/cause.ts';
import { urgencyOf } from '../results/gate.ts';
import type { CheckResult } from '../results/result.ts';
import { isIncomplete } from '../results/verdict.ts';
import type { Message } from '../sdk/check.ts';
import { ifSeen } from '../sdk/define-check.ts';
import type { Settings } from '../sdk/settings.ts';
import { latest } from '../sdk/time.ts';
import type { Evidence } from './collect.ts';
import type { ExaminedCheck } from './examine.ts';
import { findingId } from './finding-id.ts';
import { ObjectIndex } from './object-index.ts';
import { causedByOf } from './registry.ts';
import type { RunOptions } from './run-options.ts';

interface ExplainOptions extends Pick<RunOptions, 'plan' | 'settings' | 'pending' | 'failOn' | 'onlyNew'> {
  readonly evidence: Evidence;
  readonly examined: readonly ExaminedCheck[];
  /** The results after the gate. */
  readonly results: readonly CheckResult[];
}

/** A run explains the same findings on the same evidence while it decides whether to wait, and again for its report. */
const placedOn = new WeakMap<Evidence['reader'], WeakMap<ExaminedCheck, readonly PlacedFinding[]>>();

/** Finds which findings of a run explain others. */
export function explain(run: ExplainOptions): readonly Cause[] {
  const { plan, pending = {}, results, failOn, onlyNew } = run;
  const index = new ObjectIndex(run.evidence.tables);
  const objects = objectsOf(run.evidence, index);
  const known = placedOn.get(run.evidence.reader) ?? new WeakMap<ExaminedCheck, readonly PlacedFinding[]>();
  placedOn.set(run.evidence.reader, known);
  const placed = run.examined.flatMap(check => {
    const found = known.get(check) ?? placedFindings(check, objects, index, run.settings);
    known.set(check, found);
    return found;
  });
  const placedIds = new Set(placed.map(({ finding }) => finding));
  // Findings about waivers, such as an expired waiver, come from no check and are on no object of the cluster.
  const others = results.flatMap(({ check, findings }) =>
    findings
      .filter(({ id }) => !placedIds.has(id))
      .map(({ id, on }) => ({
        finding: id,
        check: check.id,
        place: placeOf(on, on, [], objects),
        isNeededByOtherPods: false,
      })),
  );

  const findings = new Map(results.flatMap(result => result.findings.map(finding => [finding.id, finding] as const)));
  const causedBy = causedByOf(plan.registered);
  const completeChecks = new Set(results.filter(result => !isIncomplete(result)).map(({ check }) => check.id));
  return causes([...placed, ...others], {
    causedBy: check => causedBy.get(check) ?? pending[check]?.causedBy,
    sawEverything: check => completeChecks.has(check),
    objects,
    urgency: finding => urgencyOf(findings.get(finding), failOn, onlyNew),
  });
}

function placedFindings(
  { entry, examination }: ExaminedCheck,
  objects: ClusterObjects,
  { distinct }: ObjectIndex,
  settings: Settings,
): readonly PlacedFinding[] {
  return examination.reported.map(found => {
    const { id, on: controller } = findingId(entry.id, found);
    const { since, recurs, notCausedBy, object } = found;
    const on = (object && ifSeen(() => withGroup(found.on, object))) ?? found.on;
    return {
      finding: id,
      check: entry.id,
      since,
      recurs,
      isWarning: (entry.check.messages[found.message] as Message | undefined)?.isWarning === true,
      podCreated: latest([found.on, ...found.related].flatMap(ref => creationOfControlledPod(ref, objects) ?? [])),
      notCausedBy,
      place: Object.assign(placeOf(distinct(on), distinct(controller), found.related.map(distinct), objects), {
        supplies: found.supplies.map(ref => formatRef(distinct(ref))),
      }),
      isNeededByOtherPods: isNeededByOtherPods(object, settings),
    };
  });
}

/** When a controller created this Pod. Undefined for a static Pod, a Pod without a controller, and other objects. */
function creationOfControlledPod(ref: Ref, { find }: ClusterObjects): string | undefined {
  const pod = ref.kind === 'Pod' ? find(ref)?.object : undefined;
  return pod && ifSeen(() => ((ownerOf(pod)?.kind ?? 'Node') === 'Node' ? undefined : pod.metadata.creationTimestamp));
}

/** Gives the search for causes access to the objects that the run has read. */
function objectsOf({ tables }: Evidence, index: ObjectIndex): ClusterObjects {
  let byOwner: ReadonlyMap<string, readonly { readonly ref: Ref }[]> | undefined;
  const linksByObject = new Map<AnyObject, Links>();
  return {
    find: distinctRef => {
      const ref = distinctRef.kind.includes('.')
        ? { ...distinctRef, kind: distinctRef.kind.replace(/\..*/, '') }
        : distinctRef;
      const table = index.tableOf(ref);
      const object = table?.peek(ref);
      if (!table || !object) return undefined;
      const links = (): Links => {
        const found = linksByObject.get(object) ?? linksOf(table, object, index);
        linksByObject.set(object, found);
        return found;
      };
      return { object, links };
    },
    ownedBy: owner => {
      // Most runs never ask for owned objects. So this index is built when the first question comes.
      byOwner ??= groupBy(
        tables.flatMap(table => table.objects.flatMap(object => ownershipOf(table, object, index))),
        ownership => ownership.owner,
      );
      return (byOwner.get(owner) ?? []).map(({ ref }) => ref);
    },
    selectedBy: ({ kind, namespace, labels }) =>
      index
        .tablesOf({ kind })
        .filter(table => table.isWhole(namespace))
        .flatMap(table => table.list({ namespace, labels }).map(toRef)),
  };
}

/** The links of an object. The name of its owner is distinct. Throws if a link needs a masked value. */
function linksOf({ resource }: Table, object: AnyObject, { distinct }: ObjectIndex): Links {
  const links = resource.links?.(object) ?? (resource.custom ? { owner: ownerOf(object) } : {});
  const owner = links.owner && withGroup(links.owner, object);
  // Spreading the links would call their getters, which can throw.
  return owner?.group === undefined ? links : Object.create(links, { owner: { value: distinct(owner) } });
}

/** The owner of an object, with the object. Empty if the object has no owner, or if the owner cannot be read. */
function ownershipOf(
  table: Table,
  object: AnyObject,
  index: ObjectIndex,
): readonly { readonly owner: string; readonly ref: Ref }[] {
  try {
    const { owner } = linksOf(table, object, index);
    return owner ? [{ owner: formatRef(owner), ref: index.distinct(withGroup(toRef(object), object)) }] : [];
  } catch {
    // Reading a masked owner throws. The function `links` of a plugin can throw too.
    return [];
  }
}

/** Is the object a Pod of cluster DNS, or a Pod with `hostNetwork`, such as kube-proxy? */
function isNeededByOtherPods(object: AnyObject | undefined, { dns }: Settings): boolean {
  if (object?.kind !== 'Pod') return false;
  const { metadata, spec } = object as Pod;
  if (spec?.hostNetwork === true) return true;
  return metadata.namespace === dns.namespace && matches({ matchLabels: dns.labels }, metadata.labels);
}
