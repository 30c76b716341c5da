import type { Pod } from 'kubefault/resources';
import { isReady, ownerOf, type Ref, toRef } from 'kubefault/sdk';

const isUnready = (pod: Pod): boolean => !isReady(pod);

/** The object whose events report why a healthy Pod is missing. If all Pods are Ready, their controller lacks a Pod. */
export function suspectAmong(pods: readonly Pod[]): Ref | undefined {
  const pod = pods.find(isUnready) ?? pods[0];
  return pod && ((isUnready(pod) ? undefined : ownerOf(pod)) ?? toRef(pod));
}

/** A PodDisruptionBudget can cover thousands of Pods. A finding names only this many Pods. */
const maxPods = 20;

/** The Pods that are not Ready, and the Nodes of all Pods. These Nodes cannot be drained for now. */
export function unhealthyAmong(pods: readonly Pod[]): readonly Ref[] {
  const unhealthy = pods.filter(isUnready);
  const nodes = new Set(pods.slice(0, maxPods).flatMap(({ spec }) => spec?.nodeName ?? []));
  return [...unhealthy.slice(0, maxPods).map(toRef), ...[...nodes].map(name => ({ kind: 'Node', name }))];
}
