import {
  APIService,
  CertificateSigningRequest,
  Deployment,
  HorizontalPodAutoscaler,
  Node,
  NodeMetrics,
  Pod,
  Service,
} from 'kubefault/resources';
import { command, condition, defineCheck, describe, excerpt, formatReadiness, formatRef, input } from 'kubefault/sdk';
import {
  behind,
  NodeMetricsV1,
  problemsOfSamples,
  servingRequests,
  usersOfMetrics,
  VerticalPodAutoscaler,
} from './facts.ts';

const beta = { kind: 'APIService', name: 'v1beta1.metrics.k8s.io' } as const;
/** Exists from Kubernetes v1.37 on. A server may offer both versions, and later only the stable version. */
const stable = { kind: 'APIService', name: 'v1.metrics.k8s.io' } as const;

const releases = 'https://github.com/kubernetes-sigs/metrics-server/releases/download';
const install = command`kubectl apply -f ${releases}/${input('VERSION')}/components.yaml`;

export default defineCheck({
  version: 2,
  title: 'Every Ready Node has fresh metrics in the resource metrics API',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-metrics-pipeline/',
  subject: APIService,
  expects: [beta],
  reads: [Node, NodeMetrics, NodeMetricsV1, HorizontalPodAutoscaler, VerticalPodAutoscaler],
  enriches: [Service, Pod, Deployment, CertificateSigningRequest],
  options: {
    required: {
      description: 'When the API must exist: always, or only if an autoscaler needs it (auto)',
      type: 'string',
      enum: ['auto', 'always'],
      default: 'auto',
    },
    maxAge: { description: 'An older sample is stale', type: 'string', format: 'duration', default: '3m' },
  },
  messages: {
    absent: {
      text: 'is not registered, and {users}',
      repair:
        'Install metrics-server, in a version that supports this cluster. If metrics-server runs, apply its manifest again.',
    },
    unavailable: {
      text: 'is not available: {reason}: {words}',
      repair: 'Make the Pods of Service {namespace}/{service} Ready, and open their port for the API server.',
    },
    incomplete: 'has no metrics for {nodes}: {names}',
    stale: 'has stale metrics for {nodes}: {names}',
  },
  repair: 'Find out from the log of the metrics server which kubelet cannot be scraped, and why.',
  causedBy: {
    'control-plane/aggregated-api-unavailable': 'same-object',
    'access/csr-pending': 'related',
    'workload/replicas-unavailable': 'related',
  },

  examine(api, { absent, cannotTell, get, list, older, options, report, skip }) {
    const name = api?.metadata.name ?? absent?.name;
    if (name !== beta.name && name !== stable.name) return skip('does not serve resource metrics');
    if (name === stable.name && get(APIService, beta)) return skip('is examined as v1beta1');
    if (!api) {
      if (get(APIService, stable)) return skip('is examined as v1');
      const related = usersOfMetrics({ list }).slice(0, 20);
      if (related.length === 0 && options.required === 'auto') return skip('is not registered, and nothing needs it');
      const users = related[0] ? `${formatRef(related[0])} needs resource metrics` : 'the configuration requires it';
      return report('absent', { users }, { related, repair: () => ({ fix: install }) });
    }
    const { namespace = 'kube-system', name: service = 'metrics-server' } = api.spec?.service ?? {};
    const server = { namespace, service };
    const available = condition(api, 'Available');
    if (!available) {
      const since = api.metadata.creationTimestamp;
      const reason = 'has no Available condition yet';
      return cannotTell(reason, since ? { since, grace: '1m' } : undefined);
    }
    if (available.status !== 'True') {
      const { reason = '(no reason)', message = '(no message)', lastTransitionTime: since } = available;
      return report(
        'unavailable',
        { ...server, reason, words: excerpt(message) },
        { since, related: reader => behind(api, reader), repair: () => ({ look: describe(api) }) },
      );
    }
    const isOld = (time: string): boolean => older(time, options.maxAge);
    const samples = name === stable.name ? list(NodeMetricsV1) : list(NodeMetrics);
    for (const { message, data, nodes, since } of problemsOfSamples(list(Node), samples, isOld)) {
      report(message, data, {
        repair: () => ({ look: command`kubectl logs ${{ kind: 'Service', namespace, name: service }} --tail=20` }),
        related: reader => [...behind(api, reader), ...servingRequests(nodes, reader.list(CertificateSigningRequest))],
        ...(since && { since, grace: options.maxAge }),
      });
    }
  },

  evidence: (api, { get, list }) =>
    behind(api, { get, list })
      .flatMap(ref => (ref.kind === 'Pod' ? (get(Pod, ref) ?? []) : []))
      .map(formatReadiness),
});
