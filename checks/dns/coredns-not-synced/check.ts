import { PodLog } from 'kubefault/documents';
import { Pod, Service } from 'kubefault/resources';
import { containersWithoutState, defineCheck, excerpt, findClusterDns, isReady, showLog } from 'kubefault/sdk';

/** CoreDNS repeats this line at each readiness probe until the `kubernetes` plugin has synced. */
const waiting = /plugin\/ready: (?:Plugins not ready|Still waiting on): .*kubernetes/;

/** Why the sync fails, most specific pattern first. Some releases of CoreDNS only log `Failed to watch`. */
const reasons = [
  /plugin\/kubernetes: .*?((?:\S+ is forbidden|Get "?https?:\/\/|dial tcp |x509: |Unauthorized).*)/,
  /plugin\/kubernetes: .*?(Failed to watch.*)/,
];

export default defineCheck({
  version: 1,
  title: 'No cluster DNS Pod is stuck waiting to sync with the Kubernetes API',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference:
    'https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/#does-coredns-have-sufficient-permissions',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  reads: [Service],
  documents: [PodLog],
  grace: '1m',
  fields: ['serviceAccountName', 'automountServiceAccountToken', 'container.image', 'container.env'],
  messages: {
    waits: 'cannot sync Services from the Kubernetes API, and is not Ready: {reason}',
    waitsNoneReady: {
      escalates: 'waits',
      text: 'cannot sync Services from the Kubernetes API, and no cluster DNS Pod is Ready: {reason}',
      severity: 'critical',
    },
  },
  repair:
    'If the reason is Forbidden, allow list and watch in ClusterRole system:coredns. Otherwise, repair the path from Pods to the API server.',
  causedBy: {
    'access/system-rbac-missing': 'related',
    'dns/resources-missing': 'related',
    'network/api-service-unreachable-from-pod': 'same-node',
    'access/api-server-cert-untrusted': 'cluster-wide',
    'control-plane/api-server-not-ready': 'cluster-wide',
  },

  examine(pod, { cannotTell, derive, list, older, read, report, settings, skip }) {
    const dns = findClusterDns(settings, { derive, list });
    if (!dns.includes(pod)) return skip('is not a cluster DNS Pod');
    if (isReady(pod)) return;
    if (!pod.status?.phase || containersWithoutState(pod).length > 0)
      cannotTell('the state of a container is not reported');

    const { name, namespace = '' } = pod.metadata;
    for (const { name: container = '', ready, state } of pod.status?.containerStatuses ?? []) {
      if (ready || !state?.running) continue;
      const log = read(PodLog, { namespace, pod: name, container });
      if (!log) cannotTell('the log of a running container is gone');
      const last = log?.tail.findLast(({ text }) => waiting.test(text));
      if (!last || (last.at && older(last.at, '2m'))) continue;
      const lines = log?.tail.map(({ text }) => text) ?? [];
      const reason = reasons.flatMap(pattern => lines.flatMap(line => pattern.exec(line)?.[1] ?? []).slice(-1))[0];
      report(
        'waits',
        { reason: excerpt(reason ?? 'its log reports no reason') },
        {
          key: container,
          repair: () => ({ look: showLog(pod, container) }),
          since: state.running.startedAt,
          related: [{ kind: 'ClusterRole', name: 'system:coredns' }],
          hasHealthyPeer: () => dns.ready().length > 0,
        },
      );
    }
  },
});
