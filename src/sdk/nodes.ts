import { EventsOf } from '../documents/events-of.ts';
import { ConfigMap, Node, Pod } from '../resources/index.ts';
import { toRef } from '../resources/to-ref.ts';
import { plural } from '../text/plural.ts';
import { distributionOf } from './distributions.ts';
import { condition, isBeingDeleted, isLive, isReady } from './pods.ts';
import type { Reader } from './reader.ts';
import { isToleratedByDefault, repellingTaints } from './scheduling.ts';
import { excerpt, joinSome } from './text.ts';
import { eventTime, lastManaged, oldestFirst } from './time.ts';

/** The label of a control plane Node, and the label that was used before v1.24. */
const controlPlaneLabels = ['node-role.kubernetes.io/control-plane', 'node-role.kubernetes.io/master'];

/**
 * Does the Node have the label of a control plane Node? The value of the label does not matter.
 * https://kubernetes.io/docs/reference/labels-annotations-taints/#node-role-kubernetes-io-control-plane
 */
export const isControlPlaneNode = ({ metadata: { labels = {} } }: Node): boolean =>
  controlPlaneLabels.some(label => Object.hasOwn(labels, label));

// `kubefault/sdk/nodes` is a released path of this function.
export { isVirtualNode } from './distributions.ts';

import type { Repair } from './commands.ts';

/** Does the Node say that it is not Ready, or has its kubelet stopped to report? A Node without the condition counts as Ready. */
export const isUnready = (node: Node): boolean => ['False', 'Unknown'].includes(condition(node, 'Ready')?.status ?? '');

/** Names at most three Nodes, and counts the others: `worker-1, worker-2, worker-3, 2 more`. */
export const nameSomeNodes = (nodes: readonly Node[]): string =>
  joinSome(
    nodes.map(({ metadata }) => metadata.name),
    3,
  );

/** The systemd service of the Node's container runtime. The Node names its runtime as `cri-o://1.34.0`. */
export function runtimeServiceOf({ status }: Node): string {
  const [runtime] = status?.nodeInfo?.containerRuntimeVersion?.split(':') ?? [];
  // A restart of Docker itself can end all containers.
  return runtime === 'cri-o' ? 'crio' : runtime === 'docker' ? 'cri-docker' : 'containerd';
}

/** The Nodes that run workloads. If all Nodes belong to the control plane, all count as workers. */
function workersAmong(nodes: readonly Node[]): readonly Node[] {
  const workers = nodes.filter(node => !isControlPlaneNode(node));
  return workers.length > 0 ? workers : nodes;
}

/**
 * A fact for `derive`: the Nodes that run workloads. If all Nodes belong to the control plane, they count as workers.
 */
export function workerNodes(reader: Reader<typeof Node>): {
  readonly includes: (node: Node) => boolean;
  /** The number of worker Nodes that are Ready. */
  readonly ready: number;
} {
  const workers = workersAmong(reader.list(Node));
  const names = new Set(workers.map(({ metadata }) => metadata.name));
  return {
    includes: node => names.has(node.metadata.name),
    ready: workers.filter(isReady).length,
  };
}

/**
 * Can workloads run although this Node fails? True if a worker Node is Ready. Also true if the Node is not a worker,
 * because workloads do not miss such a Node.
 */
export function hasReadyWorker(node: Node, { derive }: Pick<Reader<typeof Node>, 'derive'>): boolean {
  const workers = derive(workerNodes);
  return workers.ready > 0 || !workers.includes(node);
}

/**
 * The key of a taint. A kubelet with `--cloud-provider=external` adds the taint, and a cloud controller manager removes
 * it.
 */
const uninitialized = 'node.cloudprovider.kubernetes.io/uninitialized';

/**
 * A fact for `derive`: the Nodes that wait for a cloud controller manager, and whether all worker Nodes wait. If all
 * Nodes belong to the control plane, they count as workers.
 * https://kubernetes.io/docs/reference/labels-annotations-taints/#node-cloudprovider-kubernetes-io-uninitialized
 */
export function uninitializedNodes({ list }: Pick<Reader<typeof Node>, 'list'>): {
  readonly nodes: readonly Node[];
  readonly includesEveryWorker: boolean;
} {
  const all = list(Node);
  const isWaiting = ({ spec }: Node): boolean => (spec?.taints ?? []).some(({ key }) => key === uninitialized);
  const workers = workersAmong(all);
  return { nodes: all.filter(isWaiting), includesEveryWorker: workers.length > 0 && workers.every(isWaiting) };
}

/**
 * Is the Node marked as unschedulable? The scheduler then places no new Pods on the Node.
 * https://kubernetes.io/docs/concepts/architecture/nodes/#manual-node-administration
 */
export const isCordoned = (node: Node): boolean => node.spec?.unschedulable === true;

/**
 * When a Node was cordoned (RFC 3339). Undefined: unknown.
 *
 * The node controller adds a taint for the cordon and notes the time on the taint. While that controller is down, the
 * last write to the spec gives the time. Dumps of `kubectl get` have no managed fields, so the time is unknown there.
 */
export const cordonedSince = ({ metadata, spec }: Node): string | undefined =>
  spec?.taints?.find(({ key, timeAdded }) => key === 'node.kubernetes.io/unschedulable' && timeAdded)?.timeAdded ??
  lastManaged(metadata, 'spec');

/** The part of the context of `examine` that `nodePressure` uses. */
interface PressureContext extends Pick<Reader<typeof Node>, 'derive'> {
  readonly report: (
    message: 'pressed',
    data: { readonly message: string },
    at: {
      readonly instead: () => readonly ['everywhere', { readonly message: string }] | undefined;
      readonly repair: (() => Repair) | undefined;
    },
  ) => void;
  readonly skip: (reason: string) => void;
  readonly cannotTell: (reason: string) => void;
}

/**
 * The fields that the checks for MemoryPressure, DiskPressure and PIDPressure share. `taint` is the key of the taint
 * that the node controller adds for the condition. `events` are reasons of Node events to show as evidence.
 * https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/#node-conditions
 */
export function nodePressure(
  type: 'MemoryPressure' | 'DiskPressure' | 'PIDPressure',
  taint: string,
  events: readonly string[],
  repair?: (node: Node) => Repair,
) {
  const isPressed = (node: Node): boolean => condition(node, type)?.status === 'True';
  /** Would the Node take new Pods if it had no pressure? */
  const canTakePods = (node: Node): boolean =>
    isReady(node) && repellingTaints(node).every(found => found.key === taint || isToleratedByDefault(found));
  /** A fact for `derive`: do all Nodes that could take new Pods have this pressure? */
  const isEverywhere = ({ list }: Reader<typeof Node>): boolean => list(Node).filter(canTakePods).every(isPressed);

  return {
    since: { condition: type },

    examine(node: Node, { cannotTell, derive, report, skip }: PressureContext): void {
      const found = condition(node, type);
      if (isBeingDeleted(node)) skip('is being deleted');
      else if (found?.status === 'True') {
        const message = excerpt(found.message || found.reason || 'the kubelet gives no reason');
        // If no other Node can take Pods, the pressure is more severe.
        const instead = () =>
          canTakePods(node) && derive(isEverywhere) ? (['everywhere', { message }] as const) : undefined;
        report('pressed', { message }, { instead, repair: repair && (() => repair(node)) });
      } else if (found?.status === 'Unknown') skip('has stopped posting its status');
      else if (!found && !condition(node, 'Ready')) skip('has never posted its status');
      // A virtual kubelet reports only some of the conditions of a real kubelet.
      else if (!found && distributionOf(node).lacksKubelet) skip('is a virtual Node without this condition');
      else if (found?.status !== 'False') cannotTell(`does not report its condition ${type}`);
    },

    *evidence(node: Node, { list, read }: Reader<typeof Node | typeof Pod, typeof EventsOf>): Generator<string> {
      const evicted = list(Pod, { node: node.metadata.name }).filter(({ status }) => status?.reason === 'Evicted');
      const example = evicted.at(-1)?.metadata;
      if (example)
        yield `${plural(evicted.length, 'Pod')} evicted from this Node, such as ${example.namespace}/${example.name}`;
      const sorted = oldestFirst(read(EventsOf, toRef(node)).filter(({ reason = '' }) => events.includes(reason)));
      // Later events replace earlier events with the same reason.
      const latestByReason = new Map(sorted.map(event => [event.reason, event]));
      for (const event of latestByReason.values())
        yield `${eventTime(event)} ${event.reason}: ${excerpt(event.message ?? '')}`;
    },
  };
}

/**
 * When Cluster Autoscaler last wrote its status (RFC 3339). The autoscaler writes every few seconds, even if it runs
 * outside of the cluster, as on GKE and AKS.
 * https://github.com/kubernetes/autoscaler/blob/master/cluster-autoscaler/FAQ.md
 */
export function autoscalerReportedAt({ get }: Pick<Reader<typeof ConfigMap>, 'get'>): string | undefined {
  const status = get(ConfigMap, { namespace: 'kube-system', name: 'cluster-autoscaler-status' });
  const written = status?.metadata.annotations?.['cluster-autoscaler.kubernetes.io/last-updated'];
  // The annotation is `2026-11-21 19:23:11.123 +0000 UTC`.
  return written?.replace(/^(\S+) (\d\d:\d\d:\d\d).*$/, '$1T$2Z');
}

/** Labels that usually contain the name of an application. */
const nameLabels = ['app.kubernetes.io/name', 'app', 'k8s-app'];
const autoscalers = /^(aws-|clusterapi-)?cluster-autoscaler$|^karpenter$/;

/**
 * Is this a Ready Pod of an autoscaler that adds Nodes? The charts of Cluster Autoscaler and Karpenter set the labels.
 * https://kubernetes.io/docs/concepts/cluster-administration/node-autoscaling/
 */
export const isAutoscaler = (pod: Pod): boolean =>
  nameLabels.some(key => autoscalers.test(pod.metadata.labels?.[key] ?? '')) && isLive(pod) && isReady(pod);
