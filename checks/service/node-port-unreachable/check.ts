import { ProbeConnection, ProbePlaces } from 'kubefault/documents';
import { EndpointSlice, NetworkPolicy, Node, Pod, Service } from 'kubefault/resources';
import {
  defineCheck,
  endpointsReplaced,
  joinSome,
  prefetch,
  relyingOn,
  servingEndpoints,
  showDroppingRules,
  slicesOf,
  testablePorts,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every NodePort of a Service is reachable on every Node',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport',
  subject: Service,
  ignores: ['being-deleted'],
  reads: [EndpointSlice, NetworkPolicy, Node, Pod],
  documents: [ProbeConnection, ProbePlaces],
  messages: {
    unreachable: 'is unreachable at NodePort {port} of {nodes} ({result}), although ClusterIP {address} answers',
    maybePolicy: {
      text: 'is unreachable at NodePort {port} of every tested Node ({result}), although ClusterIP {address} answers. A policy of {apis} may deny the test',
      severity: 'medium',
      confidence: 'suspected',
      repair:
        'Connect to TCP port {port} of a Node from a client that the policies allow. If that fails too, check the firewall.',
    },
  },
  repair: 'Allow TCP port {port} in the firewall of {nodes}, and check nodePortAddresses of kube-proxy.',
  causedBy: {
    'service/local-traffic-policy-blackhole': 'same-object',
    'service/cluster-ip-unreachable': 'same-object',
    'kube-proxy/pod-not-running': 'related',
  },

  examine(service, { cannotTell, derive, get, list, namespaces, read, report, skip }) {
    const { clusterIP = '', externalTrafficPolicy } = service.spec ?? {};
    const port = testablePorts(service, { derive, list, namespaces, skip }).find(({ nodePort }) => nodePort);
    if (!port?.nodePort) return skip('has no NodePort that can be tested');
    const { places, policyApis = [] } = read(ProbePlaces, {});
    const serving = slicesOf(service, { list }).flatMap(servingEndpoints);
    const tests = places.flatMap(({ node }, i) => {
      const local = serving.find(({ nodeName }) => nodeName === node);
      if (externalTrafficPolicy === 'Local' && !local) return [];
      const behindNode =
        externalTrafficPolicy === 'Local' ? [{ address: local?.addresses?.[0] ?? '' }] : port.endpoints;
      const addresses = get(Node, { name: node })?.status?.addresses ?? [];
      const host = addresses.find(({ type }) => type === 'InternalIP')?.address;
      // Another Node connects, because a Node may treat its own packets differently.
      const from = places[(i + 1) % places.length]?.node ?? node;
      return host
        ? [
            {
              node,
              toNode: { from, host, port: port.nodePort ?? 0, ...relyingOn(service, port, behindNode) },
              toService: { from, host: clusterIP, port: port.port, ...relyingOn(service, port, port.endpoints) },
            },
          ]
        : [];
    });
    prefetch(
      read,
      ProbeConnection,
      tests.flatMap(({ toNode, toService }) => [toNode, toService]),
    );
    const failing = tests.filter(({ toNode }) => read(ProbeConnection, toNode) !== 'connected');
    if (failing.some(({ toNode }) => read(ProbeConnection, toNode) === 'outdated'))
      return cannotTell(endpointsReplaced);
    const blamed = failing.filter(({ toService }) => read(ProbeConnection, toService) === 'connected');
    const [first] = blamed;
    if (!first) return failing.length > 0 ? skip('is unreachable at its ClusterIP too') : undefined;
    const nodes = joinSome(
      blamed.map(({ node }) => `Node ${node}`),
      3,
    );
    const data = {
      port: port.nodePort,
      nodes,
      result: read(ProbeConnection, first.toNode),
      address: `${clusterIP}:${port.port}`,
    };
    const at = {
      related: blamed.map(({ node }) => ({ kind: 'Node', name: node })),
      repair: () => ({ look: showDroppingRules(first.node) }),
    };
    if (blamed.length === tests.length && policyApis.length > 0)
      report('maybePolicy', { ...data, apis: policyApis.join(' or ') }, at);
    else report('unreachable', data, at);
  },
});
