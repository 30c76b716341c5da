import { defineScenario } from 'kubefault/testing';

const definitions = ['httproutes', 'gateways'].map(plural => `crd/${plural}.gateway.networking.k8s.io`);

export default defineScenario({
  title: 'A route of the Gateway API names a Gateway that does not exist',
  fails: {
    'network/gateway-route-not-accepted': [{ on: 'HTTPRoute route-without-gateway/cart', message: 'noGateway' }],
  },
  healthy: ({ kubectl }) => kubectl(['wait', '--for=condition=Established', '--timeout=60s', ...definitions]),
  // The routes go with their definition.
  repair: ({ kubectl }) => kubectl(['delete', ...definitions]),
});
