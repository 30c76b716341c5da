import { PodLog } from 'kubefault/documents';
import { EndpointSlice, Node, Pod } from 'kubefault/resources';
import {
  componentOf,
  condition,
  containersWithoutState,
  defineCheck,
  failedServersOn,
  frequentRestarts,
  hasFailedContainer,
  isFinished,
  lastLogLines,
  repairComponent,
  showLog,
  unreadiness,
} from 'kubefault/sdk';
import { componentIn, peersOf } from './facts.ts';

export default defineCheck({
  version: 2,
  title: 'Every control plane Pod is Ready and does not restart often',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-cluster/#looking-at-logs',
  subject: Pod,
  ignores: ['being-deleted'],
  reads: [Node],
  enriches: [EndpointSlice, PodLog],
  grace: '2m',
  options: {
    extraComponents: {
      description: 'Name prefixes of further Pods in kube-system to examine, such as proxies for the API servers',
      type: 'array',
      items: { type: 'string', minLength: 1 },
      default: ['nginx-proxy', 'haproxy', 'kube-vip', 'keepalived'],
    },
    maxRestarts: { description: 'Highest normal restart count', type: 'integer', minimum: 0, default: 3 },
    window: { description: 'An older restart does not count', type: 'string', format: 'duration', default: '1h' },
  },
  messages: {
    notReady: 'is not Ready: {problem}',
    noneReady: {
      escalates: 'notReady',
      text: 'is not Ready, and no other {component} is Ready: {problem}',
      severity: 'critical',
    },
    restarts: {
      text: 'container {container} has restarted {times}; it last terminated at {endedAt} with exit code {exitCode}',
      severity: 'medium',
    },
  },
  repair: 'Fix the error in the log. The manifest is /etc/kubernetes/manifests/{component}.yaml on Node {node}.',
  causedBy: {
    'control-plane/static-pod-down': ['same-pod', 'same-node'],
    'control-plane/flag-file-not-mounted': 'same-pod',
    'control-plane/component-error-logs': 'same-pod',
    'control-plane/removed-flag-in-manifest': 'same-pod',
    'control-plane/api-server-not-ready': 'cluster-wide',
    'etcd/etcd-servers-mismatch': 'same-pod',
    'etcd/tls-misconfigured': 'same-pod',
    'etcd/member-unhealthy': 'related',
    'etcd/slow-disk': 'related',
    'access/cluster-certs-expiring': 'same-node',
    'node/memory-pressure': 'same-node',
    'node/heartbeat-lost': 'same-node',
    'node/not-ready': 'same-node',
  },

  examine(pod, { cannotTell, derive, get, list, older, options, report, skip }) {
    const isRecent = (time: string): boolean => !older(time, options.window);
    const component = componentIn(pod, options.extraComponents);
    if (!component) return skip('is not a control plane Pod that this check examines');
    // The kubelet restarts a failed static Pod. Any other finished Pod is only a record, and a new Pod replaces it.
    if (isFinished(pod) && componentOf(pod) === undefined) return skip('is finished');
    const { nodeName: node = '(none)' } = pod.spec ?? {};
    const unready = unreadiness(pod);
    if (unready) {
      const { problem, since } = unready;
      const { isOneReady, related } = peersOf(pod, options.extraComponents, { derive, list });
      const data = { component, problem, node };
      return report('notReady', data, {
        since,
        related,
        hasHealthyPeer: () => isOneReady,
        repair: reader => repairComponent(pod, reader),
      });
    }
    for (const { container, times, last } of frequentRestarts(pod, options.maxRestarts, isRecent)) {
      if (!last) return cannotTell('a container has restarted often, but its last termination is not reported');
      // Each crash resets `since`, so a grace would never end.
      const { related } = peersOf(pod, options.extraComponents, { derive, list });
      const at = { key: container, since: last.endedAt, recurs: true, grace: 0, related } as const;
      const data = { component, container, times, node, ...last };
      report('restarts', data, { ...at, repair: () => ({ look: showLog(pod, container, true) }) });
    }
    if (containersWithoutState(pod).length > 0) return cannotTell('the state of a container is not reported');
    const found = get(Node, { name: node });
    const ready = found && condition(found, 'Ready')?.status;
    if (ready !== 'True' && ready !== 'False') cannotTell('its Node does not report, so its status may be outdated');
  },

  *evidence(pod, { get, list, read }) {
    yield `on Node ${pod.spec?.nodeName ?? '(none)'}`;
    const isUnreported = componentOf(pod) === 'kube-apiserver' && !hasFailedContainer(pod);
    const node = isUnreported ? get(Node, { name: pod.spec?.nodeName ?? '' }) : undefined;
    const isSilent = node !== undefined && condition(node, 'Ready')?.status === 'Unknown';
    if (isSilent && failedServersOn(node, { list, read }).some(({ name }) => name === pod.metadata.name))
      yield 'the machine runs, but this API server has left the endpoints of Service kubernetes; its log is in /var/log/pods';
    yield* lastLogLines(pod, { read });
  },
});
