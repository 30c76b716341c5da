import { defineScenario } from 'kubefault/testing';

const on = 'Deployment limit-range-too-strict/cart';

export default defineScenario({
  title: 'A LimitRange allows less memory than the containers of a Deployment may use',
  fails: {
    'capacity/limit-range-violated': [{ on: 'LimitRange limit-range-too-strict/sizes', message: 'refused' }],
    'workload/replica-creation-blocked': [{ on, message: 'refused' }],
    'workload/replicas-unavailable': [{ on, message: 'none' }],
  },
  mayFail: { 'rollout/progress-deadline-exceeded': 'its rollout makes no progress' },
});
