import { EndpointSlice, Pod, Service } from 'kubefault/resources';
import {
  canonicalHost,
  changeFlags,
  command,
  condition,
  defineCheck,
  excerpt,
  flagsOf,
  isReady,
  manifestOf,
  type Repair,
  readyEndpoints,
  slicesOf,
  staticComponents,
  withNodes,
} from 'kubefault/sdk';
import { advertisedAddress } from './facts.ts';

export default defineCheck({
  version: 2,
  title: 'Every endpoint of the Service kubernetes is a Ready API server',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/',
  subject: Service,
  ignores: ['being-deleted'],
  reads: [EndpointSlice, Pod],
  grace: '1m',
  messages: {
    none: { text: 'has no ready endpoint, so Pods cannot reach the API server', severity: 'critical' },
    stale: 'routes to {address}, where no API server runs',
    notReady: 'routes to {address}, where the API server is not Ready',
    left: {
      text: 'does not route to {address}, where a Ready API server runs',
      severity: 'medium',
    },
  },
  repair:
    'Each API server keeps its own endpoint. Check --advertise-address and --endpoint-reconciler-type on all control plane Nodes, and repair API servers that are not Ready.',
  causedBy: { 'control-plane/component-not-ready': 'related', 'node/lease-stale': 'related' },

  examine(service, { cannotTell, derive, list, report, skip }) {
    const { namespace, name } = service.metadata;
    if (namespace !== 'default' || name !== 'kubernetes') return skip('is not the Service of the API server');
    const published = new Set(
      slicesOf(service, { list })
        .flatMap(readyEndpoints)
        .flatMap(({ addresses = [] }) => addresses.map(canonicalHost)),
    );
    const servers = derive(staticComponents).get('kube-apiserver') ?? [];
    const related = withNodes(servers);
    const repair = (): Repair => reconcile(servers);
    if (published.size === 0) return report('none', {}, { related, repair });

    if (servers.length === 0) return skip('no API server runs as a static Pod');
    const addresses = servers.map(advertisedAddress);
    if (addresses.includes('unknown')) return cannotTell('the flags of an API server are not known');
    if (addresses.includes(undefined)) return skip('the flags of an API server do not name its IP address');
    if (servers.some(server => !condition(server, 'Ready')?.status))
      return cannotTell('an API server has no Ready condition');
    for (const address of published) {
      const here = servers.filter((_, i) => addresses[i] === address);
      const data = { address: excerpt(address) };
      if (here.length === 0) report('stale', data, { key: address, related, repair });
      // The last API server never removes its own address.
      else if (servers.some(isReady) && !here.some(isReady))
        report('notReady', data, { key: address, related: withNodes(here), repair });
    }
    for (const [i, server] of servers.entries()) {
      const address = addresses[i] ?? '';
      const since = condition(server, 'Ready')?.lastTransitionTime;
      if (isReady(server) && !published.has(address))
        report(
          'left',
          { address: excerpt(address) },
          { key: server.metadata.name, since, related: withNodes([server]), repair },
        );
    }
  },
});

/** Goes back to the default reconciler, `lease`. */
function reconcile(servers: readonly Pod[]): Repair {
  const flag = 'endpoint-reconciler-type';
  const server = servers.find(pod => (flagsOf(pod)?.get(flag) ?? 'lease') !== 'lease');
  const look = command`kubectl get endpointslices -n default -l kubernetes.io/service-name=kubernetes -o wide`;
  const warning = 'If other control plane Nodes have the flag, run the command there too, one Node at a time.';
  return { look, ...changeFlags(server && manifestOf(server), { [flag]: null }, warning) };
}
