import { groupBy } from '../../group-by.ts';
import { controllerOf } from '../../resources/controller-of.ts';
import type { Node, Pod } from '../../resources/index.ts';
import { isTaintOfCondition } from '../../resources/taints.ts';
import { formatRef } from '../../resources/to-ref.ts';
import { listedAmounts, podRequests } from '../capacity.ts';
import { isBeingDeleted, isReady, staysOnNode } from '../pods.ts';
import { type Amounts, amountsOf, roundedUpAmounts } from '../quantities.ts';

/** Amounts in thousandths, each with the column of its resource. Numbers are much faster than `Amounts`. */
export type Requests = readonly (readonly [column: number, amount: number])[];

/** A Node in the model. */
export interface NodeInfo {
  readonly node: Node;
  readonly name: string;
  readonly pods: Set<PodInfo>;
  readonly allocatable: readonly number[];
  /** What is free before any change. */
  readonly freeAtFirst: readonly number[];
  readonly free: number[];
  /** What the rehearsal has done to the Node. */
  change?: 'cordoned' | 'lost' | undefined;
  /** Set if an autoscaler or a surge adds this Node. */
  readonly copyOf?: NodeInfo;
}

/** A Pod in the model. The same entry stands for the replacement of the Pod. */
export interface PodInfo {
  readonly pod: Pod;
  /** The Node of the Pod before any change. */
  readonly home: NodeInfo;
  /** Undefined: the Pod is deleted, and its replacement has no Node. */
  node: NodeInfo | undefined;
  requests: Requests;
  /** A replacement gets the present value of its PriorityClass. */
  priority: number;
  isReady: boolean;
}

export const hostnameLabel = 'kubernetes.io/hostname';

/** The Nodes of a cluster with their Pods. Changes are made within `attempt`, which takes them back. */
export class ClusterModel {
  /** Added Nodes come last. */
  readonly nodes: NodeInfo[] = [];
  readonly pods: PodInfo[] = [];
  /** The resource of each column. */
  readonly resources: string[] = ['cpu', 'memory'];
  /** Nodes that may have more room than at first. */
  readonly withNewRoom = new Set<NodeInfo>();
  readonly #undo: (() => void)[] = [];
  readonly #requests = new WeakMap<Amounts, Requests>();
  readonly #byWorkload = new Map<PodInfo, readonly PodInfo[]>();
  #byNamespace: ReadonlyMap<string | undefined, readonly PodInfo[]> | undefined;

  /** `pods` are the Pods that take up room. Pods without a Node are left out. */
  constructor(nodes: readonly Node[], pods: readonly Pod[]) {
    const byNode = groupBy(pods, ({ spec }) => spec?.nodeName);
    for (const node of nodes) {
      const info = this.#infoOf(node, byNode.get(node.metadata.name) ?? []);
      this.nodes.push(info);
      this.pods.push(...info.pods);
    }
  }

  #infoOf(node: Node, pods: readonly Pod[]): NodeInfo {
    const allocatable: number[] = [];
    for (const [column, amount] of this.#columnsOf(allocatableOf(node))) allocatable[column] = amount;
    const [free, freeAtFirst] = [[...allocatable], [] as number[]];
    const info = { node, name: node.metadata.name, pods: new Set<PodInfo>(), allocatable, free, freeAtFirst };
    for (const pod of pods) {
      const requests = this.requestsOf(pod, node);
      const priority = pod.spec?.priority ?? 0;
      info.pods.add({ pod, home: info, node: info, requests, priority, isReady: isReady(pod) && !isBeingDeleted(pod) });
      take(info, requests, 1);
    }
    freeAtFirst.push(...free);
    return info;
  }

  /** The requests of a Pod that runs on this Node, or that replaces such a Pod. */
  requestsOf(pod: Pod, node: Node): Requests {
    return this.#columnsOf(listedAmounts(podRequests(pod), amountsOf(node.status?.allocatable)));
  }

  #columnsOf(amounts: Amounts): Requests {
    const known = this.#requests.get(amounts);
    if (known) return known;
    const requests = [...amounts].flatMap(([resource, amount]) => {
      if (!this.resources.includes(resource)) this.resources.push(resource);
      return amount > 0n ? [[this.resources.indexOf(resource), Number(amount / 1_000_000n)] as const] : [];
    });
    this.#requests.set(amounts, requests);
    return requests;
  }

  /** The Pods by namespace. */
  get namespaces(): ReadonlyMap<string | undefined, readonly PodInfo[]> {
    this.#byNamespace ??= groupBy(this.pods, ({ pod }) => pod.metadata.namespace);
    return this.#byNamespace;
  }

  /** The Pods of the workload of this Pod, with the Pod itself. */
  siblingsOf(info: PodInfo): readonly PodInfo[] {
    if (!this.#byWorkload.has(info)) {
      const neighbours = this.namespaces.get(info.pod.metadata.namespace) ?? [];
      for (const group of groupBy(neighbours, ({ pod }) => formatRef(controllerOf(pod))).values())
        for (const member of group) this.#byWorkload.set(member, group);
    }
    return this.#byWorkload.get(info) ?? [info];
  }

  /** Calls `work`, and then takes back all its changes. */
  attempt<T>(work: () => T): T {
    const { length } = this.#undo;
    try {
      return work();
    } finally {
      while (this.#undo.length > length) this.#undo.pop()?.();
    }
  }

  /** Sets a field until the attempt ends. */
  set<T extends object, K extends keyof T>(object: T, key: K, value: T[K]): void {
    const before = object[key];
    object[key] = value;
    this.#undo.push(() => {
      object[key] = before;
    });
  }

  /** Takes a Pod from its Node. */
  remove(pod: PodInfo): void {
    const { node, requests } = pod;
    if (!node) return;
    if (node.change !== 'lost') this.#noteNewRoom(node);
    this.#move(pod, undefined, requests);
  }

  /** Puts a Pod on a Node. The Pod is not Ready yet. */
  bind(pod: PodInfo, node: NodeInfo, requests: Requests): void {
    this.#move(pod, node, requests);
  }

  #move(pod: PodInfo, to: NodeInfo | undefined, requests: Requests): void {
    const { node, requests: before, isReady } = pod;
    relocate(pod, to, requests);
    pod.isReady = false;
    this.#undo.push(() => {
      relocate(pod, node, before);
      pod.isReady = isReady;
    });
  }

  /** Adds a Node like this Node. The copy has only the Pods of DaemonSets, and static Pods. */
  addCopyOf(original: NodeInfo): NodeInfo {
    const { metadata, spec, status } = original.node;
    const name = `${original.name} (new Node ${this.nodes.filter(({ copyOf }) => copyOf === original).length + 1})`;
    const node: Node = {
      kind: 'Node',
      apiVersion: 'v1',
      metadata: { name, labels: { ...metadata.labels, [hostnameLabel]: name } },
      spec: { taints: (spec?.taints ?? []).filter(taint => !isTaintOfCondition(taint)) },
      status: { allocatable: status?.allocatable ?? {}, conditions: [{ type: 'Ready', status: 'True' }] },
    };
    const daemons = [...original.pods].map(({ pod }) => pod).filter(staysOnNode);
    const copy = Object.assign(this.#infoOf(node, daemons), { copyOf: original });
    this.nodes.push(copy);
    this.#undo.push(() => this.nodes.pop());
    this.#noteNewRoom(copy);
    return copy;
  }

  #noteNewRoom(node: NodeInfo): void {
    if (this.withNewRoom.has(node)) return;
    this.withNewRoom.add(node);
    this.#undo.push(() => this.withNewRoom.delete(node));
  }
}

const allocatableOf = (node: Node): Amounts => roundedUpAmounts(amountsOf(node.status?.allocatable));

function relocate(pod: PodInfo, to: NodeInfo | undefined, requests: Requests): void {
  if (pod.node) take(pod.node, pod.requests, -1);
  pod.node?.pods.delete(pod);
  pod.node = to;
  pod.requests = requests;
  if (to) take(to, requests, 1);
  to?.pods.add(pod);
}

function take({ free }: NodeInfo, requests: Requests, times: 1 | -1): void {
  for (const [column, amount] of requests) free[column] = (free[column] ?? 0) - times * amount;
}

/** The column of the first resource of which too little is free. Undefined: the requests fit. */
export function lackingColumn(requests: Requests, free: readonly number[]): number | undefined {
  for (const [column, amount] of requests) if (amount > (free[column] ?? 0)) return column;
  return undefined;
}
