import { PodLog } from 'kubefault/documents';
import { Lease, Pod } from 'kubefault/resources';
import {
  componentOf,
  condition,
  defineCheck,
  examineLeader,
  excerpt,
  failedRequests,
  hasFailedContainer,
  memberSeenByPeers,
  showLog,
  showLogFiles,
} from 'kubefault/sdk';

const leaders = ['kube-scheduler', 'kube-controller-manager'];
/** These faults of the whole cluster stop clients of the API server, but no etcd member. */
const ofApiClients = [
  'etcd/api-server-cannot-reach-etcd',
  'control-plane/api-server-not-ready',
  'etcd/nospace-alarm',
  'etcd/leader-changes-frequent',
] as const;

export default defineCheck({
  version: 2,
  title: 'No log shows that an unhealthy control plane Pod misses the API server or refuses its peers',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-cluster/#looking-at-logs',
  subject: Pod,
  ignores: ['being-deleted'],
  reads: [Lease],
  documents: [PodLog],
  grace: '2m',
  messages: {
    noAccess: 'cannot use the API server: {error}',
    refusesPeers: {
      text: 'does not listen, and its kubelet is silent: {peer} logs "connection refused" for {address}',
      repair:
        'If the machine of Node {node} is off, start the machine. Otherwise, correct the error with which etcd has ended.',
    },
  },
  repair:
    'Correct the server or the certificate in /etc/kubernetes/{file} on Node {node}, or repair what the error names.',
  causedBy: {
    'control-plane/static-pod-down': ['same-pod', 'same-node'],
    'etcd/api-server-cannot-reach-etcd': 'cluster-wide',
    'control-plane/api-server-not-ready': 'cluster-wide',
    'access/cluster-certs-expiring': 'same-node',
    'access/system-rbac-missing': 'related',
    'etcd/nospace-alarm': 'cluster-wide',
    'etcd/slow-disk': 'related',
    'etcd/leader-changes-frequent': 'cluster-wide',
  },

  examine(pod, { cannotTell, get, list, older, read, report, skip }) {
    const component = componentOf(pod);
    const node = pod.spec?.nodeName ?? '(none)';
    if (component === 'etcd') {
      const ready = condition(pod, 'Ready');
      if (ready?.status === 'True' || hasFailedContainer(pod)) return skip('is an etcd member whose kubelet reports');
      const seen = memberSeenByPeers(pod, { list, read });
      if (seen.state === 'unknown') return cannotTell('no log of another etcd member shows its state');
      if (seen.state !== 'refuses') return;
      const data = { peer: seen.peer, address: excerpt(seen.address), node };
      return report('refusesPeers', data, {
        since: ready?.lastTransitionTime,
        notCausedBy: ofApiClients,
        repair: () => ({ look: showLogFiles(node, 'etcd') }),
      });
    }
    if (!component || !leaders.includes(component))
      return skip('is not etcd, kube-scheduler or kube-controller-manager');
    const { namespace = '', name } = pod.metadata;
    const container = pod.status?.containerStatuses?.find(status => status.name === component);
    const state = container?.state;
    if (state?.waiting || state?.terminated) return skip('is not running');
    if (!state?.running) return cannotTell('the state of its container is not reported');
    const lease = get(Lease, { namespace: 'kube-system', name: component });
    const problem = examineLeader(lease, component, { list }, time => older(time, '1m'));
    const lacksLeader = problem !== undefined && !('skip' in problem);
    // If a Node is lost, its Pods are not Ready, although the kubelet last reported their containers as ready.
    if (!lacksLeader && container?.ready) return skip('is Ready, and its component works');
    const log = read(PodLog, { namespace, pod: name, container: component });
    const failures = log && failedRequests(log, older);
    if (!log || failures === 'unknown') return cannotTell('its log has no timestamps for failed requests');
    if (!failures) return;
    const { error, since } = failures;
    const file = `${component.replace('kube-', '')}.conf`;
    const data = { error, file, node };
    report('noAccess', data, {
      since,
      related: [{ kind: 'ClusterRole', name: `system:${component}` }],
      repair: () => ({ look: showLog(pod, component) }),
    });
  },
});
