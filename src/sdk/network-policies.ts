import type { V1NetworkPolicyPeer, V1NetworkPolicyPort } from '@kubernetes/client-node';
import { type LabelSelector, Namespace, type NetworkPolicy, type Pod, type Wire } from '../resources/index.ts';
import { matches } from '../resources/matches.ts';
import { isInCidr } from './parsing.ts';
import type { Reader } from './reader.ts';

/** One thing that a NetworkPolicy allows, in either direction. */
export interface AllowRule {
  /** The namespace of the policy. */
  readonly namespace: string;
  /** Empty: everybody. */
  readonly peers: readonly Wire<V1NetworkPolicyPeer>[];
  /** Empty: every port. */
  readonly ports: readonly Wire<V1NetworkPolicyPort>[];
}

/**
 * What a NetworkPolicy allows its Pods in one direction. Undefined: the policy says nothing about this direction.
 * https://kubernetes.io/docs/concepts/services-networking/network-policies/#networkpolicy-resource
 */
export function allowRules(
  { metadata: { namespace = '' }, spec = {} }: NetworkPolicy,
  direction: 'Ingress' | 'Egress',
): readonly AllowRule[] | undefined {
  const { policyTypes = ['Ingress', ...(spec.egress ? ['Egress'] : [])] } = spec;
  if (!policyTypes.includes(direction)) return undefined;
  return direction === 'Ingress'
    ? (spec.ingress ?? []).map(({ from: peers = [], ports = [] }) => ({ namespace, peers, ports }))
    : (spec.egress ?? []).map(({ to: peers = [], ports = [] }) => ({ namespace, peers, ports }));
}

/** Does a NetworkPolicy apply to the Pod? Pods on the network of their Node are out of reach for most networks. */
export const isUnderPolicy = (pod: Pod, { metadata, spec }: NetworkPolicy): boolean =>
  metadata.namespace === pod.metadata.namespace &&
  !pod.spec?.hostNetwork &&
  matches((spec?.podSelector ?? {}) as LabelSelector, pod.metadata.labels);

/** Does the rule allow this port of the Pod that is the destination? The number is that of the Pod, not of a Service. */
export const allowsPort = (
  { ports }: AllowRule,
  { port: wanted, protocol: wantedProtocol }: { readonly port: number; readonly protocol: string },
  { spec }: Pod,
): boolean =>
  ports.length === 0 ||
  ports.some(({ port, endPort, protocol = 'TCP' }) => {
    if (protocol !== wantedProtocol) return false;
    if (port === undefined) return true;
    if (typeof port === 'number') return port <= wanted && wanted <= (endPort ?? port);
    return (spec?.containers ?? []).some(({ ports = [] }) =>
      ports.some(named => named.name === port && named.containerPort === wanted),
    );
  });

/** Does the rule allow traffic to or from this Pod? */
export const allowsPod = (
  { namespace, peers }: AllowRule,
  { metadata, status }: Pod,
  { get }: Pick<Reader<typeof Namespace>, 'get'>,
): boolean =>
  peers.length === 0 ||
  peers.some(({ ipBlock, namespaceSelector, podSelector }) => {
    if (ipBlock) return (status?.podIPs ?? []).some(({ ip = '' }) => isInBlock(ip, ipBlock));
    const isInNamespace = namespaceSelector
      ? matches(namespaceSelector as LabelSelector, get(Namespace, { name: metadata.namespace ?? '' })?.metadata.labels)
      : metadata.namespace === namespace;
    return isInNamespace && matches((podSelector ?? {}) as LabelSelector, metadata.labels);
  });

/** Does the rule allow traffic to or from this IP address? */
export const allowsAddress = ({ peers }: AllowRule, address: string): boolean =>
  peers.length === 0 || peers.some(({ ipBlock }) => ipBlock !== undefined && isInBlock(address, ipBlock));

/** Is the address in the range, and in none of the ranges that are left out? */
const isInBlock = (address: string, { cidr = '', except = [] }: NonNullable<Wire<V1NetworkPolicyPeer>['ipBlock']>) =>
  isInCidr(address, cidr) === true && !except.some(range => isInCidr(address, range) === true);
