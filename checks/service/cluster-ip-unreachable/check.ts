import { ProbeConnection, ProbePlaces } from 'kubefault/documents';
import { EndpointSlice, NetworkPolicy, Pod, Service } from 'kubefault/resources';
import {
  defineCheck,
  endpointsReplaced,
  joinSome,
  prefetch,
  relyingOn,
  showDroppingRules,
  testablePorts,
  toRef,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every Service is reachable at its ClusterIP if its Pods are reachable',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/#does-the-service-work-by-ip',
  subject: Service,
  ignores: ['being-deleted'],
  reads: [EndpointSlice, NetworkPolicy, Pod],
  documents: [ProbeConnection, ProbePlaces],
  messages: {
    unreachable: 'is unreachable at ClusterIP {address} from {nodes} ({result}), although its Pods answer',
    nowhere: {
      text: 'is unreachable at ClusterIP {address} from every tested Node ({result}), although its Pods answer',
      severity: 'critical',
    },
  },
  repair:
    'Remove firewall rules for {address} on {nodes}. If there are none, restart kube-proxy there: a new Pod rewrites all rules.',
  causedBy: {
    'kube-proxy/pod-not-running': 'related',
    'kube-proxy/healthz-failing': 'related',
    'kube-proxy/api-unreachable': 'related',
    'kube-proxy/rules-missing': 'related',
    'kube-proxy/config-invalid': 'cluster-wide',
    'network/host-sysctl-wrong': 'related',
    'kube-proxy/cluster-cidr-mismatch': 'cluster-wide',
  },

  examine(service, { cannotTell, derive, list, namespaces, read, report, skip }) {
    const { clusterIP = 'None', internalTrafficPolicy } = service.spec ?? {};
    if (clusterIP === 'None' || clusterIP === '') return skip('has no ClusterIP');
    if (internalTrafficPolicy === 'Local') return skip('has internalTrafficPolicy Local');
    const [port] = testablePorts(service, { derive, list, namespaces, skip });
    if (!port) return;
    const { places } = read(ProbePlaces, {});
    const target = { host: clusterIP, port: port.port, ...relyingOn(service, port, port.endpoints) };
    const toService = places.map(({ node: from }) => ({ from, ...target }));
    prefetch(read, ProbeConnection, toService);
    const failing = toService.filter(key => read(ProbeConnection, key) !== 'connected');
    if (failing.some(key => read(ProbeConnection, key) === 'outdated')) return cannotTell(endpointsReplaced);
    // If a single Pod does not answer, the ClusterIP can route to this Pod.
    const toPods = (from: string) =>
      port.endpoints.map(pod => ({ from, host: pod.address, port: pod.port, ...relyingOn(service, port, [pod]) }));
    prefetch(
      read,
      ProbeConnection,
      failing.flatMap(({ from }) => toPods(from)),
    );
    const blamed = failing.filter(({ from }) => toPods(from).every(key => read(ProbeConnection, key) === 'connected'));
    const [first] = blamed;
    if (!first) return failing.length > 0 ? skip('has a Pod that does not answer either') : undefined;
    const nodes = joinSome(
      blamed.map(({ from }) => `Node ${from}`),
      3,
    );
    const data = { address: `${clusterIP}:${port.port}`, nodes, result: read(ProbeConnection, first) };
    const labels = { matchLabels: { 'k8s-app': 'kube-proxy' } };
    const related = blamed.flatMap(({ from }) => [
      { kind: 'Node', name: from },
      ...list(Pod, { namespace: 'kube-system', node: from, labels }).map(toRef),
    ]);
    report(blamed.length === places.length ? 'nowhere' : 'unreachable', data, {
      related,
      repair: () => ({ look: showDroppingRules(first.from) }),
    });
  },
});
