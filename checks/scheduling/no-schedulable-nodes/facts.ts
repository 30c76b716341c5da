import type { Node } from 'kubefault/resources';
import {
  condition,
  distributionOf,
  earliest,
  formatTaint,
  isReady,
  isTaintOfCondition,
  isToleratedByDefault,
  lastWritten,
  repellingTaints,
  type Taint,
} from 'kubefault/sdk';

const cordon = 'node.kubernetes.io/unschedulable';
const unready = /^node\.kubernetes\.io\/(not-ready|unreachable)$/;
/** Controllers set these taints while they prepare or remove a Node. */
const ofControllers =
  /ByClusterAutoscaler$|^karpenter\.sh\/|not-ready$|uninitialized$|out-of-service$|^eks\.amazonaws\.com\//;

/** Why a Node accepts no ordinary Pods. */
export interface Refusal {
  readonly node: Node;
  /** Continues after the name of a Node or a number of Nodes: `NotReady, cordoned`. */
  readonly reason: string;
  /** When the Node became unschedulable (RFC 3339). If a taint has no time, the last write to the spec counts. */
  readonly since: string | undefined;
  /** Would the Node accept ordinary Pods again if its condition were repaired, or if its cordon were removed? */
  readonly isOfCondition: boolean;
  /** Can the Node recover without help, for example after a restart of its kubelet? */
  readonly mayRecover: boolean;
  /** Is the Node Ready, and only cordoned or tainted by a person? */
  readonly isClosedByHand: boolean;
  /** A taint that a person can remove, as kubectl writes it. Undefined: the Node has no such taint. */
  readonly taint: string | undefined;
}

/**
 * Finds out why a Node accepts no ordinary Pods. Undefined: the Node is Ready and not cordoned, and ordinary Pods
 * tolerate all its taints. `tolerated` lists further taints that ordinary Pods tolerate, as `key` or `key=value`.
 */
export function refusalOf(node: Node, tolerated: readonly string[] = []): Refusal | undefined {
  const written = lastWritten(node.metadata, 'spec');
  const taints = repellingTaints(node).filter(taint => taint.key === cordon || !isTolerated(taint, tolerated));
  // Other reasons already name a cordon and a Node that is NotReady. So skip the taints for these states.
  const own = taints.filter(({ key = '' }) => key !== cordon && !unready.test(key));
  const reasons = [
    ...(isReady(node) ? [] : ['NotReady']),
    ...(taints.some(({ key }) => key === cordon) ? ['cordoned'] : []),
    ...(own.length > 0 ? [`tainted ${own.map(formatTaint).join(', ')}`] : []),
  ];
  if (reasons.length === 0 && taints.length === 0) return undefined;
  const times = [
    ...(isReady(node) ? [] : [condition(node, 'Ready')?.lastTransitionTime]),
    ...taints.map(({ timeAdded }) => timeAdded ?? written),
  ].filter(time => time !== undefined);
  return {
    node,
    reason: reasons.join(', ') || `tainted ${taints.map(formatTaint).join(', ')}`,
    since: earliest(times),
    isOfCondition: taints.every(isTaintOfCondition),
    mayRecover: taints.every(taint => isTaintOfCondition(taint) && taint.key !== cordon),
    isClosedByHand:
      isReady(node) && own.every(taint => !isTaintOfCondition(taint) && !ofControllers.test(taint.key ?? '')),
    taint: own.filter(taint => !isTaintOfCondition(taint)).map(formatTaint)[0],
  };
}

/**
 * Was the Node made for certain Pods, by a service that makes other Nodes for other Pods? Fargate makes a Node for each
 * Pod. Karpenter, also as part of EKS Auto Mode, can leave only a pool for system Pods while there are no workloads.
 */
export const isMadeOnDemand = ({ node, taint }: Refusal): boolean =>
  distributionOf(node).name === 'EKS Fargate' ||
  (node.metadata.labels?.['karpenter.sh/nodepool'] !== undefined && taint?.startsWith('CriticalAddonsOnly') === true);

function isTolerated(taint: Taint, tolerated: readonly string[]): boolean {
  const { key = '', value = '' } = taint;
  return isToleratedByDefault(taint) || tolerated.includes(key) || tolerated.includes(`${key}=${value}`);
}

/** Counts the Nodes for each reason: `2 NotReady; 1 cordoned`. */
export function countReasons(refusals: readonly Refusal[]): string {
  const counts = new Map<string, number>();
  for (const { reason } of refusals) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  return [...counts].map(([reason, count]) => `${count} ${reason}`).join('; ');
}
