import { DaemonSet, Node, Pod } from 'kubefault/resources';
import {
  allowsNode,
  condition,
  daemonSetSuits,
  defineCheck,
  describe,
  earliest,
  fieldsOfUnready,
  formatReadiness,
  isInCrashLoop,
  isLeaving,
  isLive,
  isReady,
  isVirtualNode,
  lastManaged,
  later,
  podsNotRunning,
  toRef,
  unreadiness,
  waitsForSpareRoom,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every DaemonSet has a Ready Pod on each eligible Ready Node',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/',
  subject: DaemonSet,
  ignores: ['being-deleted'],
  reads: [Pod, Node],
  grace: '5m',
  options: {
    maxUnavailable: {
      description: 'Number of Nodes on which the Pod may be missing or not Ready',
      type: 'integer',
      minimum: 0,
      default: 0,
    },
  },
  messages: {
    short: 'has no Ready Pod on {missing} of {wanted} Nodes, such as {node}',
    most: { text: 'has no Ready Pod on most of its Nodes: {missing} of {wanted}, such as {node}', severity: 'high' },
  },
  repair: 'Correct the problem that the conditions and the events name.',
  causedBy: {
    'control-plane/namespace-stuck-terminating': 'same-namespace',
    'workload/pod-evicted': 'predecessor',
    ...podsNotRunning('owner'),
    'workload/replica-creation-blocked': 'same-object',
    'control-plane/scheduler-inactive': 'cluster-wide',
    'control-plane/controller-manager-inactive': 'cluster-wide',
    'node/disk-pressure': 'related',
  },

  examine(set, { cannotTell, list, older, options, report, skip }) {
    const { metadata, status = {} } = set;
    const { desiredNumberScheduled: wanted, numberMisscheduled, observedGeneration = 0 } = status;
    if (wanted === undefined || observedGeneration < (metadata.generation ?? 0))
      return cannotTell('its controller has not observed the latest generation');
    if (wanted === 0) return skip('has no eligible Node');
    const pods = list(Pod, { namespace: metadata.namespace, owner: toRef(set) }).filter(isLive);
    // If a Pod has no readiness probe, it is Ready for a moment after each crash.
    const healthy = pods.filter(pod => !unreadiness(pod) && !isInCrashLoop(pod, older));
    const covered = new Set(healthy.map(({ spec }) => spec?.nodeName));
    // A Pod on a Node that was tainted later does not make up for a missing Pod.
    if (covered.size >= wanted && numberMisscheduled === 0) return;
    const missing = list(Node)
      .filter(
        node => !covered.has(node.metadata.name) && isReady(node) && !isVirtualNode(node) && daemonSetSuits(set, node),
      )
      .filter(node => !isLeaving(node, older) && !pods.some(pod => waitsForSpareRoom(pod) && allowsNode(pod, node)));
    if (missing.length <= options.maxUnavailable) return;
    const unready = missing.flatMap(node => {
      const pod = pods.find(({ spec }) => spec?.nodeName === node.metadata.name);
      // While a Node was NotReady, its Pods could not be Ready either.
      return pod ? [{ pod, since: later(unreadiness(pod)?.since, condition(node, 'Ready')?.lastTransitionTime) }] : [];
    });
    const lacking = missing.filter(({ metadata }) => !pods.some(({ spec }) => spec?.nodeName === metadata.name));
    const times = [...unready.map(({ since }) => since), ...lacking.map(node => missingSince(set, pods, node))];
    const since = earliest(times.flatMap(time => time ?? []));
    const suspect = unready[0]?.pod ?? pods.find(pod => !pod.spec?.nodeName);
    const data = { missing: missing.length, wanted, node: missing[0]?.metadata.name ?? '' };
    const related = [...missing.map(toRef), ...unready.map(({ pod }) => toRef(pod))];
    const at = unready.some(({ pod }) => isInCrashLoop(pod, older)) ? { grace: 0, related } : { since, related };
    report(missing.length > wanted / 2 ? 'most' : 'short', data, {
      ...at,
      fields: fieldsOfUnready(suspect),
      repair: () => ({ look: describe(suspect ?? set) }),
    });
  },

  evidence: (set, { list }) =>
    list(Pod, { namespace: set.metadata.namespace, owner: toRef(set) })
      .filter(pod => isLive(pod) && unreadiness(pod))
      .slice(0, 5)
      .map(pod => `on Node ${pod.spec?.nodeName ?? '(none)'}: ${formatReadiness(pod)}`),
});

/** Since when no Pod of the DaemonSet has been on a Node (RFC 3339). Undefined: unknown. */
function missingSince({ metadata }: DaemonSet, pods: readonly Pod[], node: Node): string | undefined {
  // The affinity of an unscheduled Pod names its Node.
  const pending = pods.find(pod => !pod.spec?.nodeName && allowsNode(pod, node));
  // If a Pod disappears, the controller writes the status. Dumps without managedFields do not show when.
  const since = pending ? pending.metadata.creationTimestamp : lastManaged(metadata, 'status');
  return later(since, condition(node, 'Ready')?.lastTransitionTime);
}
