import type { AnyObject } from '../evidence/table.ts';
import {
  type AnyResource,
  ControllerRevision,
  type DaemonSet,
  type Deployment,
  Event,
  Pod,
  ReplicaSet,
  type StatefulSet,
} from '../resources/index.ts';
import { toRef } from '../resources/to-ref.ts';
import type { Where } from '../resources/where.ts';
import type { ChangedField } from '../results/result.ts';
import type { Repair } from '../sdk/commands.ts';
import { command } from '../sdk/commands.ts';
import { isLive, isReady } from '../sdk/pods.ts';
import type { Of } from '../sdk/reader.ts';
import { differences, maskedFields } from './differences.ts';

/** Lists objects of the run. Undefined: the objects were not seen. */
export type Lister = <R extends AnyResource>(resource: R, where: Where) => readonly Of<R>[] | undefined;

export type RollingWorkload = Deployment | StatefulSet | DaemonSet;

export const isRolling = (object: AnyObject): object is RollingWorkload =>
  ['Deployment', 'StatefulSet', 'DaemonSet'].includes(object.kind);

/** A Pod template that a workload has or had. */
export interface Revision {
  readonly number: number;
  /** The ReplicaSet or the ControllerRevision. */
  readonly object: ReplicaSet | ControllerRevision;
  readonly template: object;
  readonly pods: readonly Pod[];
}

/** The revisions of a workload, the latest first. Empty if a revision or the Pods were not seen. */
export function revisionsOf(workload: RollingWorkload, list: Lister): readonly Revision[] {
  const { namespace } = workload.metadata;
  const owned = { namespace, owner: toRef(workload) };
  const revisions =
    workload.kind === 'Deployment'
      ? list(ReplicaSet, owned)?.map(object => ({
          number: Number(object.metadata.annotations?.['deployment.kubernetes.io/revision']),
          object,
          template: object.spec?.template,
          pods: list(Pod, { namespace, owner: toRef(object) })?.filter(isLive),
        }))
      : list(ControllerRevision, owned)?.map(object => ({
          number: Number(object.revision),
          object,
          template: object.template,
          // The label has the whole name in a StatefulSet, and the end of the name in a DaemonSet.
          pods: list(Pod, owned)?.filter(
            pod =>
              isLive(pod) && object.metadata.name.endsWith(pod.metadata.labels?.['controller-revision-hash'] ?? '/'),
          ),
        }));
  const isWhole = revisions?.every(({ number, template, pods }) => number > 0 && template && pods);
  return isWhole ? (revisions as readonly Revision[]).toSorted((a, b) => b.number - a.number) : [];
}

/** The fields of the template that differ between two revisions. */
export function changesBetween(earlier: Revision, later: Revision): readonly ChangedField[] {
  const fields = differences(earlier.template, later.template).filter(
    ({ path }) => path !== 'metadata.labels.pod-template-hash',
  );
  if (fields.length > 0) return fields;
  // Two revisions always differ. So the value of an environment variable has changed.
  const [first, ...others] = maskedFields(later.template);
  if (!first || others.length === 0) return first ? [first] : [];
  const [container = ''] = /^[^\]]*\]/.exec(first.path) ?? [];
  const isOneContainer = others.every(({ path }) => path.startsWith(container));
  return [{ ...first, path: `${isOneContainer ? container : 'spec.containers[*]'}.env[*].value` }];
}

/** Reasons of events that a Pod or a ReplicaSet gets if its template does not work. */
const failures = new Set([
  'BackOff',
  'Failed',
  'FailedCreate',
  'FailedPostStartHook',
  'InspectFailed',
  'ErrImageNeverPull',
]);

/** Does a revision without a Ready Pod show signs of failure? Its Pods may be gone, and their events still there. */
export function hasFailed({ object, pods }: Revision, list: Lister): boolean {
  if (pods.length > 0) return !pods.some(isReady);
  const { namespace, name } = object.metadata;
  return (list(Event, { namespace }) ?? []).some(
    ({ involvedObject, reason = '' }) => failures.has(reason) && `${involvedObject?.name}-`.startsWith(`${name}-`),
  );
}

/** Goes back to an earlier revision. Undefined: `kubectl rollout undo` refuses a paused Deployment. */
export function undo(
  workload: RollingWorkload,
  to: Revision,
  current: Revision,
  changesMore: boolean,
): Repair | undefined {
  if (workload.kind === 'Deployment' && workload.spec?.paused) return undefined;
  const back = command`kubectl rollout undo ${workload} --to-revision=${to.number}`;
  // A StatefulSet waits for a Pod that is not Ready, even if the template changes.
  // https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#forced-rollback
  const keepsPods =
    workload.kind === 'StatefulSet' ||
    (workload.kind === 'DaemonSet' && workload.spec?.updateStrategy?.type === 'OnDelete');
  const stuck = keepsPods ? current.pods.filter(pod => !isReady(pod)).map(({ metadata }) => metadata.name) : [];
  const fix =
    stuck.length > 0 ? command`${back} && kubectl delete pod ${stuck} -n ${workload.metadata.namespace ?? ''}` : back;
  const costs = [
    changesMore && `Also undoes the other changes since revision ${to.number}.`,
    (stuck.length > 0 || current.pods.some(isReady)) && `Replaces the Pods of revision ${current.number}.`,
  ].filter(Boolean);
  return { fix, warning: costs.join(' ') || undefined };
}

/**
 * Deletes the failing Pods of an earlier revision that a StatefulSet keeps although its template has been corrected.
 * Undefined: the controller replaces these Pods by itself, or a partition holds them back.
 */
export function replaceLeftBehind(
  workload: RollingWorkload,
  earlier: Revision,
  failing: readonly Pod[],
): Repair | undefined {
  if (workload.kind !== 'StatefulSet' || workload.spec?.updateStrategy?.rollingUpdate?.partition) return undefined;
  const names = earlier.pods.flatMap(pod => (failing.includes(pod) && !isReady(pod) ? pod.metadata.name : []));
  if (names.length === 0) return undefined;
  return {
    fix: command`kubectl delete pod ${names} -n ${workload.metadata.namespace ?? ''}`,
    warning: `Replaces the failing Pods of revision ${earlier.number}. A StatefulSet does not update a Pod that is not Ready.`,
  };
}
