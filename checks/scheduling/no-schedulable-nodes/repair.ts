import type { Node } from 'kubefault/resources';
import {
  command,
  describe,
  inOrder,
  isControlPlaneNode,
  isTaintOfCondition,
  type Repair,
  repellingTaints,
} from 'kubefault/sdk';
import type { Refusal } from './facts.ts';

const maxNodes = 10;

/** The arguments of `kubectl taint` that remove the taints which a person has set. */
const removalsOf = (node: Node): readonly string[] =>
  repellingTaints(node).flatMap(taint => (isTaintOfCondition(taint) ? [] : `${taint.key}:${taint.effect}-`));

const closureOf = (node: Node): string => `${node.spec?.unschedulable === true} ${removalsOf(node).join()}`;

/** Opens the Nodes that a person has cordoned or tainted alike. The control plane stays tainted if there is a worker. */
export function openNodes(refusing: readonly Refusal[]): Repair | undefined {
  const workers = refusing.filter(({ node }) => !isControlPlaneNode(node));
  const candidates = workers.length > 0 ? workers : refusing;
  const closed = candidates.flatMap(({ node, isClosedByHand }) => (isClosedByHand ? node : []));
  const [first] = closed;
  if (!first) return candidates[0] && { look: describe(candidates[0].node) };
  const alike = closed.filter(node => closureOf(node) === closureOf(first));
  const names = alike.slice(0, maxNodes).map(({ metadata }) => metadata.name);
  const uncordon = command`kubectl uncordon ${names}`;
  const removals = removalsOf(first);
  if (removals.length === 0) return { fix: uncordon, warning: 'Ends the maintenance of these Nodes.' };
  // A taint that was set on all Nodes is also removed from the control plane, which keeps its own taint.
  const isTaintedAlike = (node: Node): boolean => removals.every(removal => removalsOf(node).includes(removal));
  const controlPlane = refusing.flatMap(({ node }) =>
    workers.length > 0 && isControlPlaneNode(node) && isTaintedAlike(node) ? node.metadata.name : [],
  );
  const untaint = command`kubectl taint nodes ${[...controlPlane, ...names]} ${removals}`;
  return {
    fix: first.spec?.unschedulable ? inOrder(untaint, uncordon) : untaint,
    warning: 'Lets all Pods run on these Nodes.',
  };
}
