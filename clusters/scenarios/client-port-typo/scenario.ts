import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A client is configured with the targetPort of a Service instead of its port',
  fails: {
    'config/dependency-port-mismatch': [{ on: 'Deployment client-port-typo/cart', message: 'unserved' }],
  },
  works: async ({ kubectl }) => (await kubectl(['logs', 'deployment/cart', '--tail=1'])).trim() === 'ok',
});
