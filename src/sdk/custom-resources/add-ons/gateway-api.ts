import { type AddOn, sheetsFor } from '../sheet.ts';

const group = 'gateway.networking.k8s.io';
const route = {
  group,
  degraded: ['Accepted', 'ResolvedRefs'].map(type => `status.parents[].conditions.${type}=False`),
  healthy: ['status.parents[].conditions.Accepted=True'],
  needs: ['Gateway spec.parentRefs[]'],
  repair: 'Correct parentRefs or backendRefs. A reference to another namespace needs a ReferenceGrant.',
};
const ofListeners = ['Accepted=False', 'ResolvedRefs=False', 'Conflicted=True', 'Programmed=False for 10m'].map(
  rule => `status.listeners[].conditions.${rule}`,
);
const certificates = 'Secret spec.listeners[].tls.certificateRefs[]';

export const gatewayApi: AddOn = {
  name: 'Gateway API',
  reference: 'https://gateway-api.sigs.k8s.io/reference/spec/',
  sheets: [
    {
      group,
      kind: 'GatewayClass',
      clusterScoped: true,
      degraded: ['Accepted=False', 'Accepted!=True for 15m'],
      healthy: ['Accepted=True'],
      repair: 'Install or start the controller that spec.controllerName names, or correct parametersRef.',
    },
    {
      group,
      kind: 'Gateway',
      addedIn: '0.1.1',
      // A cloud needs minutes for a new load balancer.
      down: ['Accepted=False', 'Accepted!=True for 10m', 'Programmed!=True for 10m'],
      degraded: ['ResolvedRefs=False', ...ofListeners],
      healthy: ['Programmed=True'],
      needs: ['GatewayClass spec.gatewayClassName', certificates],
      repair:
        'Correct what the condition reports. If the reason stays Pending, check that a controller serves the GatewayClass.',
    },
    {
      group,
      kind: 'ListenerSet',
      degraded: ['Accepted=False', ...ofListeners, 'Programmed!=True for 10m'],
      healthy: ['Programmed=True'],
      needs: ['Gateway spec.parentRef', certificates],
      repair: 'Correct the listener, or allow the ListenerSet in spec.allowedListeners of its Gateway.',
    },
    // A policy has no status until a route uses its Service.
    {
      group,
      kind: 'BackendTLSPolicy',
      degraded: ['Accepted', 'ResolvedRefs'].map(type => `status.ancestors[].conditions.${type}=False`),
      repair: 'Correct targetRefs, or the reference to the certificate of the CA.',
    },
    // The check network/gateway-route-not-accepted examines these routes in the version v1.
    ...sheetsFor(['HTTPRoute', 'GRPCRoute'], { ...route, normal: [`apiVersion=${group}/v1`] }),
    ...sheetsFor(['TLSRoute', 'TCPRoute', 'UDPRoute'], route),
  ],
};
