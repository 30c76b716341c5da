import { type Node, Pod } from 'kubefault/resources';
import {
  announcesRemoval,
  command,
  describe,
  formatRef,
  formatTaint,
  isControlPlaneNode,
  isReady,
  isTaintOfCondition,
  type Reader,
  type Repair,
  type Taint,
  tolerate,
  untolerated,
  withWarning,
  workloadOf,
} from 'kubefault/sdk';

const maxNodes = 10;

/** Controllers set these taints while a Node is broken, prepared or removed. The taints must stay, and keep Pods away. */
const isOfController = (taint: Taint): boolean =>
  isTaintOfCondition(taint) ||
  announcesRemoval(taint) ||
  /not-ready$|uninitialized$|out-of-service$|^karpenter\.sh\/|^eks\.amazonaws\.com\//.test(taint.key ?? '');

/**
 * If a Pod of the same workload runs on a Node without the toleration, the taint came later, and the command removes the
 * taint. If the Pod selects only tainted Nodes, the Pod lacks the toleration. Otherwise only a person can decide.
 */
export function repairOf(
  pod: Pod,
  suitable: readonly Node[],
  nodes: readonly Node[],
  { list }: Pick<Reader<typeof Pod>, 'list'>,
): Repair {
  const workers = suitable.filter(node => !isControlPlaneNode(node));
  const candidates = workers.length > 0 ? workers : suitable;
  const closed = candidates.filter(node => isReady(node) && !untolerated(pod, node).some(isOfController));
  const [first] = closed;
  const look = candidates[0] && describe(first ?? candidates[0]);
  if (!first) return { look };
  const taints = untolerated(pod, first);
  const taintsOn = (node: Node): string => untolerated(pod, node).map(formatTaint).join();
  const alike = closed.filter(node => taintsOn(node) === taintsOn(first)).slice(0, maxNodes);
  const workload = formatRef(workloadOf(pod));
  const cameLater = (node: Node): boolean =>
    list(Pod, { namespace: pod.metadata.namespace, node: node.metadata.name }).some(
      other => formatRef(workloadOf(other)) === workload && untolerated(other, node).length > 0,
    );
  if (alike.some(cameLater)) {
    const removals = taints.map(({ key, effect }) => `${key}:${effect}-`);
    return {
      fix: command`kubectl taint nodes ${alike.map(({ metadata }) => metadata.name)} ${removals}`,
      warning: 'Lets all Pods run on these Nodes.',
    };
  }
  const isSelected = nodes.some(node => untolerated(pod, node).length === 0);
  if (!isSelected) return { look };
  return withWarning(
    'Run the command only if the tainted Nodes are meant for these Pods, and are not in maintenance.',
    tolerate(pod, taints),
  );
}
