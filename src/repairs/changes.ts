import type { AnyObject } from '../evidence/table.ts';
import type { ManagedField, Pod } from '../resources/index.ts';
import { toRef } from '../resources/to-ref.ts';
import type { Change, ChangedField } from '../results/result.ts';
import type { Repair } from '../sdk/commands.ts';
import { ifSeen } from '../sdk/define-check.ts';
import { containerStatuses, isReady } from '../sdk/pods.ts';
import { jsonPatch } from '../sdk/repairs.ts';
import { differences, touches } from './differences.ts';
import {
  changesBetween,
  hasFailed,
  isRolling,
  type Lister,
  type Revision,
  type RollingWorkload,
  replaceLeftBehind,
  revisionsOf,
  undo,
} from './revisions.ts';

/** A finding, for the search for its change. */
export interface Symptom {
  /** The objects that may have been changed. The object of the finding, or its controller, comes first. */
  readonly objects: readonly AnyObject[];
  /** The Pods that have the problem. */
  readonly pods: readonly Pod[];
  /** Fields whose change can cause the problem. */
  readonly fields: readonly string[];
  readonly container: string | undefined;
  /** When the problem began, or else the time of the evidence. Milliseconds since the epoch. */
  readonly since: number;
  /** `since` is only the latest of many crashes. */
  readonly recurs: boolean;
}

/** The evidence of earlier states. */
export interface Past {
  readonly list: Lister;
  /** The object as `--history` shows it. */
  readonly earlier: (object: AnyObject) => AnyObject | undefined;
}

export interface FoundChange {
  readonly change: Change;
  /** Has the change touched a field that can cause the problem? */
  readonly touchesProblem: boolean;
  readonly undo?: Repair | undefined;
}

const minute = 60_000;
const maxFields = 10;

/** The change that most likely matters: the first that touches the problem, or else the first shortly before it. */
export function changeOf(problem: Symptom, past: Past): FoundChange | undefined {
  const found = problem.objects.flatMap(
    object =>
      ifSeen(
        () =>
          (isRolling(object) ? ofRevisions(object, problem, past.list) : undefined) ??
          ofStates(object, problem, past) ??
          ofWriter(object),
      ) ?? [],
  );
  return (
    found.find(({ touchesProblem }) => touchesProblem) ??
    found.find(({ change }) => change.source === 'history' || cameShortlyBefore(change.at, problem))
  );
}

/** Did the problem begin with the change? The kubelet restarts a crashing container at least every five minutes. */
function cameShortlyBefore(at: string | undefined, { since, recurs, pods }: Symptom): boolean {
  const restarts = Math.max(0, ...pods.flatMap(containerStatuses).map(({ restartCount = 0 }) => restartCount));
  const earliest = since - (recurs ? restarts * 6 * minute : 0);
  const time = Date.parse(at ?? '');
  return time >= earliest - 15 * minute && time <= since + minute;
}

/** Puts the fields first that can cause the problem. */
function ranked(
  all: readonly ChangedField[],
  { fields, container }: Symptom,
): Pick<Change, 'fields' | 'count'> & { readonly touching: readonly ChangedField[] } {
  const touching = all.filter(field => touches(field, fields, container));
  return { touching, fields: [...new Set([...touching, ...all])].slice(0, maxFields), count: all.length };
}

/** Compares the latest revision with the last revision that has a Ready Pod, or else with the revision before. */
function ofRevisions(workload: RollingWorkload, problem: Symptom, list: Lister): FoundChange | undefined {
  const [current, ...older] = revisionsOf(workload, list);
  const ready = older.find(({ pods }) => pods.some(isReady));
  const earlier = ready ?? older[0];
  if (!current || !earlier) return undefined;
  const { touching, ...changed } = ranked(changesBetween(earlier, current), problem);
  const { creationTimestamp: created, annotations } = current.object.metadata;
  // After a rollback, the controller uses an old revision again.
  const isReused =
    annotations?.['deployment.kubernetes.io/revision-history'] !== undefined ||
    older.some(({ object }) => (object.metadata.creationTimestamp ?? '') > (created ?? ''));
  const writers = writersOf(workload);
  const writer = isReused ? writers[0] : writers.find(({ time }) => wroteRevision(time, current, older));
  const revision = { from: earlier.number, to: current.number, isFromReady: ready !== undefined };
  const change: Change = {
    on: toRef(workload),
    source: 'revision',
    ...written(writer, isReused ? undefined : created),
    revision,
    ...changed,
  };

  const failedAlike = earlier.pods.some(pod => problem.pods.includes(pod)) || hasFailed(earlier, list);
  const isOfOtherRevision =
    older.some(({ pods }) => pods.some(pod => problem.pods.includes(pod))) &&
    !current.pods.some(pod => problem.pods.includes(pod));
  const leftBehind = isOfOtherRevision && touching.length > 0 && replaceLeftBehind(workload, earlier, problem.pods);
  if (leftBehind) return { change, touchesProblem: true, undo: leftBehind };
  // A revision that has worked for weeks is not the cause of a new problem.
  const touchesProblem =
    touching.length > 0 && !isOfOtherRevision && (revision.isFromReady || cameShortlyBefore(change.at, problem));
  const canUndo = touchesProblem && !failedAlike;
  return {
    change,
    touchesProblem,
    undo: canUndo ? undo(workload, earlier, current, touching.length < changed.count) : undefined,
  };
}

/** A manager that only removes fields leaves no entry. The entry of the revision before must not stand in for it. */
function wroteRevision(time: string | undefined, current: Revision, [previous]: readonly Revision[]): boolean {
  const after = (revision: Revision | undefined): number =>
    Date.parse(time ?? '') - Date.parse(revision?.object.metadata.creationTimestamp ?? '');
  return after(previous) > 0 && Math.abs(after(current)) <= minute;
}

/** Fields of an object that are no part of its wanted state. */
const notWanted = new Set(['apiVersion', 'kind', 'metadata', 'status', 'applied']);
const wantedPart = (object: object): object =>
  Object.defineProperties(
    {},
    Object.fromEntries(Object.entries(Object.getOwnPropertyDescriptors(object)).filter(([key]) => !notWanted.has(key))),
  );

/** Compares an object with an earlier recording, or else with its last applied configuration. */
function ofStates(object: AnyObject, problem: Symptom, { earlier }: Past): FoundChange | undefined {
  if (object.kind === 'Pod') return undefined;
  const states = [
    { source: 'history', state: earlier(object) },
    { source: 'last-applied', state: (object as { readonly applied?: object }).applied },
  ] as const;
  for (const { source, state } of states) {
    // The API server adds defaults to a manifest, but not to its selectors.
    const all = (state ? differences(wantedPart(state), wantedPart(object)) : []).filter(
      ({ path, from }) => source === 'history' || from !== undefined || /\.(?:selector|matchLabels)\./.test(path),
    );
    if (!state || all.length === 0) continue;
    const { touching, ...changed } = ranked(all, problem);
    const change: Change = { on: toRef(object), source, ...written(writersOf(object)[0]), ...changed };
    return { change, touchesProblem: touching.length > 0, undo: ifSeen(() => restore(object, state, touching)) };
  }
  return undefined;
}

/** Writes back the parts of an earlier state that have these fields, such as `spec.selector`. Throws if a part is masked. */
function restore(object: AnyObject, state: object, fields: readonly ChangedField[]): Repair | undefined {
  const parts = new Set(fields.map(({ path }) => /^(?:spec\.)?[^.[]+/.exec(path)?.[0] ?? ''));
  const operations = [...parts].map(part => {
    const path = part.split('.');
    const value = path.reduce((outer: any, key) => outer?.[key], state) as unknown;
    return { op: value === undefined ? 'remove' : 'add', path, value } as const;
  });
  const warning = `Writes back the whole of ${[...parts].join(' and ')}.`;
  return operations.length > 0 ? { fix: jsonPatch(object, ...operations), warning } : undefined;
}

/** Says who wrote an object last after its creation. */
function ofWriter(object: AnyObject): FoundChange | undefined {
  const [writer] = writersOf(object);
  const isChange = Date.parse(writer?.time ?? '') > Date.parse(object.metadata.creationTimestamp ?? '') + 1_000;
  if (!isChange) return undefined;
  const change: Change = { on: toRef(object), source: 'managedFields', ...written(writer), fields: [], count: 0 };
  return { change, touchesProblem: false };
}

/** Components of Kubernetes write objects as a result of a problem, such as the taints of a lost Node. */
const components = /^(?:kube-(?:controller-manager|scheduler|apiserver)|kubelet|k3s|rke2|.*cloud-controller-manager)$/;

/** The managers that wrote the wanted state of an object, the latest first. */
const writersOf = ({ metadata }: AnyObject): readonly ManagedField[] =>
  (metadata.managedFields ?? [])
    .filter(
      ({ manager = '', owns, subresource }) =>
        !subresource && !components.test(manager) && owns.some(field => !notWanted.has(field)),
    )
    .toSorted((a, b) => Date.parse(a.time ?? '') - Date.parse(b.time ?? ''))
    .toReversed();

const written = (writer: ManagedField | undefined, at = writer?.time): Pick<Change, 'at' | 'by'> => ({
  ...(at !== undefined && { at }),
  ...(writer?.manager !== undefined && { by: writer.manager }),
});
