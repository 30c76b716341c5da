import type { Ref } from './resource.ts';
import type { Metadata } from './wire.ts';

/** The object that controls this object: its owner reference with `controller: true`. Undefined: there is none. */
export function ownerOf(object: { readonly metadata: Metadata }): Ref | undefined {
  const owner = object.metadata.ownerReferences?.find(reference => reference.controller);
  return owner?.kind && owner.name
    ? { kind: owner.kind, namespace: object.metadata.namespace, name: owner.name }
    : undefined;
}

/**
 * The Deployment above the owner of a Pod. ReplicaSet `web-5f7d` belongs to Deployment `web` if its Pods have the label
 * `pod-template-hash: 5f7d`. Undefined: the owner is not a ReplicaSet of a Deployment.
 * https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#pod-template-hash-label
 */
export const deploymentAbove = (owner: Ref, pod: { readonly metadata: Metadata }): Ref | undefined =>
  aboveReplicaSet(owner, pod.metadata.labels?.['pod-template-hash'], { kind: 'Deployment' });

/** The Rollout of Argo Rollouts above the owner of a Pod, like `deploymentAbove`. */
export const rolloutAbove = (owner: Ref, pod: { readonly metadata: Metadata }): Ref | undefined =>
  aboveReplicaSet(owner, pod.metadata.labels?.['rollouts-pod-template-hash'], {
    kind: 'Rollout',
    group: 'argoproj.io',
  });

const aboveReplicaSet = (
  { kind, namespace, name }: Ref,
  hash: string | undefined,
  type: Pick<Ref, 'kind' | 'group'>,
): Ref | undefined =>
  kind === 'ReplicaSet' && hash && name.endsWith(`-${hash}`)
    ? { ...type, namespace, name: name.slice(0, -hash.length - 1) }
    : undefined;
