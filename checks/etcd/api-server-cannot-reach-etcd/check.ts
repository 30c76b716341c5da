import { ApiServerReadyz } from 'kubefault/documents';
import { Cluster, Pod } from 'kubefault/resources';
import { defineCheck, excerpt, formatReadiness, showComponentLogs, staticComponents, withNodes } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'Every API server that responds can use etcd',
  severity: 'critical',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/',
  subject: Cluster,
  documents: [ApiServerReadyz],
  enriches: [Pod],
  grace: '15s',
  messages: { unusable: 'its API server cannot use etcd: /readyz reports that {checks} failed' },
  repair:
    'Check on each control plane Node that etcd runs. Then read its log in /var/log/pods, and check --etcd-servers of the API server.',
  causedBy: {
    'etcd/quorum-lost': 'cluster-wide',
    'control-plane/api-server-down': 'cluster-wide',
    'control-plane/static-pod-down': 'cluster-wide',
    'etcd/member-unhealthy': 'related',
    'etcd/etcd-servers-mismatch': 'related',
    'etcd/tls-misconfigured': 'related',
    'access/cluster-certs-expiring': 'related',
  },

  examine({ outage }, { cannotTell, read, report }) {
    const { healthy, checks } = read(ApiServerReadyz, {});
    if (!healthy && checks.length === 0) return cannotTell('its API server is not ready, and reports no reason');
    const failing = checks.filter(({ name, ok }) => !ok && name.startsWith('etcd')).map(({ name }) => name);
    if (failing.length === 0) return;
    report(
      'unusable',
      { checks: excerpt(failing.join(', ')) },
      {
        // If lists fail too, the problem is more than a slow answer of etcd.
        ...(outage === undefined ? { repair: () => ({ look: showComponentLogs('etcd') }) } : { grace: 0 }),
        *related({ derive }) {
          const pods = derive(staticComponents);
          yield* withNodes([...(pods.get('etcd') ?? []), ...(pods.get('kube-apiserver') ?? [])]);
        },
      },
    );
  },

  evidence: (_, { derive }) => (derive(staticComponents).get('etcd') ?? []).map(formatReadiness),
});
