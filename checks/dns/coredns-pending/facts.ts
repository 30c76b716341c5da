import { Node, type Pod } from 'kubefault/resources';
import { condition, containerStatuses, excerpt, type Reader, type Ref, toRef, untolerated } from 'kubefault/sdk';

/** The Node of a Pod. If the Pod has no Node, the Nodes with taints that the Pod does not tolerate. */
export const relatedNodes = (pod: Pod, { list }: Pick<Reader<typeof Node>, 'list'>): readonly Ref[] =>
  pod.spec?.nodeName
    ? [{ kind: 'Node', name: pod.spec.nodeName }]
    : list(Node)
        .filter(node => untolerated(pod, node).length > 0)
        .map(toRef);

/** Why a Pod is Pending, in the words of the scheduler or the kubelet. */
export function pendingReason(pod: Pod, node: Node | undefined): string {
  const name = pod.spec?.nodeName;
  if (!name) {
    const scheduled = condition(pod, 'PodScheduled');
    if (!scheduled) return 'no scheduler has tried to schedule the Pod';
    return `the Pod is unschedulable: ${excerpt(scheduled.message ?? scheduled.reason ?? 'no reason given')}`;
  }
  if (!node) return `its Node ${name} does not exist`;
  const ready = condition(node, 'Ready');
  if (ready?.status !== 'True')
    return `its Node ${name} is NotReady: ${excerpt(ready?.message ?? ready?.reason ?? 'no reason given')}`;
  const waits = containerStatuses(pod).flatMap(({ name, state }) =>
    state?.waiting ? `container ${name} is in ${state.waiting.reason ?? 'state Waiting'}` : [],
  );
  return `on Node ${name}, ${waits.join(', ') || 'the kubelet reports no waiting container'}`;
}
