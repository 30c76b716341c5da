import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A rollout removes a label that the selector of a Service needs',
  fails: {
    'service/selector-matches-no-pods': [{ on: 'Service label-lost-in-rollout/cart', message: 'noMatch' }],
    'service/no-ready-endpoints': [{ on: 'Service label-lost-in-rollout/cart', message: 'noEndpoint' }],
  },
  fault: async ({ kubectl }) => {
    await kubectl(['patch', 'deployment', 'cart', '-p', '{"spec":{"template":{"metadata":{"labels":{"tier":null}}}}}']);
    await kubectl(['rollout', 'status', 'deployment', 'cart', '--timeout=120s']);
  },
  works: ({ kubectl }) =>
    kubectl(['exec', 'deployment/cart', '--', 'sh', '-c', 'wget -q -O- http://cart/ 2>&1 | grep HTTP/']),
});
