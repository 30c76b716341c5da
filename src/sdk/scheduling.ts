import type { V1NodeSelector, V1NodeSelectorRequirement, V1NodeSelectorTerm } from '@kubernetes/client-node';
import { type DaemonSet, Node, type Pod, type Wire } from '../resources/index.ts';
import { type Taint, type Toleration, tolerates } from '../resources/taints.ts';
import { condition, isLive } from './pods.ts';
import type { Reader } from './reader.ts';
import { lastWritten, later } from './time.ts';

/** Says why a Pod does not wait for a Node: `is scheduled`. Undefined: the scheduler still has to find a Node. */
export function notWaiting(pod: Pod): string | undefined {
  if (!isLive(pod)) return 'is finished or being deleted';
  if (pod.spec?.nodeName) return 'is scheduled';
  return (pod.spec?.schedulingGates ?? []).length > 0 ? 'is SchedulingGated' : undefined;
}

/**
 * Does a Pod of negative priority wait because other Pods need the room? Such a Pod is a placeholder for an autoscaler,
 * or fills spare capacity, so it waits on purpose. A Pod that the scheduler refuses only for other reasons does not.
 * https://kubernetes.io/docs/tasks/administer-cluster/node-overprovisioning/
 */
export const waitsForSpareRoom = (pod: Pod): boolean =>
  (pod.spec?.priority ?? 0) < 0 &&
  notWaiting(pod) === undefined &&
  /\d (?:Insufficient |Too many pods)/.test(condition(pod, 'PodScheduled')?.message ?? '');

/**
 * Since when the scheduler has found no Node for the current spec of a Pod (RFC 3339). Undefined: the scheduler has not
 * said so yet.
 *
 * The condition alone can be too old, because it is also False while a scheduling gate holds the Pod back. Removing the
 * gate writes the spec, so the later of the two times counts.
 */
export const unscheduledSince = (pod: Pod): string | undefined =>
  later(condition(pod, 'PodScheduled')?.lastTransitionTime, lastWritten(pod.metadata, 'spec'));

/**
 * Do `spec.nodeSelector` and the required node affinity of a Pod allow this Node? One matching term is enough. A term
 * matches if all its requirements match. A term without requirements matches nothing.
 * https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
 */
export function allowsNode(pod: Pod, node: Node): boolean {
  const labels = node.metadata.labels ?? {};
  const isSelected = Object.entries(pod.spec?.nodeSelector ?? {}).every(
    ([key, value]) => Object.hasOwn(labels, key) && labels[key] === value,
  );
  const affinity = pod.spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return isSelected && (!affinity || matchesNodeSelector(affinity, node));
}

/**
 * Does a node selector match a Node? Node selectors are part of a Pod's affinity and of PersistentVolumes. A node
 * selector without terms matches nothing.
 */
export const matchesNodeSelector = ({ nodeSelectorTerms = [] }: Wire<V1NodeSelector>, node: Node): boolean =>
  nodeSelectorTerms.some(term => matchesTerm(term, node));

/** Does a Node fulfil all requirements of a term? A term without requirements matches nothing. */
function matchesTerm(term: Wire<V1NodeSelectorTerm>, node: Node): boolean {
  const { matchExpressions = [], matchFields = [] } = term;
  if (matchExpressions.length === 0 && matchFields.length === 0) return false;
  const labels = node.metadata.labels ?? {};
  const labelOf = (key: string): string | undefined => (Object.hasOwn(labels, key) ? labels[key] : undefined);
  return (
    matchExpressions.every(requirement => satisfies(requirement, labelOf(requirement.key ?? ''))) &&
    // The scheduler supports only the field `metadata.name`.
    matchFields.every(requirement => requirement.key === 'metadata.name' && satisfies(requirement, node.metadata.name))
  );
}

/** Does a label or field have a value that the requirement allows? `found` is undefined if there is no such label. */
function satisfies({ operator, values = [] }: Wire<V1NodeSelectorRequirement>, found: string | undefined): boolean {
  switch (operator) {
    case 'In':
      return found !== undefined && values.includes(found);
    case 'NotIn':
      return found === undefined || !values.includes(found);
    case 'Exists':
      return found !== undefined;
    case 'DoesNotExist':
      return found === undefined;
    case 'Gt':
    case 'Lt': {
      if (found === undefined || !/^-?\d+$/.test(found) || !/^-?\d+$/.test(values[0] ?? '')) return false;
      const [number, limit] = [BigInt(found), BigInt(values[0] ?? '')];
      return operator === 'Gt' ? number > limit : number < limit;
    }
    default:
      return false;
  }
}

/** A fact for `derive`: all Nodes, and the Nodes that the selector and the affinity of a Pod allow. */
export const schedulable = (
  reader: Reader<typeof Node>,
): { readonly nodes: readonly Node[]; readonly suitableFor: (pod: Pod) => readonly Node[] } => {
  const nodes = reader.list(Node);
  // Pods of one controller have the same requirements, so they share an answer. A Pod without requirements can use all
  // Nodes.
  const answers = new Map<string, readonly Node[]>();
  return {
    nodes,
    suitableFor: pod => {
      const requirements = JSON.stringify([pod.spec?.nodeSelector, pod.spec?.affinity?.nodeAffinity]);
      const known = answers.get(requirements);
      if (known) return known;
      const suitable = nodes.filter(node => allowsNode(pod, node));
      answers.set(requirements, suitable);
      return suitable;
    },
  };
};

/** The taint that the node controller adds to a cordoned Node. */
export const cordonTaint: Taint = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };

/**
 * The taints of a Node that keep Pods away. Taints with the effect PreferNoSchedule are left out. The taint of a cordon
 * is included, even if the node controller has not added this taint yet.
 */
export function repellingTaints({ spec }: Node): readonly Taint[] {
  const taints = (spec?.taints ?? []).filter(({ effect }) => effect !== 'PreferNoSchedule');
  return spec?.unschedulable && !taints.some(({ key }) => key === cordonTaint.key) ? [...taints, cordonTaint] : taints;
}

/**
 * Does every Pod tolerate this taint for five minutes? The admission plugin DefaultTolerationSeconds adds the
 * toleration. The taint can outlive the state that it names by some seconds.
 * https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#defaulttolerationseconds
 */
export const isToleratedByDefault = ({ key = '', effect }: Taint): boolean =>
  effect === 'NoExecute' && /^node\.kubernetes\.io\/(not-ready|unreachable)$/.test(key);

/** The taints of a Node that keep this Pod from being scheduled there. */
export const untolerated = (pod: Pod, node: Node): readonly Taint[] =>
  repellingTaints(node).filter(
    taint => !(pod.spec?.tolerations ?? []).some(toleration => tolerates(toleration, taint)),
  );

/** Formats a taint as kubectl does: `dedicated=db:NoSchedule`, `node.kubernetes.io/unreachable:NoExecute`. */
export const formatTaint = ({ key = '', value, effect = '' }: Taint): string =>
  `${key}${value ? `=${value}` : ''}:${effect}`;

/**
 * Tolerations that the controller adds to every Pod of a DaemonSet.
 * https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/#taints-and-tolerations
 */
const tolerationsOfDaemonSets: readonly Toleration[] = [
  { key: 'node.kubernetes.io/not-ready', operator: 'Exists', effect: 'NoExecute' },
  { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute' },
  { key: 'node.kubernetes.io/disk-pressure', operator: 'Exists', effect: 'NoSchedule' },
  { key: 'node.kubernetes.io/memory-pressure', operator: 'Exists', effect: 'NoSchedule' },
  { key: 'node.kubernetes.io/pid-pressure', operator: 'Exists', effect: 'NoSchedule' },
  { key: 'node.kubernetes.io/unschedulable', operator: 'Exists', effect: 'NoSchedule' },
];
/** The toleration that the controller also adds if the Pods use the network of the Node. */
const tolerationOnHostNetwork: Toleration = {
  key: 'node.kubernetes.io/network-unavailable',
  operator: 'Exists',
  effect: 'NoSchedule',
};

/** A Pod of the current template of a DaemonSet, with the tolerations that the controller adds. */
export function podOfDaemonSet({ metadata, spec }: DaemonSet): Pod {
  const template = spec?.template?.spec ?? {};
  const tolerations = [...(template.tolerations ?? []), ...tolerationsOfDaemonSets];
  if (template.hostNetwork) tolerations.push(tolerationOnHostNetwork);
  return { kind: 'Pod', apiVersion: 'v1', metadata, spec: { ...template, tolerations } };
}

/**
 * Should the DaemonSet run a Pod on this Node? The node selector, the required node affinity and the tolerations of its
 * template decide.
 */
export function daemonSetSuits(set: DaemonSet, node: Node): boolean {
  const pod = podOfDaemonSet(set);
  return allowsNode(pod, node) && untolerated(pod, node).length === 0;
}
