import { type AddOn, sheetsFor } from '../sheet.ts';

const group = 'gateway.networking.k8s.io';
const route = {
  group,
  degraded: ['Accepted', 'ResolvedRefs'].map(type => `status.parents[].conditions.${type}=False`),
  healthy: ['status.parents[].conditions.Accepted=True'],
  needs: ['Gateway spec.parentRefs[]'],
  repair: 'Correct parentRefs or backendRefs. A reference to another namespace needs a ReferenceGrant.',
};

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
      degraded: ['Accepted=False', 'ResolvedRefs=False', 'Conflicted=True', 'Programmed=False for 10m'].map(
        rule => `status.listeners[].conditions.${rule}`,
      ),
      healthy: ['Programmed=True'],
      needs: ['GatewayClass spec.gatewayClassName', 'Secret spec.listeners[].tls.certificateRefs[]'],
      repair:
        'Correct what the condition reports. The reason Pending means that no controller serves the GatewayClass.',
    },
    // The check network/gateway-route-not-accepted examines these routes in the version v1.
    ...sheetsFor(['HTTPRoute', 'GRPCRoute'], { ...route, normal: [`apiVersion=${group}/v1`] }),
    ...sheetsFor(['TLSRoute', 'TCPRoute', 'UDPRoute'], route),
  ],
};
