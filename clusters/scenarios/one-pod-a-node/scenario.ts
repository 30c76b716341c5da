import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A Deployment has one Pod on each worker and maxUnavailable 0, and no Node has room for a surge Pod',
  fails: {
    'rollout/surge-blocked': [{ on: 'Deployment one-pod-a-node/cart', message: 'noRoom' }],
  },
  works: async ({ kubectl }) => {
    await kubectl(['rollout', 'restart', 'deployment/cart']);
    await kubectl(['rollout', 'status', 'deployment/cart', '--timeout=100s']);
  },
});
