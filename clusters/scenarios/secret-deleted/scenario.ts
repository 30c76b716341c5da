import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A Secret for an environment variable is deleted, and its Deployment is restarted',
  fails: {
    'config/secret-reference-broken': [{ on: 'Deployment secret-deleted/cart', message: 'missing' }],
    'rollout/progress-deadline-exceeded': [
      { on: 'Deployment secret-deleted/cart', message: ['unfinished', 'exceeded'] },
    ],
  },
  fault: async ({ kubectl }) => {
    await kubectl(['delete', 'secret', 'cart-password']);
    await kubectl(['rollout', 'restart', 'deployment/cart']);
  },
});
