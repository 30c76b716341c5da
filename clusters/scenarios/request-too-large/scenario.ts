import { defineScenario } from 'kubefault/testing';

const on = 'Deployment request-too-large/report';

export default defineScenario({
  title: 'A Deployment is changed to request more CPU than any Node has',
  fails: {
    'scheduling/insufficient-resources': [{ on, message: 'neverFits' }],
    'scheduling/pod-unschedulable': [{ on, message: 'unschedulable' }],
    'rollout/surge-blocked': [{ on, message: 'noNode' }],
    'rollout/progress-deadline-exceeded': [{ on, message: ['unfinished', 'exceeded'] }],
  },
});
