import { ProbeConnection, ProbePlaces } from 'kubefault/documents';
import { EndpointSlice, NetworkPolicy, Pod, Service } from 'kubefault/resources';
import {
  defineCheck,
  endpointsReplaced,
  formatRef,
  joinSome,
  prefetch,
  relyingOn,
  setTargetPort,
  showDroppingRules,
  testablePorts,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every ready endpoint of a Service is reachable at its IP address',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/#are-the-pods-working',
  subject: Service,
  ignores: ['being-deleted'],
  reads: [EndpointSlice, NetworkPolicy, Pod],
  documents: [ProbeConnection, ProbePlaces],
  messages: {
    unreachable: {
      text: 'routes to {endpoint} at {address}, which is unreachable from {nodes} ({result})',
      repair: 'Check the firewalls and the routes between {nodes} and {address}.',
    },
    maybePolicy: {
      text: 'routes to {endpoint} at {address}, which is unreachable from every tested Node ({result}). A policy of {apis} may deny the test',
      severity: 'medium',
      confidence: 'suspected',
      repair:
        'Connect to {address} from a Pod that the policies allow. If that fails too, check the firewalls and the routes.',
    },
    refused: {
      text: 'routes to {endpoint} at {address}, where no process listens (connection refused)',
      severity: 'medium',
      repair:
        'Set targetPort of port {port} to the port on which the process listens. The process must not listen only on 127.0.0.1.',
    },
  },
  causedBy: {
    'network/cross-node-pod-traffic-fails': 'related',
    'network/network-policy-isolates-service': 'same-object',
    'network/cni-agent-unavailable': 'related',
    'workload/readiness-failing': 'selector',
    'service/target-port-mismatch': 'same-object',
  },

  examine(service, { cannotTell, derive, list, namespaces, read, report, skip }) {
    const ports = testablePorts(service, { derive, list, namespaces, skip });
    if (ports.length === 0) return;
    const { places, policyApis = [] } = read(ProbePlaces, {});
    const tests = ports.flatMap(port =>
      port.endpoints.map(endpoint => ({
        port: port.port,
        endpoint,
        keys: places.map(({ node: from }) => ({
          from,
          host: endpoint.address,
          port: endpoint.port,
          ...relyingOn(service, port, [endpoint]),
        })),
      })),
    );
    prefetch(
      read,
      ProbeConnection,
      tests.flatMap(({ keys }) => keys),
    );
    for (const { port, endpoint, keys } of tests) {
      const failing = keys.filter(key => read(ProbeConnection, key) !== 'connected');
      const [first] = failing;
      if (!first) continue;
      if (failing.some(key => read(ProbeConnection, key) === 'outdated')) {
        cannotTell(endpointsReplaced);
        continue;
      }
      const address = `${endpoint.address}:${endpoint.port}`;
      const result = read(ProbeConnection, first);
      const nodes = joinSome(
        failing.map(({ from }) => `Node ${from}`),
        3,
      );
      const data = { endpoint: endpoint.pod ? formatRef(endpoint.pod) : 'an endpoint', address, port, nodes, result };
      const at = {
        key: address,
        related: [
          ...(endpoint.pod ? [endpoint.pod] : []),
          ...[endpoint.node, ...failing.map(({ from }) => from)].map(name => ({ kind: 'Node', name })),
        ],
      };
      const isRefused = failing.every(key => read(ProbeConnection, key) === 'refused');
      const isEverywhere = failing.length === places.length;
      const index = service.spec?.ports?.findIndex(found => found.port === port) ?? 0;
      const ofPort = { fields: ['spec.ports'], repair: () => ({ fix: setTargetPort(service, index) }) };
      if (isEverywhere && isRefused) report('refused', data, { ...at, ...ofPort });
      else if (isEverywhere && policyApis.length > 0)
        report('maybePolicy', { ...data, apis: policyApis.join(' or ') }, at);
      else report('unreachable', data, { ...at, repair: () => ({ look: showDroppingRules(first.from) }) });
    }
  },
});
