import { DaemonSet, Node, Pod } from 'kubefault/resources';
import {
  condition,
  daemonSetSuits,
  defineCheck,
  describe,
  isBeingDeleted,
  isInCrashLoop,
  isLive,
  isUnready,
  isVirtualNode,
  later,
  podsNotRunning,
  toRef,
  unreadiness,
} from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'Every Node that should run a node-local DNS cache has a Ready cache Pod',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/nodelocaldns/',
  subject: Node,
  ignores: ['being-deleted'],
  reads: [DaemonSet, Pod],
  grace: '3m',
  options: {
    caches: {
      description: 'Names of the DaemonSets that run a DNS cache on each Node',
      type: 'array',
      items: { type: 'string' },
      default: ['node-local-dns', 'nodelocaldns'] as readonly string[],
    },
  },
  fields: ['containers', 'volumes', 'tolerations', 'hostNetwork'],
  messages: {
    down: {
      text: 'has no Ready Pod of its DNS cache {cache}, so its Pods may not resolve any name: {problem}',
      repair: 'Repair what the events of the cache report.',
    },
  },
  causedBy: {
    ...podsNotRunning('related'),
    'workload/container-port-conflict': 'related',
    'workload/replica-creation-blocked': 'related',
  },

  examine(node, { cannotTell, list, older, options, report, skip }) {
    const caches = list(DaemonSet).filter(
      set => options.caches.includes(set.metadata.name) && !isBeingDeleted(set) && daemonSetSuits(set, node),
    );
    if (caches.length === 0) return skip('needs no DNS cache');
    if (isVirtualNode(node)) return skip('is a virtual Node');
    const ready = condition(node, 'Ready');
    if (isUnready(node)) return skip('is NotReady');
    if (ready?.status !== 'True') return cannotTell('its Ready condition is not reported');
    for (const set of caches) {
      const { name, namespace = '' } = set.metadata;
      const pods = list(Pod, { namespace, owner: toRef(set), node: node.metadata.name }).filter(isLive);
      // The usual manifest has no readiness probe, so a crashing Pod is Ready for a moment after each start.
      if (pods.some(pod => !unreadiness(pod) && !isInCrashLoop(pod, older))) continue;
      const [pod] = pods;
      const fallback = pod ? 'the Pod keeps crashing' : 'the DaemonSet has no Pod on this Node';
      const { problem, since } = (pod && unreadiness(pod)) ?? { problem: fallback, since: undefined };
      const cache = `${namespace}/${name}`;
      report(
        'down',
        { cache, problem },
        {
          key: cache,
          repair: () => ({ look: describe(pod ?? set) }),
          since: since && later(since, ready.lastTransitionTime),
          related: [...pods, set].map(toRef),
          ...(pod && isInCrashLoop(pod, older) && { grace: 0 }),
        },
      );
    }
  },
});
