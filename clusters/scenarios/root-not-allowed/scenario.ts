import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A container has runAsNonRoot, and its image runs as root',
  fails: {
    'workload/container-start-error': [{ on: 'Deployment root-not-allowed/cart', message: 'notCreated' }],
    'rollout/progress-deadline-exceeded': [
      { on: 'Deployment root-not-allowed/cart', message: ['unfinished', 'exceeded'] },
    ],
  },
});
