import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Service shop/cart';

export default defineContract(check, {
  pass: [
    'pass-node-port-on-two-nodes',
    'pass-only-worker-that-is-ready',
    'pass-no-client-elsewhere',
    'pass-daemon-set',
  ],
  fail: {
    'fail-node-port': [
      {
        on,
        message: 'nodePort',
        fix: `kubectl patch service/cart -n shop -p '{"spec":{"externalTrafficPolicy":"Cluster"}}'`,
        text: 'has externalTrafficPolicy Local and a ready Pod only on Node worker-1, so all other Nodes drop traffic to its NodePort',
      },
    ],
    'fail-three-nodes-wanted': [{ on, message: 'nodePort' }],
    'fail-clients-elsewhere': [
      {
        on,
        message: 'internal',
        text: 'has internalTrafficPolicy Local and no ready Pod on Node worker-2, so traffic from the Pods there is dropped',
      },
    ],
    'fail-client-on-untainted-control-plane': [
      {
        on: 'Service shop/cart',
        message: 'internal',
        fix: `kubectl patch service/cart -n shop -p '{"spec":{"internalTrafficPolicy":"Cluster"}}'`,
      },
    ],
  },
  notApplicable: ['na-cluster', 'na-load-balancer', 'na-no-ready-pod', 'na-being-deleted', 'na-service-alone'],
  inconclusive: ['inconclusive-endpoint-moved-just-now', 'inconclusive-endpoint-without-node'],
  options: { 'fail-three-nodes-wanted': { minNodes: 3 } },
  healthyWithout: {
    'Service spec.externalTrafficPolicy': 'the default policy Cluster routes traffic to any Node',
    'Service spec.internalTrafficPolicy': 'the default policy Cluster routes traffic to any Node',
    'Service spec.type': 'a Service of another type is not a NodePort Service',
    'EndpointSlice metadata.labels.**': 'the EndpointSlice belongs to another Service, and this one has no ready Pod',
    'EndpointSlice endpoints': 'service/no-ready-endpoints reports a Service without a ready Pod',
    'EndpointSlice endpoints[]': 'service/no-ready-endpoints reports a Service without a ready Pod',
    'Node status.**': 'clients do not use a NotReady Node',
    'Pod spec.nodeName': 'a Pod without a Node sends no traffic',
  },
});
