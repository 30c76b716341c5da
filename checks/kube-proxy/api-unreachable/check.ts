import { PodLog } from 'kubefault/documents';
import { ConfigMap, DaemonSet, Pod } from 'kubefault/resources';
import { condition, defineCheck, failedRequests, showLog } from 'kubefault/sdk';
import { correctServer } from './repair.ts';

const system = { namespace: 'kube-system' } as const;

export default defineCheck({
  version: 2,
  title: 'Every recently started kube-proxy can list Services from the API server',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/#is-the-kube-proxy-working',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  documents: [PodLog],
  enriches: [ConfigMap, DaemonSet],
  keeps: [
    'ConfigMap kube-system/kube-proxy data["kubeconfig.conf"]',
    'ConfigMap kube-system/kubeadm-config data.ClusterConfiguration',
  ],
  grace: '3m',
  options: {
    startedWithin: {
      description: 'The log of a kube-proxy that started earlier is not read',
      type: 'string',
      format: 'duration',
      default: '1h',
    },
  },
  fields: [
    'serviceAccountName',
    'automountServiceAccountToken',
    'hostNetwork',
    'dnsPolicy',
    'command',
    'args',
    'volumes',
  ],
  messages: { unreachable: 'cannot list Services from the API server: {error}' },
  repair:
    'Correct the server in ConfigMap kube-system/kube-proxy, the ClusterRole system:node-proxier, or the network.',
  causedBy: {
    'control-plane/api-server-not-ready': 'cluster-wide',
    'access/system-rbac-missing': 'related',
    'access/api-server-cert-untrusted': 'cluster-wide',
    'kube-proxy/config-invalid': 'reference',
  },

  examine({ metadata, spec, status }, { cannotTell, older, options, read, report, skip }) {
    const container = 'kube-proxy';
    const isProxy = metadata.namespace === system.namespace && spec?.containers?.some(({ name }) => name === container);
    if (!isProxy) return skip('is not a kube-proxy Pod');
    const state = status?.containerStatuses?.find(({ name }) => name === container)?.state;
    if (state?.waiting || state?.terminated) return skip('is not running');
    if (condition({ status }, 'Ready')?.status === 'False') return skip('is not Ready');
    const startedAt = state?.running?.startedAt;
    if (!startedAt) return cannotTell('the state of its container is not reported');
    if (older(startedAt, options.startedWithin)) return skip('did not start recently');
    const log = read(PodLog, { ...system, pod: metadata.name, container });
    const failures = log && failedRequests(log, older);
    if (!log || failures === 'unknown') return cannotTell('its log does not show when a request failed');
    if (!failures) return;
    const { error, since } = failures;
    const related = [
      { kind: 'ClusterRole', name: 'system:node-proxier' },
      { kind: 'ServiceAccount', ...system, name: spec?.serviceAccountName ?? container },
    ];
    report(
      'unreachable',
      { error },
      {
        since,
        related,
        repair: reader =>
          correctServer(error, reader) ?? { look: showLog({ kind: 'Pod', ...system, name: metadata.name }, container) },
      },
    );
  },
});
