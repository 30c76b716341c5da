import { PodLog } from 'kubefault/documents';
import { Node, Pod } from 'kubefault/resources';
import {
  componentOf,
  condition,
  containersWithoutState,
  defineCheck,
  excerpt,
  flagValue,
  frequentRestarts,
  hasFailedContainer,
  isBeingDeleted,
  lastLogLines,
  repairComponent,
  showLog,
  unreadiness,
  withNodes,
} from 'kubefault/sdk';

export default defineCheck({
  version: 3,
  title: 'Every etcd member that runs as a static Pod is Ready and does not restart often',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.0',
  reference:
    'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#replacing-a-failed-etcd-member',
  subject: Pod,
  ignores: ['being-deleted'],
  reads: [Node],
  enriches: [PodLog],
  grace: '2m',
  options: {
    maxRestarts: { description: 'Highest normal restart count', type: 'integer', minimum: 0, default: 3 },
    window: { description: 'An older restart does not count', type: 'string', format: 'duration', default: '1h' },
  },
  messages: {
    notReady: 'is not Ready: {problem}',
    noQuorum: {
      escalates: 'notReady',
      text: 'is not Ready, and etcd has no quorum ({healthy} of {members} members Ready, {quorum} needed): {problem}',
      severity: 'critical',
    },
    restarts: {
      text: 'container {container} has restarted {times}; it last terminated at {endedAt} with exit code {exitCode}',
      severity: 'medium',
    },
  },
  repair: 'Fix the error in the log. The manifest is /etc/kubernetes/manifests/etcd.yaml on Node {node}.',
  causedBy: {
    'control-plane/static-pod-down': 'same-pod',
    'etcd/data-dir-mismatch': 'same-pod',
    'etcd/endpoint-flags-inconsistent': 'same-pod',
    'etcd/tls-misconfigured': 'same-pod',
    'control-plane/flag-file-not-mounted': 'same-pod',
    'access/cluster-certs-expiring': 'same-node',
    'node/disk-pressure': 'same-node',
    'etcd/slow-disk': 'same-node',
    'node/not-ready': 'same-node',
  },

  examine(pod, { cannotTell, get, list, older, options, report, skip }) {
    if (componentOf(pod) !== 'etcd') return skip('is not a static Pod of etcd');
    const reports = (member: Pod): boolean => {
      const node = get(Node, { name: member.spec?.nodeName ?? '' });
      return ['True', 'False'].includes((node && condition(node, 'Ready')?.status) ?? '');
    };
    if (!reports(pod) && !hasFailedContainer(pod))
      return cannotTell('its Node does not report, so the state of the member is unknown');
    // kOps runs a second etcd cluster for Events. Its Pods have another value of the label `k8s-app`.
    const members = list(Pod, { namespace: pod.metadata.namespace }).filter(
      other => componentOf(other) === 'etcd' && other.metadata.labels?.['k8s-app'] === pod.metadata.labels?.['k8s-app'],
    );
    const related = withNodes(members);
    const { nodeName: node = '(none)' } = pod.spec ?? {};
    const unready = unreadiness(pod);
    if (unready) {
      const { problem, since } = unready;
      const healthy = members.filter(
        member => !isBeingDeleted(member) && reports(member) && !unreadiness(member),
      ).length;
      const quorum = Math.floor(members.length / 2) + 1;
      const data = { problem, healthy, members: members.length, quorum, node };
      return report('notReady', data, {
        since,
        related,
        hasHealthyPeer: () => healthy >= quorum,
        repair: reader => repairComponent(pod, reader),
      });
    }
    const isRecent = (time: string): boolean => !older(time, options.window);
    for (const { container, times, last } of frequentRestarts(pod, options.maxRestarts, isRecent)) {
      if (!last) return cannotTell('a container has restarted often, but its last termination is not reported');
      // Each crash renews `since`, so a grace would never end.
      const at = { key: container, since: last.endedAt, recurs: true, grace: 0, related } as const;
      const data = { container, times, node, ...last };
      report('restarts', data, { ...at, repair: () => ({ look: showLog(pod, container, true) }) });
    }
    if (containersWithoutState(pod).length > 0) cannotTell('the state of a container is not reported');
  },

  *evidence(pod, { read }) {
    const urls = pod.spec?.containers?.flatMap(container => flagValue(container, 'advertise-client-urls') ?? []) ?? [];
    yield `on Node ${pod.spec?.nodeName ?? '(none)'}, at ${excerpt(urls.join(', ')) || 'an unknown URL'}`;
    yield* lastLogLines(pod, { read });
  },
});
