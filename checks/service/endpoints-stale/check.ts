import { EndpointSlice, Pod, Service } from 'kubefault/resources';
import { defineCheck, describe, joinSome, later, plural, slicesOf } from 'kubefault/sdk';
import { type Difference, isManaged, missingPods, staleEndpoints } from './facts.ts';

export default defineCheck({
  version: 1,
  title: 'Every Service routes traffic to exactly the Ready Pods that its selector matches',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/',
  subject: Service,
  ignores: ['being-deleted'],
  reads: [EndpointSlice, Pod],
  grace: '2m',
  messages: {
    missing: 'routes no traffic to Ready Pods that are missing from its EndpointSlices: {pods}',
    stale: 'routes traffic to stale endpoints: {endpoints}',
  },
  repair:
    'Find out why kube-controller-manager does not update the EndpointSlices. The events of the Service show refused updates.',
  causedBy: { 'control-plane/controller-manager-inactive': 'cluster-wide' },

  examine(service, { get, list, report, skip }) {
    const { metadata, spec } = service;
    if (spec?.type === 'ExternalName') return skip('is an ExternalName');
    if (Object.keys(spec?.selector ?? {}).length === 0) return skip('has no selector');
    const all = slicesOf(service, { list });
    const slices = all.filter(isManaged);
    if (slices.length === 0 && all.length > 0) return skip('has EndpointSlices of another controller');

    const atOf = (differences: readonly Difference[]) => ({
      since: later(...differences.map(({ since }) => since)),
      related: differences.map(({ pod }) => ({ kind: 'Pod', namespace: metadata.namespace, name: pod })),
      repair: () => ({ look: describe(service) }),
    });
    const missing = missingPods(service, slices, { list });
    if (missing.length > 0) report('missing', { pods: formatSome(missing) }, atOf(missing));
    const stale = staleEndpoints(service, slices, { get });
    if (stale.length > 0) report('stale', { endpoints: formatSome(stale) }, atOf(stale));
  },

  evidence: (service, { list }) =>
    slicesOf(service, { list }).map(
      ({ metadata, endpoints = [] }) => `EndpointSlice ${metadata.name} has ${plural(endpoints.length, 'endpoint')}`,
    ),
});

const formatSome = (differences: readonly Difference[]): string =>
  joinSome(
    differences.map(({ words }) => words),
    3,
  );
