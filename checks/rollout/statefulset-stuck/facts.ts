import type { Pod, StatefulSet } from 'kubefault/resources';
import { condition, isBeingDeleted, isLive, isReady, lastWritten, later, type Ref } from 'kubefault/sdk';

/** One of the desired Pods of a StatefulSet. */
interface Ordinal {
  readonly name: string;
  /** Undefined: the Pod does not exist. */
  readonly object: Pod | undefined;
  /** True if the Pod is missing. Also true if the Pod has an old revision and no partition holds the Pod back. */
  readonly isOutdated: boolean;
}

/**
 * The desired Pods of a StatefulSet, lowest ordinal first. A partition of 2 holds back the first two Pods, even if the
 * ordinals start above 0.
 * https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#partitions
 */
export function ordinalsOf({ metadata, spec, status }: StatefulSet, pods: readonly Pod[]): readonly Ordinal[] {
  const { replicas = 1, ordinals, updateStrategy } = spec ?? {};
  const byName = new Map(pods.map(pod => [pod.metadata.name, pod]));
  return Array.from({ length: replicas }, (_, i) => {
    const name = `${metadata.name}-${(ordinals?.start ?? 0) + i}`;
    const object = byName.get(name);
    const isHeldBack = i < (updateStrategy?.rollingUpdate?.partition ?? 0);
    const isNew = object?.metadata.labels?.['controller-revision-hash'] === status?.updateRevision;
    return { name, object, isOutdated: !object || !(isNew || isHeldBack) };
  });
}

/**
 * The Pod that a StatefulSet waits for, and since when. Undefined: the StatefulSet is complete, or waits for no Pod.
 * - If the policy is OrderedReady, the lowest Pod that is missing or not Ready counts.
 * - If the policy is Parallel, a missing Pod counts first. During an update, the highest Pod that is not Ready counts
 *   next.
 * - If the strategy is OnDelete, the controller updates no Pod. The StatefulSet then waits only if a Pod is missing.
 * https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#deployment-and-scaling-guarantees
 */
export function blockerOf(
  { metadata, spec, status }: StatefulSet,
  ordinals: readonly Ordinal[],
): { readonly pod: Ordinal; readonly since: string | undefined } | undefined {
  const { type, rollingUpdate } = spec?.updateStrategy ?? {};
  // The controller changes currentRevision only after the last updated Pod has become Ready.
  const isUnfinished = !rollingUpdate?.partition && status?.currentRevision !== status?.updateRevision;
  const isUpdating = type !== 'OnDelete' && (isUnfinished || ordinals.some(({ isOutdated }) => isOutdated));
  const isShort = ordinals.some(({ object }) => !object);
  if (!isUpdating && !isShort) return undefined;
  const unready = ordinals.filter(({ object }) => !object || !isLive(object) || !isReady(object));
  const missing = unready.find(({ object }) => !object);
  // An old Pod that is not Ready does not block a Parallel update, because the controller replaces that Pod later.
  const isWaitedFor = ({ object }: Ordinal): boolean => {
    const revision = object?.metadata.labels?.['controller-revision-hash'];
    return !object || isBeingDeleted(object) || revision === undefined || revision === status?.updateRevision;
  };
  const pod = spec?.podManagementPolicy === 'Parallel' ? (missing ?? unready.findLast(isWaitedFor)) : unready[0];
  if (!pod) return undefined;
  if (pod.object) return { pod, since: unreadySince(pod.object) };
  // If a Pod disappears, the controller writes the status. Dumps without managedFields do not show when.
  const isDated = (metadata.managedFields?.length ?? 0) > 0;
  return { pod, since: isDated ? later(lastWritten(metadata, 'spec'), lastWritten(metadata, 'status')) : undefined };
}

/** If a Pod is being deleted, its deletionTimestamp is the end of the grace period. */
const unreadySince = (pod: Pod): string | undefined =>
  pod.metadata.deletionTimestamp ?? condition(pod, 'Ready')?.lastTransitionTime ?? pod.metadata.creationTimestamp;

/** The PersistentVolumeClaims that a StatefulSet creates for one of its Pods. */
export const claimsOfOrdinal = ({ metadata: { namespace }, spec }: StatefulSet, pod: string): readonly Ref[] =>
  (spec?.volumeClaimTemplates ?? []).flatMap(({ metadata }) =>
    metadata?.name ? [{ kind: 'PersistentVolumeClaim', namespace, name: `${metadata.name}-${pod}` }] : [],
  );
