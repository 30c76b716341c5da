import { defineScenario } from 'kubefault/testing';

const on = 'Deployment node-label-missing/db';

export default defineScenario({
  title: 'The nodeSelector of a Pod matches no Node',
  fails: {
    'scheduling/node-selector-mismatch': [{ on, message: 'noMatch' }],
    'scheduling/pod-unschedulable': [{ on, message: 'unschedulable' }],
    'workload/replicas-unavailable': [{ on, message: 'none' }],
  },
  mayFail: { 'rollout/progress-deadline-exceeded': 'its rollout makes no progress' },
});
