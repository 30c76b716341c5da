import { CSINode, Namespace, Node, ownerOf, type PersistentVolume, Pod, ResourceQuota } from '../../resources/index.ts';
import { isExtendedResource, podRequests } from '../capacity.ts';
import type { Shown } from '../check.ts';
import { ifSeen } from '../define-check.ts';
import { distributionOf } from '../distributions.ts';
import { autoscalerReportedAt, isAutoscaler } from '../nodes.ts';
import { isFinished } from '../pods.ts';
import type { PlannedChange } from '../settings.ts';
import { csiDriverOf } from '../storage.ts';
import { admit } from './admission.ts';
import { type Budget, budgetFinder } from './budgets.ts';
import { nodesOf, type RehearsalReader, unknownNodes } from './change.ts';
import { ClusterModel, type NodeInfo, type PodInfo } from './model.ts';
import { keptVolumes, replacementOf, startFailureOf, withoutController } from './replacement.ts';
import { type NewPod, Scheduler } from './scheduler.ts';
import type { Setback } from './setback.ts';
import { sees, type Webhook, webhooksOf } from './webhooks.ts';

/** The part of the context of `examine` that a rehearsal uses. */
export interface RehearsalContext extends RehearsalReader {
  readonly older: (timestamp: string, than: '1m' | '10m') => boolean;
  readonly cannotTell: (reason: string) => void;
  readonly show: (shown: Shown) => void;
}

/** What is known about the replacement of a Pod, wherever and whenever it is created. */
export interface Prospect {
  readonly wanted: NewPod;
  /** Why the Pod is never created. */
  readonly refusal: Setback | undefined;
  /** Why the Pod never starts. */
  readonly startFailure: Setback | undefined;
  /** The Node that the template names. Such a Pod bypasses the scheduler. */
  readonly nodeName: string | undefined;
  readonly webhooks: readonly Webhook[];
  /** Why the model cannot place the Pod. Reads on after `Pods that `. */
  readonly unknown: string | undefined;
}

/** Profiles of kube-scheduler with its default filters. */
const knownSchedulers = ['default-scheduler', 'gke.io/optimize-utilization-scheduler'];

/** The cluster before a change, with everything that all trials share. */
export class Stage {
  readonly change: PlannedChange;
  readonly reader: RehearsalContext;
  readonly model: ClusterModel;
  /** The Nodes of the change. */
  readonly nodes: readonly NodeInfo[];
  readonly scheduler: Scheduler;
  readonly webhooks: readonly Webhook[];
  /** The Pods of the autoscaler. Empty: it runs outside of the cluster. Undefined: no autoscaler adds Nodes. */
  readonly autoscaler: readonly PodInfo[] | undefined;
  readonly budgetsOf: (pod: PodInfo) => readonly Budget[];
  readonly #prospects = new Map<PodInfo, Prospect>();
  readonly #quotas = new Map<string | undefined, readonly ResourceQuota[]>();

  constructor(change: PlannedChange, context: RehearsalContext) {
    const { get, list, older } = context;
    this.change = change;
    this.reader = context;
    // The deletion timestamp is the end of the grace period. A Pod that is still there later keeps its room.
    const keepsRoom = ({ metadata: { deletionTimestamp: end } }: Pod): boolean =>
      end === undefined || ifSeen(() => older(end, '1m'), true);
    const pods = list(Pod).filter(pod => !isFinished(pod) && keepsRoom(pod));
    this.model = new ClusterModel(list(Node), pods);
    const byNode = new Map(this.model.nodes.map(info => [info.node, info]));
    this.nodes = nodesOf(change, list(Node)).flatMap(node => byNode.get(node) ?? []);
    for (const problem of unknownNodes(change, list(Node))) context.cannotTell(problem);
    this.budgetsOf = budgetFinder(this.model, context);
    this.scheduler = new Scheduler(this.model, {
      volumesOf: pod => ifSeen(() => keptVolumes(pod, context)) ?? [],
      csiNodeOf: node => this.#csiNodeOf(node),
      labelsOfNamespace: name => ifSeen(() => get(Namespace, { name }))?.metadata.labels,
    });
    this.webhooks = webhooksOf(this.model, context);
    this.autoscaler = change.surge === undefined ? autoscalerOf(this.model, context) : undefined;
  }

  prospectOf(info: PodInfo): Prospect {
    const known = this.#prospects.get(info);
    if (known) return known;
    const { pod: old } = info;
    const replacement = replacementOf(old, this.reader);
    const { pod, refusal } = admit(old, replacement, this.reader);
    const prospect: Prospect = {
      wanted: this.scheduler.prepare(info, pod),
      refusal: ownerOf(old) ? refusal : withoutController(old),
      startFailure: startFailureOf(old, replacement.pod, this.reader),
      nodeName: replacement.template.nodeName,
      webhooks: this.webhooks.filter(webhook => sees(webhook, pod, this.reader)),
      unknown: unknownOf(info, pod, replacement.template.schedulingGates?.length),
    };
    this.#prospects.set(info, prospect);
    return prospect;
  }

  readonly quotasIn = (namespace: string | undefined): readonly ResourceQuota[] => {
    const quotas = this.#quotas.get(namespace) ?? ifSeen(() => this.reader.list(ResourceQuota, { namespace })) ?? [];
    this.#quotas.set(namespace, quotas);
    return quotas;
  };

  /** A CSI driver that the Pod has on its old Node, and not on this Node. The scheduler does not look at drivers. */
  driverMissingOn(node: NodeInfo, { home }: PodInfo, volumes: readonly PersistentVolume[]): string | undefined {
    const has = (info: NodeInfo, driver: string): boolean | undefined =>
      this.#csiNodeOf(info)?.spec?.drivers?.some(({ name }) => name === driver);
    return volumes
      .flatMap(({ spec = {} }) => csiDriverOf(spec, this.#csiNodeOf(home)) ?? [])
      .find(driver => has(home, driver) && this.#csiNodeOf(node) && !has(node, driver));
  }

  #csiNodeOf(node: NodeInfo): CSINode | undefined {
    return ifSeen(() => this.reader.get(CSINode, { name: (node.copyOf ?? node).name }));
  }
}

function unknownOf({ home }: PodInfo, pod: Pod, schedulingGates: number | undefined): string | undefined {
  const { schedulerName = 'default-scheduler', resourceClaims = [] } = pod.spec ?? {};
  if (!knownSchedulers.includes(schedulerName)) return `the scheduler ${schedulerName} places`;
  if (schedulingGates) return 'have scheduling gates';
  const isUnlisted = (resource: string): boolean =>
    isExtendedResource(resource) && home.node.status?.allocatable?.[resource] === undefined;
  return resourceClaims.length > 0 || [...podRequests(pod).keys()].some(isUnlisted) ? 'claim devices' : undefined;
}

function autoscalerOf(model: ClusterModel, context: RehearsalContext): readonly PodInfo[] | undefined {
  const pods = model.pods.filter(({ pod }) => isAutoscaler(pod));
  if (pods.length > 0) return pods;
  const reported = ifSeen(() => autoscalerReportedAt(context));
  const isReporting = reported !== undefined && ifSeen(() => !context.older(reported, '10m'));
  return isReporting || model.nodes.some(({ node }) => distributionOf(node).addsNodes) ? [] : undefined;
}
