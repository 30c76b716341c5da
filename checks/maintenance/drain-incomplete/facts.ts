import { EventsOf } from 'kubefault/documents';
import { type Node, Pod, PodDisruptionBudget } from 'kubefault/resources';
import {
  condition,
  covers,
  formatEvent,
  formatRef,
  isBeingDeleted,
  isFinished,
  ownerOf,
  type Reader,
  staysOnNode,
  toRef,
} from 'kubefault/sdk';

export const budgetsOver = (
  pod: Pod,
  { list }: Pick<Reader<typeof PodDisruptionBudget>, 'list'>,
): readonly PodDisruptionBudget[] =>
  list(PodDisruptionBudget, { namespace: pod.metadata.namespace }).filter(budget => covers(budget, pod));

export const evictable = (pod: Pod): boolean => !isFinished(pod) && !staysOnNode(pod);

/**
 * The times when Pods were evicted (RFC 3339). The API server records the time on each Pod. Undefined: the time is
 * unknown.
 * https://kubernetes.io/docs/concepts/workloads/pods/disruptions/#pod-disruption-conditions
 */
export const evictionsOf = (pods: readonly Pod[]): readonly (string | undefined)[] =>
  pods.flatMap(pod => {
    const { status, reason, lastTransitionTime } = condition(pod, 'DisruptionTarget') ?? {};
    return status === 'True' && reason === 'EvictionByEvictionAPI' ? [lastTransitionTime] : [];
  });

/** Why a Pod remains on its Node: `covered by PodDisruptionBudget web, which allows no eviction`. */
export function whyItStays(pod: Pod, budgets: readonly PodDisruptionBudget[]): string {
  const names = budgets.map(({ metadata }) => metadata.name).join(', ');
  const blocking = budgets.filter(({ status }) => !status?.disruptionsAllowed);
  if (isBeingDeleted(pod)) return 'still Terminating';
  if (budgets.length > 1) return `covered by several PodDisruptionBudgets (${names})`;
  if (blocking[0]) return `covered by PodDisruptionBudget ${names}, which allows no eviction`;
  if (!ownerOf(pod)) return 'has no controller, so kubectl drain needs --force';
  if (pod.spec?.volumes?.some(({ emptyDir }) => emptyDir))
    return 'has an emptyDir volume, so kubectl drain needs --delete-emptydir-data';
  return 'no visible reason';
}

/** Lines of evidence: why each Pod remains, and the last events of the Node. The draining program may write events. */
export function* linesOfDrain(
  node: Node,
  { list, read }: Pick<Reader<typeof Pod | typeof PodDisruptionBudget, typeof EventsOf>, 'list' | 'read'>,
): Iterable<string> {
  for (const pod of list(Pod, { node: node.metadata.name }).filter(evictable).slice(0, 10))
    yield `${formatRef(toRef(pod))}: ${whyItStays(pod, budgetsOver(pod, { list }))}`;
  for (const event of read(EventsOf, toRef(node)).slice(-3)) yield formatEvent(event);
}
