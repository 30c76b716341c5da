import { defineScenario } from 'kubefault/testing';

const definitions = ['httproutes', 'gateways'].map(plural => `crd/${plural}.gateway.networking.k8s.io`);

const apiVersion = 'gateway.networking.k8s.io/v1';
const parentRef = { name: 'public' };
/** The cluster has no controller of the Gateway API. So the objects come with the status that a controller would write. */
const items = [
  {
    apiVersion,
    kind: 'Gateway',
    metadata: parentRef,
    status: { conditions: ['Accepted', 'Programmed'].map(type => ({ type, status: 'True' })) },
  },
  {
    apiVersion,
    kind: 'HTTPRoute',
    metadata: { name: 'cart' },
    spec: { parentRefs: [parentRef] },
    status: { parents: [{ parentRef, conditions: [{ type: 'Accepted', status: 'True' }] }] },
  },
];

export default defineScenario({
  title: 'A route of the Gateway API names its Gateway with a typo',
  fails: {
    'network/gateway-route-not-accepted': [{ on: 'HTTPRoute route-without-gateway/cart', message: 'noGateway' }],
  },
  healthy: async ({ kubectl }) => {
    await kubectl(['wait', '--for=condition=Established', '--timeout=60s', ...definitions]);
    await kubectl(['create', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  },
  works: async ({ kubectl }) =>
    kubectl([
      'get',
      'gateway',
      await kubectl(['get', 'httproute', 'cart', '-o', 'jsonpath={.spec.parentRefs[0].name}']),
    ]),
  // The routes go with their definition.
  repair: ({ kubectl }) => kubectl(['delete', ...definitions]),
});
