import { DaemonSet, Deployment, EndpointSlice, Pod, Service } from 'kubefault/resources';
import {
  condition,
  defineCheck,
  formatReadiness,
  isDnsService,
  latest,
  selectedPods,
  servesPort,
  slicesOf,
  toRef,
} from 'kubefault/sdk';
import { readyIn } from './facts.ts';
import { repairOf } from './repair.ts';

export default defineCheck({
  version: 2,
  title: 'Every cluster DNS Service has a ready endpoint for UDP and for TCP',
  severity: 'critical',
  profile: 'platform',
  addedIn: '0.1.0',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/#are-dns-endpoints-exposed',
  subject: Service,
  expects: [{ kind: 'Service', namespace: 'kube-system', name: 'kube-dns' }],
  reads: [EndpointSlice, Pod],
  enriches: [Deployment, DaemonSet],
  options: {
    minReady: { description: 'Ready endpoints required for each protocol', type: 'integer', minimum: 1, default: 1 },
  },
  messages: { tooFewReady: 'has too few ready endpoints: {counts}; each protocol needs {minReady}' },
  repair: 'Find out why the DNS Pods are missing or not Ready.',
  causedBy: {
    'dns/coredns-pending': 'selector',
    'dns/coredns-crash-looping': 'selector',
    'dns/service-misdefined': 'same-object',
    'dns/coredns-not-synced': 'selector',
    'control-plane/controller-manager-inactive': 'cluster-wide',
    'node/heartbeat-lost': 'related',
    'node/not-ready': 'related',
  },

  examine(service, { derive, get, list, options, report, settings, skip }) {
    if (!service || !isDnsService(service, settings, { derive })) return skip('is not the cluster DNS Service');
    const { namespace } = service.metadata;
    const slices = slicesOf(service, { list });
    const counts = ['UDP', 'TCP'].map(protocol => {
      const port = service.spec?.ports?.find(port => port.port === 53 && (port.protocol ?? 'TCP') === protocol);
      return { protocol, ready: port ? readyIn(slices.filter(slice => servesPort(slice, port))) : 0 };
    });
    if (counts.every(({ ready }) => ready >= options.minReady)) return;
    const named = slices.flatMap(slice => slice.endpoints ?? []).map(({ targetRef }) => targetRef?.name ?? '');
    const names = [...new Set(named)];
    const text = counts.map(({ protocol, ready }) => `${ready} for ${protocol} 53`).join(', ');
    const data = { counts: text, minReady: options.minReady };
    report('tooFewReady', data, {
      repair: reader => repairOf(service, options.minReady, reader),
      related: ({ get }) =>
        names
          .flatMap(name => get(Pod, { namespace, name }) ?? [])
          .flatMap(pod => [toRef(pod), ...(pod.spec?.nodeName ? [{ kind: 'Node', name: pod.spec.nodeName }] : [])]),
      instead() {
        const pods = names.flatMap(name => get(Pod, { namespace, name }) ?? []);
        const since = latest(pods.flatMap(pod => condition(pod, 'Ready')?.lastTransitionTime ?? []));
        return ['tooFewReady', data, { since }];
      },
    });
  },

  evidence: (service, { list }) => selectedPods(service, { list }).map(formatReadiness),
});
