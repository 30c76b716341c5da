import { defineScenario } from 'kubefault/testing';

const resize = { spec: { containers: [{ name: 'cart', resources: { requests: { cpu: '1000' } } }] } };

export default defineScenario({
  title: 'A running Pod is resized to more CPU than its Node has',
  fails: { 'workload/pod-not-resized': [{ on: 'Pod pod-resize-infeasible/cart', message: 'infeasible' }] },
  healthy: ({ kubectl }) => kubectl(['wait', 'pod/cart', '--for=condition=Ready', '--timeout=120s']),
  fault: ({ kubectl }) => kubectl(['patch', 'pod/cart', '--subresource=resize', '-p', JSON.stringify(resize)]),
  works: async ({ kubectl }) =>
    (await kubectl(['get', 'pod/cart', '-o', 'jsonpath={.spec.containers[0].resources.requests.cpu}'])) === '10m',
  repair: ({ kubectl }) => kubectl(['delete', 'pod/cart']),
});
