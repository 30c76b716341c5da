import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A program keeps running although it cannot resolve the name of its backend',
  fails: {
    'config/dependency-name-unresolvable': [
      { on: 'Deployment running-pod-misses-host/cart', message: ['namedUnharmed', 'unresolved'] },
    ],
  },
  works: async ({ kubectl }) => (await kubectl(['logs', 'deployment/cart', '--tail=1'])).trim() === 'ok',
});
