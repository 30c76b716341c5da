import { PodLog } from '../documents/pod-log.ts';
import { EndpointSlice, type Node, Pod, type Ref } from '../resources/index.ts';
import { toRef } from '../resources/to-ref.ts';
import type { Relation } from '../results/cause.ts';
import { componentOf, hasFailedContainer, staticComponents } from './control-plane.ts';
import { prefetch } from './define-check.ts';
import { isControlPlaneNode } from './nodes.ts';
import { isReady } from './pods.ts';
import type { Reader } from './reader.ts';

/** The checks that say why a kubelet does not reach the API server. For use in `causedBy`, with `failedServersOn`. */
export const kubeletSilenced = {
  'control-plane/component-not-ready': 'related',
  'control-plane/component-error-logs': 'related',
  'etcd/member-unhealthy': 'related',
  'control-plane/static-pod-down': 'same-node',
  'access/cluster-certs-expiring': 'same-node',
  'access/kubelet-client-cert-expiring': 'same-node',
  'access/kubelet-client-cert-untrusted': 'same-node',
  'node/container-runtime-down': 'same-node',
  'node/kubelet-config-invalid': 'same-node',
  'node/kubelet-kubeconfig-wrong-server': 'same-node',
  'node/swap-enabled': 'same-node',
} as const satisfies Readonly<Record<string, Relation>>;

/** What other members of etcd say about a member. `refuses`: its machine answers, but etcd does not listen. */
export type MemberSeenByPeers =
  | { readonly state: 'connected' | 'unreachable' | 'unknown' }
  | { readonly state: 'refuses'; readonly peer: string; readonly address: string };

/** A member that misses a peer logs that every five seconds (rafthttp/probing_status.go). Milliseconds. */
const lastComplaints = 30_000;

/** Reads from the logs of the Ready members of etcd whether they reach a member whose kubelet does not report. */
export function memberSeenByPeers(
  member: Pod,
  { list, read }: Pick<Reader<typeof Pod, typeof PodLog>, 'list' | 'read'>,
): MemberSeenByPeers {
  const { namespace = '', name } = member.metadata;
  const ip = member.status?.podIP;
  const keys = list(Pod, { namespace })
    .filter(pod => componentOf(pod) === 'etcd' && pod.metadata.name !== name && isReady(pod))
    .filter(pod => pod.spec?.containers?.some(container => container.name === 'etcd'))
    .map(({ metadata }) => ({ namespace, pod: metadata.name, container: 'etcd' }));
  if (!ip || keys.length === 0) return { state: 'unknown' };
  prefetch(read, PodLog, keys);
  const lines = keys
    .flatMap(key => (read(PodLog, key)?.tail ?? []).map(line => ({ line, peer: key.pod })))
    .map(({ line, peer }) => ({ line, peer, time: Date.parse(line.at ?? '') }))
    .toSorted((a, b) => a.time - b.time);
  const end = lines.at(-1)?.time;
  if (end === undefined || lines.some(({ time }) => Number.isNaN(time))) return { state: 'unknown' };
  const host = ip.includes(':') ? `[${ip}]` : ip;
  const recent = lines.filter(({ time }) => time >= end - lastComplaints);
  const last = recent.findLast(({ line }) => line.text.includes(`dial tcp ${host}:`));
  // Not every complaint names the address, for example if the peer accepts connections and then hangs.
  if (!last)
    return { state: recent.some(({ line }) => /prober detected/.test(line.text)) ? 'unreachable' : 'connected' };
  const [, address] = /dial tcp (\S+): connect: connection refused/.exec(last.line.text) ?? [];
  return address ? { state: 'refuses', peer: last.peer, address } : { state: 'unreachable' };
}

/**
 * The static Pods of etcd and the API server that have failed on this Node, while its machine runs. With kubeadm, the
 * kubelet calls the API server on its own Node, and so goes silent with these Pods, often before it can report them.
 * https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-init/#feature-gates (ControlPlaneKubeletLocalMode)
 */
export function failedServersOn(
  node: Node,
  reader: Pick<Reader<typeof Pod | typeof EndpointSlice, typeof PodLog>, 'list' | 'read'>,
): readonly Ref[] {
  const pods = isControlPlaneNode(node) ? reader.list(Pod, { node: node.metadata.name }) : [];
  const [etcd, server] = ['etcd', 'kube-apiserver'].map(name => pods.find(pod => componentOf(pod) === name));
  const reported = [etcd, server].flatMap(pod => (pod && hasFailedContainer(pod) ? toRef(pod) : []));
  if (reported.length > 0 || !etcd) return reported;
  const { state } = memberSeenByPeers(etcd, reader);
  if (state === 'refuses') return [toRef(etcd)];
  return state === 'connected' && server && hasLeftEndpoints(server, reader) ? [toRef(server)] : [];
}

/** Does the Service kubernetes route to other API servers, but not to this one? Each renews its own endpoint. */
function hasLeftEndpoints(server: Pod, { list }: Pick<Reader<typeof Pod | typeof EndpointSlice>, 'list'>): boolean {
  const labels = { matchLabels: { 'kubernetes.io/service-name': 'kubernetes' } };
  const addresses = list(EndpointSlice, { namespace: 'default', labels })
    .flatMap(({ endpoints }) => endpoints ?? [])
    .flatMap(endpoint => endpoint.addresses ?? []);
  const isListed = ({ status }: Pod): boolean => addresses.includes(status?.podIP ?? '');
  return !isListed(server) && (staticComponents({ list }).get('kube-apiserver') ?? []).some(isListed);
}
