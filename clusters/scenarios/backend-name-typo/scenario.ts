import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'The hostname of a backend has a typo, and its client exits because the name does not resolve',
  fails: {
    'config/dependency-name-unresolvable': [{ on: 'Deployment backend-name-typo/cart', message: 'unresolved' }],
    'workload/crash-loop-back-off': [{ on: 'Deployment backend-name-typo/cart', message: 'backOff' }],
    'rollout/progress-deadline-exceeded': [
      { on: 'Deployment backend-name-typo/cart', message: ['unfinished', 'exceeded'] },
    ],
  },
});
