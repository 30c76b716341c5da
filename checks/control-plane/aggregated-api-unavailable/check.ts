import { APIService, Node, Pod, Service } from 'kubefault/resources';
import {
  condition,
  defineCheck,
  excerpt,
  formatReadiness,
  isControlPlaneNode,
  type Reader,
  toRef,
  withNodes,
} from 'kubefault/sdk';
import { podsBehind } from './facts.ts';
import { repairApi } from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'Every aggregated API is available',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/apiserver-aggregation/',
  subject: APIService,
  enriches: [Service, Pod, Node],
  grace: '2m',
  messages: {
    unavailable: {
      text: 'is unavailable: {reason}: {detail}',
      repair: 'Repair Service {service} and its Pods. If the program is uninstalled, delete the APIService.',
    },
    notChecked: {
      text: 'has no Available condition',
      repair: 'Restart the API servers, one after the other: they write this condition.',
    },
  },
  fields: ['service', 'caBundle', 'insecureSkipTLSVerify'],
  causedBy: {
    'service/target-port-mismatch': 'reference',
    'service/named-target-port-unresolved': 'reference',
    'network/network-policy-isolates-service': 'reference',
    'service/endpoint-unreachable': 'reference',
    'service/no-ready-endpoints': 'reference',
    'network/cross-node-pod-traffic-fails': 'related',
    'access/cluster-certs-expiring': 'related',
  },

  examine(api, { report, skip }) {
    if (!api.spec?.service) return skip('is served by the API server itself');
    const available = condition(api, 'Available');
    if (available?.status === 'True') return;
    const { namespace, name = '' } = api.spec.service;
    function* related({ get, list }: Pick<Reader<typeof Service | typeof Pod | typeof Node>, 'get' | 'list'>) {
      yield { kind: 'Service', namespace, name };
      yield* withNodes(podsBehind(api, { get, list }));
      yield* list(Node).filter(isControlPlaneNode).map(toRef);
    }
    const since = available ? available.lastTransitionTime : api.metadata.creationTimestamp;
    if (!available) return report('notChecked', {}, { since, related });
    const { reason = 'no reason given', message = '' } = available;
    const service = `${namespace}/${name}`;
    const data = { reason: excerpt(reason, 60), detail: excerpt(message) || 'no message', service };
    report('unavailable', data, { since, related, repair: reader => repairApi(api, reason, reader) });
  },

  evidence: (api, { get, list }) => {
    const { namespace = '', name = '', port = 443 } = api.spec?.service ?? {};
    const pods = podsBehind(api, { get, list });
    return [`behind Service ${namespace}/${name}, port ${port}`, ...pods.map(formatReadiness)];
  },
});
