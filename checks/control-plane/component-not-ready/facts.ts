import { Pod } from 'kubefault/resources';
import {
  componentOf,
  isBeingDeleted,
  isReady,
  type Reader,
  type Ref,
  staticComponents,
  withNodes,
} from 'kubefault/sdk';

/** The component that a Pod runs, or the prefix of its name. Undefined for etcd, which has its own checks. */
export function componentIn(pod: Pod, prefixes: readonly string[]): string | undefined {
  const component = componentOf(pod);
  if (component !== undefined) return component === 'etcd' ? undefined : component;
  const { namespace, name } = pod.metadata;
  return namespace === 'kube-system' ? prefixes.find(prefix => name.startsWith(prefix)) : undefined;
}

/** A finding names at most this many other Pods of the component. */
const maxPeers = 20;

/**
 * Is another Pod of the component Ready? `related` has the Pods of the component and of etcd, with their Nodes. Call
 * this function only for findings, because a proxy may have a Pod on every Node.
 */
export function peersOf(
  pod: Pod,
  prefixes: readonly string[],
  { derive, list }: Pick<Reader<typeof Pod>, 'derive' | 'list'>,
): { readonly isOneReady: boolean; readonly related: readonly Ref[] } {
  const { namespace, name } = pod.metadata;
  const others = list(Pod, { namespace }).filter(({ metadata }) => metadata.name !== name);
  const component = componentIn(pod, prefixes);
  const peers = others.filter(other => componentIn(other, prefixes) === component);
  const members = derive(staticComponents).get('etcd') ?? [];
  return {
    isOneReady: peers.some(peer => !isBeingDeleted(peer) && isReady(peer)),
    related: withNodes([pod, ...peers.slice(0, maxPeers), ...members]),
  };
}
