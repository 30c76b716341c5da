import { Ingress, Service } from 'kubefault/resources';
import { defineCheck, groupBy } from 'kubefault/sdk';
import { correctPort, correctService, type Path } from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'Every Service and port that an Ingress refers to exists',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/services-networking/ingress/#the-ingress-resource',
  subject: Ingress,
  ignores: ['being-deleted'],
  reads: [Service],
  // An Ingress is often created moments before its Service.
  grace: '1m',
  since: { written: 'spec' },
  messages: {
    noService: {
      text: 'routes {places} to Service {service}, which does not exist',
      repair: 'Create Service {service}, or correct its name in the Ingress.',
    },
    noPort: {
      text: 'routes {places} to port {port} of Service {service}, which has {ports}',
      repair: 'Use a port of Service {service} in the Ingress.',
    },
    targetPort: {
      text: 'routes {places} to port {port}, which is a targetPort of Service {service}; many ingress controllers reject that',
      severity: 'medium',
      repair: 'Use a port of Service {service} in the Ingress.',
    },
  },
  fields: ['service.name', 'service.port', 'spec.ports'],

  examine(ingress, { get, report, skip }) {
    const { namespace } = ingress.metadata;
    const backends = backendsOf(ingress);
    if (backends.length === 0) return skip('has no Service as a backend');
    for (const [key, same] of groupBy(backends, ({ service, port }) => `${service}:${port}`)) {
      const [{ service: name, port } = { service: '', port: '' }] = same;
      const places = same.length > 1 ? `${same[0]?.place} and ${same.length - 1} more` : `${same[0]?.place}`;
      const service = get(Service, { namespace, name });
      const paths = same.map(({ path }) => path);
      const at = {
        key,
        related: [{ kind: 'Service', namespace, name }],
        repair: () => correctPort(ingress, paths, port, service),
      };
      if (!service) {
        report(
          'noService',
          { places, service: name },
          { ...at, repair: reader => correctService(ingress, paths, { name, port }, reader) },
        );
        continue;
      }
      // The ingress controller resolves an ExternalName in cluster DNS, and accepts any port.
      if (service.spec?.type === 'ExternalName') continue;
      const ports = service.spec?.ports ?? [];
      if (ports.some(found => found.name === port || String(found.port) === port)) continue;
      if (ports.some(({ targetPort }) => String(targetPort) === port))
        report('targetPort', { places, service: name, port }, at);
      else {
        const existing = ports.map(found => (found.name ? `${found.name} (${found.port})` : found.port)).join(', ');
        report('noPort', { places, service: name, port, ports: existing ? `only ${existing}` : 'no port' }, at);
      }
    }
  },
});

interface Backend {
  /** The host and path of the requests: `shop.example/cart`, or `other requests`. */
  readonly place: string;
  readonly service: string;
  /** The name or the number of the port. */
  readonly port: string;
  /** The field path of `service` in the Ingress. */
  readonly path: Path;
}

function backendsOf({ spec }: Ingress): readonly Backend[] {
  const paths = (spec?.rules ?? []).flatMap(({ host = '*', http }, i) =>
    (http?.paths ?? []).map(({ backend, path = '/' }, j) => ({
      backend,
      place: `${host}${path}`,
      path: ['spec', 'rules', i, 'http', 'paths', j, 'backend', 'service'],
    })),
  );
  const others = {
    backend: spec?.defaultBackend,
    place: 'other requests',
    path: ['spec', 'defaultBackend', 'service'],
  };
  return [...paths, others].flatMap(({ backend, place, path }) => {
    const { name: service, port } = backend?.service ?? {};
    // AWS Load Balancer Controller then reads an annotation of the Ingress, and no Service exists.
    if (!service || port?.name === 'use-annotation') return [];
    return [{ place, path, service, port: port?.name ?? String(port?.number) }];
  });
}
