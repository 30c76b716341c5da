import type { Node, Pod, PodDisruptionBudget } from 'kubefault/resources';
import { command, isBeingDeleted, type Reader, type Repair } from 'kubefault/sdk';
import { budgetsOver, whyItStays } from './facts.ts';

/** Drains a Node that is being deleted, if nothing keeps its Pods. The maintenance of another Node may be over. */
export function repairOf(
  node: Node,
  remaining: readonly Pod[],
  reader: Pick<Reader<typeof PodDisruptionBudget>, 'list'>,
): Repair {
  const { name } = node.metadata;
  const look = command`kubectl get pods -A -o wide --field-selector spec.nodeName=${name}`;
  if (!isBeingDeleted(node) || remaining.some(pod => whyItStays(pod, budgetsOver(pod, reader)) !== 'no visible reason'))
    return { look };
  return {
    fix: command`kubectl drain ${name} --ignore-daemonsets --timeout=10m`,
    warning: 'Evicts the Pods of the Node.',
    look,
  };
}
