import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'An argument names an environment variable that its container does not have',
  fails: {
    'config/unresolved-variable-reference': [{ on: 'Deployment variable-misspelt/cart', message: 'undefined' }],
  },
  works: async ({ kubectl }) => (await kubectl(['logs', 'deployment/cart', '--tail=1'])).trim() === 'hello',
});
