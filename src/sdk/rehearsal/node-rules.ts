/** The filters of the scheduler that compare a Pod with one Node: taints, node affinity, volumes and host ports. */
import type { CSINode, Node, PersistentVolume, Pod } from '../../resources/index.ts';
import { tolerates } from '../../resources/taints.ts';
import { isBeingDeleted, isReady, lastingContainers } from '../pods.ts';
import { allowsNode, cordonTaint, formatTaint, matchesNodeSelector, untolerated } from '../scheduling.ts';
import { csiDriverOf } from '../storage.ts';
import { perPart } from '../text.ts';
import type { NodeInfo } from './model.ts';

/** Why a Node does not take a Pod. */
export interface Obstacle {
  readonly rule:
    | 'affinity'
    | 'anti-affinity'
    | 'attach-limit'
    | 'closed'
    | 'host-port'
    | 'node-affinity'
    | 'room'
    | 'spread'
    | 'taint'
    | 'volume';
  /** Reads on after `2 Nodes: `. */
  readonly text: string;
}

/** Undefined: the Node passes the filter. */
export type Filter = (node: NodeInfo) => Obstacle | undefined;

export const jsonOf = perPart((part: object) => JSON.stringify(part));

/**
 * Says why a Node refuses a Pod, whichever Pods run there. Undefined: the Node suits the Pod. `volumes` are the volumes
 * that the Pod keeps.
 */
export function obstacleOn(node: Node, pod: Pod, volumes: readonly PersistentVolume[] = []): Obstacle | undefined {
  if (!allowsNode(pod, node)) return { rule: 'node-affinity', text: 'nodeSelector or node affinity does not match' };
  const pinned = volumes.find(volume => !reaches(volume, node));
  if (pinned) return { rule: 'volume', text: `PersistentVolume ${pinned.metadata.name} cannot be used there` };
  if (!isReady(node) || isBeingDeleted(node)) return { rule: 'closed', text: 'NotReady or being deleted' };
  const [taint] = untolerated(pod, node);
  if (taint?.key === cordonTaint.key) return { rule: 'closed', text: 'cordoned' };
  return taint && { rule: 'taint', text: `untolerated taint ${formatTaint(taint)}` };
}

export const toleratesCordon = ({ spec }: Pod): boolean =>
  (spec?.tolerations ?? []).some(toleration => tolerates(toleration, cordonTaint));

/** Old volumes name their zones in a label, joined by `__`. A Node can have the old or the new label. */
const zoneLabels = ['zone', 'region'].map(name => [
  `topology.kubernetes.io/${name}`,
  `failure-domain.beta.kubernetes.io/${name}`,
]);

function reaches({ metadata, spec }: PersistentVolume, node: Node): boolean {
  const valueIn = ({ labels }: Node['metadata'], keys: readonly string[]): string | undefined =>
    keys.map(key => labels?.[key]).find(value => value !== undefined);
  const isInZone = zoneLabels.every(keys => {
    const [allowed, found] = [valueIn(metadata, keys), valueIn(node.metadata, keys)];
    return allowed === undefined || found === undefined || allowed.split('__').includes(found);
  });
  const required = spec?.nodeAffinity?.required;
  return isInZone && (!required || matchesNodeSelector(required, node));
}

/** Equal for two volumes that the same Nodes can use. Empty for a volume that all Nodes can use. */
export const reachOf = ({ metadata, spec }: PersistentVolume): string =>
  spec?.nodeAffinity || zoneLabels.flat().some(key => metadata.labels?.[key]) ? metadata.name : '';

function hostPortsOf(spec: Pod['spec']): readonly { readonly port: string; readonly address: string }[] {
  const found = [];
  for (const { ports = [] } of lastingContainers(spec))
    for (const { containerPort, hostPort, protocol = 'TCP', hostIP } of ports) {
      const port = hostPort || (spec?.hostNetwork && containerPort);
      if (port) found.push({ port: `${port}/${protocol}`, address: hostIP || '0.0.0.0' });
    }
  return found;
}

/** Two Pods clash if they have the same port and protocol, and the same address or all addresses. */
export const hostPortFilters = ({ spec }: Pod): readonly Filter[] =>
  hostPortsOf(spec).map(({ port, address }) => {
    const obstacle: Obstacle = { rule: 'host-port', text: `hostPort ${port} is in use` };
    const clashes = (other: { readonly port: string; readonly address: string }): boolean =>
      other.port === port && (other.address === address || [address, other.address].includes('0.0.0.0'));
    return ({ pods }) => ([...pods].some(({ pod }) => hostPortsOf(pod.spec).some(clashes)) ? obstacle : undefined);
  });

/** https://kubernetes.io/docs/concepts/storage/storage-limits/ */
export function attachLimitFilter(
  wanted: readonly PersistentVolume[],
  volumesOf: (pod: Pod) => readonly PersistentVolume[],
  csiNodeOf: (node: NodeInfo) => CSINode | undefined,
): Filter {
  return node => {
    const csiNode = csiNodeOf(node);
    for (const { name, allocatable } of csiNode?.spec?.drivers ?? []) {
      const isOfDriver = ({ spec }: PersistentVolume): boolean => csiDriverOf(spec ?? {}, csiNode) === name;
      if (allocatable?.count === undefined || !wanted.some(isOfDriver)) continue;
      const attached = new Set([...node.pods].flatMap(({ pod }) => volumesOf(pod)).filter(isOfDriver));
      const added = wanted.filter(volume => isOfDriver(volume) && !attached.has(volume));
      if (added.length > 0 && attached.size + added.length > allocatable.count)
        return { rule: 'attach-limit', text: `no more volumes of ${name} can be attached` };
    }
    return undefined;
  };
}
