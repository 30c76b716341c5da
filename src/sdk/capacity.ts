import type { V1ResourceRequirements } from '@kubernetes/client-node';
import { Node, Pod, type Wire } from '../resources/index.ts';
import { type Container, type ContainerStatus, condition, isFinished } from './pods.ts';
import { type Amounts, amountsOf, formatAmount, greatestAmounts, minus, roundedUpAmounts, sum } from './quantities.ts';
import type { Reader } from './reader.ts';
import { perPart } from './text.ts';

type ResourceList = Readonly<Record<string, string>>;

/** Matches the resources that a Pod can request as a whole. Only containers can request other resources. */
const resourceOfWholePods = /^(cpu|memory|hugepages-.+)$/;

/**
 * Calculates how much of each resource a Pod requests from its Node, as the scheduler does:
 * - Containers and sidecars run together, so their requests are added.
 * - An init container runs beside the sidecars that started before it. If these need more, their sum counts instead.
 * - Requests of the Pod as a whole replace the requests of its containers.
 * - The overhead of the Pod is added, and one slot under `pods`.
 * - During a resize, the larger of the current and the new size counts.
 *
 * A resource that the Pod does not request is left out.
 * https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/#resource-sharing-within-containers
 * https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#pod-level-resource-specification
 * https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/component-helpers/resource/helpers.go
 */
export function podRequests(pod: Pod): Amounts {
  const simple = requestsOfOneContainer(pod);
  if (simple) return requestsWithPodSlot(simple);
  const { containers = [], initContainers = [], overhead } = pod.spec ?? {};
  // What the Pod needs after its start: all containers and sidecars together.
  let running = sum(containers.map(container => requestsOf(container, pod, pod.status?.containerStatuses)));
  // The sidecars that have started so far.
  let sidecars: Amounts = new Map();
  // The most that the Pod needs at any moment of its start.
  let starting: Amounts = new Map();
  for (const container of initContainers) {
    if (container.restartPolicy === 'Always') {
      const requests = requestsOf(container, pod, pod.status?.initContainerStatuses);
      running = sum([running, requests]);
      sidecars = sum([sidecars, requests]);
      starting = greatestAmounts([starting, sidecars]);
    } else {
      // An init container that ends is never resized.
      const requests = amountsOf(container.resources?.requests);
      starting = greatestAmounts([starting, sum([sidecars, requests])]);
    }
  }
  const ofContainers = greatestAmounts([running, starting]);
  const ofPod = [...requestsOfWholePod(pod)].filter(([name]) => resourceOfWholePods.test(name));
  const requested = new Map([...ofContainers, ...ofPod]);
  return roundedUpAmounts(sum([requested, amountsOf(overhead), onePodSlot]));
}

/**
 * The requests in the spec of a Pod with a single container, if nothing else counts. This is true for most Pods, and
 * those of one workload share the result.
 */
function requestsOfOneContainer({ spec, status }: Pod): ResourceList | undefined {
  const [container, second] = spec?.containers ?? [];
  if (second || spec?.initContainers?.length || spec?.overhead || spec?.resources) return undefined;
  const requests = container?.resources?.requests;
  const ofContainer = status?.containerStatuses?.find(({ name }) => name === container?.name);
  const { resources, allocatedResources } = ofContainer ?? {};
  const isResized = resources && !(isSame(resources.requests, requests) && isSame(allocatedResources, requests));
  return isResized ? undefined : requests;
}

const requestsWithPodSlot = perPart(
  (requests: ResourceList): Amounts => roundedUpAmounts(sum([amountsOf(requests), onePodSlot])),
);

/** Each Pod takes one of the slots that a Node has for Pods. */
const onePodSlot = amountsOf({ pods: '1' });

/** The size of a Pod in its status, from v1.36 on. Both fields include the overhead. */
interface SizeOfPod {
  readonly resources?: Wire<V1ResourceRequirements>;
  readonly allocatedResources?: ResourceList;
}

/** What a Pod requests as a whole, in `spec.resources`. */
function requestsOfWholePod(pod: Pod): Amounts {
  const { resources, overhead } = pod.spec ?? {};
  const wanted = amountsOf(resources?.requests);
  const { resources: current, allocatedResources } = (pod.status ?? {}) as SizeOfPod;
  const hasSizeInStatus = current !== undefined || allocatedResources !== undefined;
  if (!resources?.requests || !hasSizeInStatus) return wanted;
  const inUse = [current?.requests, allocatedResources].map(list =>
    withoutOverhead(amountsOf(list), amountsOf(overhead)),
  );
  return greatestAmounts(isResizeImpossible(pod) ? inUse : [wanted, ...inUse]);
}

const withoutOverhead = (amounts: Amounts, overhead: Amounts): Amounts =>
  new Map([...amounts].map(([name, amount]) => [name, amount - (overhead.get(name) ?? 0n)] as const));

/**
 * The requests of one container. During a resize, the larger of the current and the new size counts.
 * https://kubernetes.io/docs/tasks/configure-pod-container/resize-container-resources/
 */
function requestsOf(container: Container, pod: Pod, statuses: readonly ContainerStatus[] = []): Amounts {
  const wanted = container.resources?.requests;
  const status = statuses.find(({ name }) => name === container.name);
  if (!status?.resources) return amountsOf(wanted);
  const inUse = [(status.resources as Wire<V1ResourceRequirements>).requests, status.allocatedResources];
  if (inUse.every(list => isSame(list, wanted))) return amountsOf(wanted);
  return greatestAmounts((isResizeImpossible(pod) ? inUse : [wanted, ...inUse]).map(amountsOf));
}

/** Is the Node too small for the new size of the Pod? The Pod then keeps its size, and only the current size counts. */
const isResizeImpossible = (pod: Pod): boolean => condition(pod, 'PodResizePending')?.reason === 'Infeasible';

/** Do the two lists have the same amounts? Usually they do, because containers are seldom resized. */
const isSame = (list: ResourceList = {}, other: ResourceList = {}): boolean => {
  if (list === other) return true;
  const names = Object.keys(list);
  return names.length === Object.keys(other).length && names.every(name => list[name] === other[name]);
};

/**
 * Is this an extended resource, such as `nvidia.com/gpu`? Usually, Nodes list such a resource as allocatable. From
 * v1.34 on, a DeviceClass can provide the resource instead, and then no Node lists the resource.
 * https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#extended-resources-allocation-by-dra
 */
export const isExtendedResource = (name: string): boolean => name.includes('/');

/**
 * The requests of a running Pod that take up room on its Node. An extended resource that the Node does not list is left
 * out, because a DeviceClass provides this resource.
 */
export function listedAmounts(requests: Amounts, allocatable: Amounts): Amounts {
  const isLeftOut = (name: string): boolean => isExtendedResource(name) && !allocatable.has(name);
  for (const name of requests.keys())
    if (isLeftOut(name)) return new Map([...requests].filter(([name]) => !isLeftOut(name)));
  return requests;
}

/** The resources that a Node has for Pods, and the part that the requests of its Pods leave free. */
export interface Room {
  readonly allocatable: Amounts;
  readonly free: Amounts;
}

/**
 * A fact for `derive`: the room on each Node, by the name of the Node. Like the scheduler, this fact counts requests,
 * not usage. A Pod takes up room until it is finished or gone, even while it is being deleted.
 * https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#how-pods-with-resource-requests-are-scheduled
 */
export const nodeRoom = ({ list }: Reader<typeof Node | typeof Pod>): ReadonlyMap<string, Room> =>
  roomOn(list(Node), list(Pod));

/** Calculates the room on each Node as `nodeRoom` does, but counts only these Pods. */
export function roomOn(nodes: readonly Node[], pods: readonly Pod[]): ReadonlyMap<string, Room> {
  const taken = new Map<string, Amounts[]>();
  for (const pod of pods) {
    const node = pod.spec?.nodeName;
    if (!node || isFinished(pod)) continue;
    const others = taken.get(node);
    if (others) others.push(podRequests(pod));
    else taken.set(node, [podRequests(pod)]);
  }
  return new Map(
    nodes.map(({ metadata: { name }, status }) => {
      const allocatable = roundedUpAmounts(amountsOf(status?.allocatable));
      return [name, { allocatable, free: minus(allocatable, sum(taken.get(name) ?? [])) }] as const;
    }),
  );
}

/** A resource of which more is wanted than exists. Amounts are in billionths. */
export interface Shortage {
  readonly resource: string;
  readonly wanted: bigint;
  readonly there: bigint;
}

/**
 * The resources of which `there` has less than `wanted`. A resource that is not wanted is never short, even if its free
 * amount is negative. A resource that `there` does not list counts as 0.
 */
export const shortages = (wanted: Amounts, there: Amounts): readonly Shortage[] =>
  [...wanted]
    .filter(([resource, amount]) => isShort(amount, there.get(resource)))
    .map(([resource, amount]) => ({ resource, wanted: amount, there: there.get(resource) ?? 0n }));

/** Does `there` have at least the amounts of `wanted`? Faster than `shortages`, for checks that ask a million times. */
export function fits(wanted: Amounts, there: Amounts): boolean {
  for (const [resource, amount] of wanted) if (isShort(amount, there.get(resource))) return false;
  return true;
}

const isShort = (wanted: bigint, there = 0n): boolean => wanted > 0n && wanted > there;

/** Formats shortages: `cpu 4 (1500m free), nvidia.com/gpu 1 (0 free)`. A negative amount is shown as 0. */
export const formatShortages = (all: readonly Shortage[], state: 'free' | 'allocatable'): string =>
  all
    .map(({ resource, wanted, there }) => {
      const rest = formatAmount(resource, there > 0n ? there : 0n);
      return `${resource} ${formatAmount(resource, wanted)} (${rest} ${state})`;
    })
    .join(', ');
