import { defineScenario } from 'kubefault/testing';

const on = 'Deployment resources-of-unknown-container/cart';

export default defineScenario({
  title: 'A resourceFieldRef names a container that the Pod does not have',
  fails: {
    'config/resource-field-ref-unknown-container': [{ on, message: 'unknown' }],
    'workload/container-start-error': [{ on, message: 'notCreated' }],
    'rollout/progress-deadline-exceeded': [{ on, message: ['unfinished', 'exceeded'] }],
  },
});
