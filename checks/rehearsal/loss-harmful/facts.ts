import { ownerOf } from 'kubefault/resources';
import {
  componentOf,
  flagsOf,
  groupBy,
  isControlPlaneNode,
  isLoopbackUrl,
  isReady,
  plural,
  type Taint,
  tolerates,
  urlsIn,
} from 'kubefault/sdk';
import { type Effect, type NodeInfo, type PodInfo, type Setback, type Stage, zoneOf } from 'kubefault/sdk/rehearsal';

interface ControlPlane {
  /** Undefined: no member of etcd is known, or the loss does not touch one. */
  readonly etcd: { readonly members: number; readonly left: number; readonly needed: number } | undefined;
  readonly hasApiServer: boolean;
  readonly notes: readonly string[];
}

/** What is left of the control plane. k3s and RKE2 label the Nodes of etcd, and Talos runs etcd without a Pod. */
export function controlPlaneAfter({ model, nodes: lost }: Stage): ControlPlane {
  const podOf = ({ pods }: NodeInfo, component: string): PodInfo | undefined =>
    [...pods].find(({ pod }) => componentOf(pod) === component);
  const hasLocalEtcd = (node: NodeInfo): boolean => {
    const server = podOf(node, 'kube-apiserver');
    return urlsIn(server && flagsOf(server.pod)?.get('etcd-servers')).some(isLoopbackUrl);
  };
  const left = (nodes: readonly NodeInfo[], component: string): number =>
    nodes.filter(node => !lost.includes(node) && isReady(node.node) && podOf(node, component)?.isReady !== false)
      .length;
  const servers = model.nodes.filter(node => isControlPlaneNode(node.node) || podOf(node, 'kube-apiserver'));
  const members = model.nodes.filter(
    node => podOf(node, 'etcd') || node.node.metadata.labels?.['node-role.kubernetes.io/etcd'] || hasLocalEtcd(node),
  );
  const touches = (nodes: readonly NodeInfo[]): boolean => nodes.some(node => lost.includes(node));
  const hidden = servers.length === 0 ? 'the control plane survives. It' : 'etcd survives. It';
  return {
    etcd: touches(members)
      ? { members: members.length, left: left(members, 'etcd'), needed: Math.floor(members.length / 2) + 1 }
      : undefined,
    hasApiServer: !touches(servers) || left(servers, 'kube-apiserver') > 0,
    notes: members.length === 0 ? [`Not known: whether ${hidden} does not run on the Nodes of the cluster.`] : [],
  };
}

const unreachable: Taint = { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' };

/** Seconds until the node controller calls a Node unreachable. */
const nodeMonitorGracePeriod = 50;
/** Seconds until the controller detaches a volume from a Node that does not answer. */
const forcedDetach = 360;

/** How long a Pod stays on an unreachable Node. The shortest of its tolerations counts. */
function tolerationSecondsOf({ pod }: PodInfo): number {
  const tolerations = (pod.spec?.tolerations ?? []).filter(toleration => tolerates(toleration, unreachable));
  // The API server gives 300 seconds to each Pod without a toleration.
  return tolerations.length === 0
    ? 300
    : Math.min(...tolerations.map(({ tolerationSeconds = Infinity }) => tolerationSeconds));
}

/**
 * Zones in which the node controller evicts nothing: at least three and 55%, but not all, of up to 50 Nodes are down.
 * https://kubernetes.io/docs/concepts/architecture/nodes/#rate-limits-on-eviction
 */
const stalledZones = ({ model, nodes: lost }: Stage): readonly (string | undefined)[] =>
  [...groupBy(model.nodes, zoneOf)].flatMap(([zone, nodes]) => {
    const { length: down } = nodes.filter(node => lost.includes(node) || !isReady(node.node));
    return down >= 3 && down / nodes.length >= 0.55 && down < nodes.length && nodes.length <= 50 ? [zone] : [];
  });

/** Returns a function that says why a Pod of a lost Node is not replaced until a person acts. */
export function recoveryOf(stage: Stage, hasControlPlane: boolean): (pod: PodInfo) => Setback | undefined {
  const stalled = stalledZones(stage);
  const untilPerson = (why: string, prevention: string): Setback => ({
    reason: `is not created until the Node is deleted or tainted node.kubernetes.io/out-of-service: ${why}`,
    repair: { advice: `${prevention} After a loss, make sure that the machine is off, and then delete its Node.` },
  });
  return info => {
    if (!hasControlPlane)
      return {
        reason: 'is not created without a control plane',
        repair: { advice: 'Make the control plane survive.' },
      };
    if (ownerOf(info.pod)?.kind === 'StatefulSet')
      return untilPerson('a StatefulSet waits for the end of the old Pod', 'Automate the deletion of dead Nodes.');
    if (tolerationSecondsOf(info) === Infinity)
      return untilPerson(
        'the old Pod tolerates an unreachable Node for ever',
        'Set tolerationSeconds in the toleration.',
      );
    return stalled.includes(zoneOf(info.home))
      ? untilPerson(
          'the node controller evicts nothing if most Nodes of a zone are down',
          'Spread the Nodes over zones.',
        )
      : undefined;
  };
}

/** How long a workload that recovers has no Ready Pod. Undefined: a Ready Pod is left, or the workload is a Job. */
export function outageOf({ moved }: Effect, stage: Stage): string | undefined {
  if (!moved.some(([{ pod }, fate]) => fate.wasLastReady && ownerOf(pod)?.kind !== 'Job')) return undefined;
  const secondsOf = (pod: PodInfo): number => {
    const { volumes } = stage.prospectOf(pod).wanted;
    const isAttached = volumes.some(({ spec }) => spec?.csi && !spec.accessModes?.some(mode => mode.endsWith('Many')));
    return nodeMonitorGracePeriod + tolerationSecondsOf(pod) + (isAttached ? forcedDetach : 0);
  };
  const lost = moved.flatMap(([pod, { preemptedBy }]) => (preemptedBy ? [] : [pod]));
  if (lost.length < moved.length) return 'a short time';
  return `about ${plural(Math.ceil(Math.min(...lost.map(secondsOf)) / 60), 'minute')}`;
}
