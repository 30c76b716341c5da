import { defineScenario } from 'kubefault/testing';

const on = 'Deployment scheduler-name-typo/search';

export default defineScenario({
  title: 'A Deployment names a scheduler that does not exist',
  fails: {
    'scheduling/scheduler-name-unknown': [{ on, message: 'unknown' }],
    'workload/replicas-unavailable': [{ on, message: 'none' }],
  },
  mayFail: { 'rollout/progress-deadline-exceeded': 'its rollout makes no progress' },
});
