import { Deployment, Node, ownerOf, Pod } from '../resources/index.ts';
import type { Taint } from '../resources/taints.ts';
import type { Repair } from './commands.ts';
import { condition, isLive, type PodController } from './pods.ts';
import type { Reader } from './reader.ts';
import { changePods, patch, workloadOf } from './repairs.ts';
import { allowsNode, isToleratedByDefault, untolerated } from './scheduling.ts';
import { mayBeUnavailable, type PodSpec, podSpecOf } from './workloads.ts';

/** Lets Pods tolerate these taints too: see `changePods`. */
export function tolerate(object: Pod | PodController, taints: readonly Taint[]): Repair {
  // A patch replaces the whole list. The API server adds its default tolerations to each new Pod again.
  const own = (podSpecOf(object)?.tolerations ?? []).filter(
    toleration => !(object.kind === 'Pod' && isToleratedByDefault(toleration) && toleration.tolerationSeconds === 300),
  );
  const added = taints.map(({ key, value, effect }) => ({
    key,
    ...(value ? { value } : { operator: 'Exists' }),
    effect,
  }));
  return changePods(object, { tolerations: [...own, ...added] });
}

/** Lets a rolling update stop an old Pod before a new Pod is available. */
export const stopOldPodFirst = (deployment: Deployment): Repair => ({
  fix: patch(deployment, { spec: { strategy: { rollingUpdate: { maxUnavailable: 1 } } } }),
  warning:
    (deployment.spec?.replicas ?? 1) > 1
      ? 'One Pod fewer serves during each update.'
      : 'No Pod serves during each update.',
});

/** Would a Pod with one spec fit into the room that a Pod with the other spec leaves? */
export const needSameRoom = (a: PodSpec = {}, b: PodSpec = {}): boolean => roomOf(a) === roomOf(b);

const roomOf = (spec: PodSpec): string =>
  JSON.stringify([
    [spec.nodeSelector, spec.affinity, spec.topologySpreadConstraints, spec.priorityClassName, spec.resources],
    [...(spec.initContainers ?? []), ...(spec.containers ?? [])].map(({ resources, ports }) => [resources, ports]),
    spec.volumes?.flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim ?? []),
  ]);

/** The scheduler has these words for what an old Pod can hold. */
const heldByPod = /anti-affinity rules|free ports|Insufficient|ReadWriteOncePod/;

/**
 * Repairs a rollout whose new Pod waits for the room of an old Pod. Undefined: the new Pod would not fit there either, so
 * that stopping the old Pod would only cause an outage.
 */
export function makeRoomForRollout(
  pod: Pod,
  { get, list }: Pick<Reader<typeof Deployment | typeof Pod | typeof Node>, 'get' | 'list'>,
): Repair | undefined {
  const workload = workloadOf(pod);
  const message = condition(pod, 'PodScheduled')?.message ?? '';
  if (workload.kind !== 'Deployment' || !heldByPod.test(message) || /pod affinity rules/.test(message))
    return undefined;
  const deployment = get(Deployment, workload);
  if (!deployment || deployment.spec?.strategy?.type === 'Recreate' || mayBeUnavailable(deployment) > 0)
    return undefined;
  const { replicas = 1, selector } = deployment.spec ?? {};
  const labels = { matchLabels: selector?.matchLabels };
  const placed = list(Pod, { namespace: workload.namespace, labels }).filter(
    other => isLive(other) && other.spec?.nodeName && workloadOf(other).name === workload.name,
  );
  const leavesRoom = (old: Pod): boolean => {
    if (ownerOf(old)?.name === ownerOf(pod)?.name || !needSameRoom(old.spec, pod.spec)) return false;
    const node = get(Node, { name: old.spec?.nodeName ?? '' });
    return node !== undefined && allowsNode(pod, node) && untolerated(pod, node).length === 0;
  };
  return placed.length >= replicas && placed.some(leavesRoom) ? stopOldPodFirst(deployment) : undefined;
}
