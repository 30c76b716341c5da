import type { Node, Pod } from 'kubefault/resources';
import { allowsNode, command, describe, isCordoned, isReady, type Repair, untolerated } from 'kubefault/sdk';

/** Uncordons a Node of the volume, if nothing else keeps the Pod from this Node. */
export function repairOf(pod: Pod, near: readonly Node[]): Repair {
  const cordoned = near.find(
    node =>
      isCordoned(node) &&
      isReady(node) &&
      allowsNode(pod, node) &&
      untolerated(pod, node).every(({ key }) => key === 'node.kubernetes.io/unschedulable'),
  );
  if (!cordoned) return { look: describe(near[0] ?? pod) };
  return {
    fix: command`kubectl uncordon ${cordoned.metadata.name}`,
    warning: 'Run this only if the maintenance of the Node is over.',
  };
}
