import { ProbeConnection, ProbePlaces } from 'kubefault/documents';
import { EndpointSlice, Node, Pod, Service } from 'kubefault/resources';
import { defineCheck, placeOn, prefetch, readyEndpoints, showDroppingRules, slicesOf, toRef } from 'kubefault/sdk';

const api = { namespace: 'default', name: 'kubernetes' } as const;

export default defineCheck({
  version: 2,
  title: 'Every Pod can reach the API server through the Service kubernetes',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/run-application/access-api-from-pod/',
  subject: Node,
  reads: [EndpointSlice, Service],
  documents: [ProbeConnection, ProbePlaces],
  enriches: [Pod],
  messages: {
    serviceFails: {
      text: 'has Pods that cannot reach the API server at ClusterIP {service} ({result}), although the API server answers at {endpoint}',
      repair:
        'Restart kube-proxy on Node {object.name}: delete its Pod in kube-system. The new Pod rewrites all rules.',
    },
    nothingAnswers: {
      text: 'has Pods that reach the API server neither at ClusterIP {service} ({result}) nor at {endpoint} ({direct})',
      repair: 'Allow TCP connections from the Pods of Node {object.name} to {endpoint}, in firewalls and routes.',
    },
    maybePolicy: {
      text: 'has Pods that cannot reach the API server ({result}), like every tested Node. A policy of {apis} may deny the test',
      severity: 'medium',
      confidence: 'suspected',
      repair:
        'Connect to {service} from a Pod that the policies allow. If that fails too, check the firewalls and the routes.',
    },
  },
  causedBy: {
    'kube-proxy/pod-not-running': 'same-node',
    'kube-proxy/rules-missing': 'same-node',
    'service/cluster-ip-unreachable': 'related',
    'control-plane/kubernetes-service-endpoints-stale': 'cluster-wide',
    'network/cni-agent-unavailable': 'same-node',
    'network/cross-node-pod-traffic-fails': 'same-node',
  },

  examine(node, { cannotTell, get, list, read, report, skip }) {
    if (!placeOn(node, { cannotTell, read, skip })) return;
    const service = get(Service, api);
    const { clusterIP = '', ports = [] } = service?.spec ?? {};
    const port = ports[0]?.port ?? 443;
    if (!service || !clusterIP) return skip('the Service default/kubernetes does not exist');
    const from = node.metadata.name;
    const { places, policyApis = [] } = read(ProbePlaces, {});
    const toService = { from, host: clusterIP, port, expects: 'tls' } as const;
    const fromEveryNode = policyApis.length > 0 ? places.map(place => ({ ...toService, from: place.node })) : [];
    prefetch(read, ProbeConnection, [toService, ...fromEveryNode]);
    const result = read(ProbeConnection, toService);
    if (result === 'connected') return;
    const slice = slicesOf(service, { list }).find(found => readyEndpoints(found).length > 0);
    const [address] = (slice && readyEndpoints(slice)[0]?.addresses) ?? [];
    const target = slice?.ports?.[0]?.port;
    if (!address || !target) return cannotTell('the Service default/kubernetes has no endpoint');
    const direct = read(ProbeConnection, { from, host: address, port: target, expects: 'tls' });
    const data = { service: `${clusterIP}:${port}`, result, direct, endpoint: `${address}:${target}` };
    const mayBeDenied = direct !== 'connected' && policyApis.length > 0;
    if (mayBeDenied && fromEveryNode.every(key => read(ProbeConnection, key) !== 'connected'))
      return report('maybePolicy', { ...data, apis: policyApis.join(' or ') });
    const labels = { matchLabels: { 'k8s-app': 'kube-proxy' } };
    report(direct === 'connected' ? 'serviceFails' : 'nothingAnswers', data, {
      repair: () => ({ look: showDroppingRules(from) }),
      related: reader => [service, ...reader.list(Pod, { namespace: 'kube-system', node: from, labels })].map(toRef),
    });
  },
});
