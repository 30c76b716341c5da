import type { Node, Pod } from '../resources/index.ts';
import type { Taint } from '../resources/taints.ts';
import { isExtendedResource, nodeRoom, podRequests, type Room, type Shortage, shortages } from './capacity.ts';
import { condition } from './pods.ts';
import type { Amounts } from './quantities.ts';
import type { Reader } from './reader.ts';
import { schedulable, untolerated } from './scheduling.ts';

/** A Node that the node selector and affinity of a Pod allow, and everything that still refuses the Pod there. */
export interface Candidate {
  readonly node: Node;
  /** Taints that the Pod does not tolerate. */
  readonly taints: readonly Taint[];
  /** Resources of which too little is free on the Node. */
  readonly lacks: readonly Shortage[];
  /** Resources of which the Node has too little even without other Pods. */
  readonly tooSmall: readonly Shortage[];
  /**
   * Extended resources that the Node does not list and that the scheduler does not report as missing. A DeviceClass
   * provides these resources.
   */
  readonly fromElsewhere: readonly string[];
}

/**
 * A fact for `derive`: the Nodes that the node selector and the required node affinity of a Pod allow. Each Node comes
 * with its taints and shortages that refuse the Pod. Ports, volumes and other Pods can also refuse the Pod, and are not
 * examined here.
 */
export const candidates = (
  reader: Reader<typeof Node | typeof Pod>,
): { readonly for: (pod: Pod) => readonly Candidate[] } => {
  const nodes = reader.derive(schedulable);
  const room = reader.derive(nodeRoom);
  // Pods of one controller have the same requirements, so they share an answer.
  const answers = new Map<string, readonly Candidate[]>();
  return {
    for: pod => {
      const requests = podRequests(pod);
      const { nodeSelector, affinity, tolerations } = pod.spec ?? {};
      const notReported = notReportedAsMissing(pod, [...requests.keys()]);
      const amounts = [...requests].map(String);
      const requirements = JSON.stringify([nodeSelector, affinity?.nodeAffinity, tolerations, amounts, notReported]);
      const known = answers.get(requirements);
      if (known) return known;
      const found = nodes.suitableFor(pod).map(
        (node): Candidate => ({
          node,
          taints: untolerated(pod, node),
          ...compareWithRoom(requests, notReported, room.get(node.metadata.name)),
        }),
      );
      answers.set(requirements, found);
      return found;
    },
  };
};

/** Finds the resources of which a Node has too little. A resource of a DeviceClass cannot be short on a Node. */
function compareWithRoom(
  requests: Amounts,
  notReported: readonly string[],
  { free, allocatable }: Room = { free: new Map(), allocatable: new Map() },
): Pick<Candidate, 'lacks' | 'tooSmall' | 'fromElsewhere'> {
  const fromElsewhere = notReported.filter(name => !allocatable.get(name));
  const fromNode = new Map([...requests].filter(([name]) => !fromElsewhere.includes(name)));
  return { lacks: shortages(fromNode, free), tooSmall: shortages(fromNode, allocatable), fromElsewhere };
}

/**
 * The extended resources that the scheduler does not report as missing. If a Node has to provide such a resource and
 * lacks it, the scheduler writes `Insufficient nvidia.com/gpu`.
 */
function notReportedAsMissing(pod: Pod, resources: readonly string[]): readonly string[] {
  const message = condition(pod, 'PodScheduled')?.message;
  if (!message) return [];
  return resources.filter(name => isExtendedResource(name) && !message.includes(`Insufficient ${name}`));
}
