import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A Deployment with one Pod on each worker and maxUnavailable 0 is restarted',
  fails: {
    'scheduling/pod-affinity-unsatisfiable': [
      { on: 'Deployment rollout-needs-free-node/cart', message: 'unsatisfied' },
    ],
    'scheduling/pod-unschedulable': [{ on: 'Deployment rollout-needs-free-node/cart', message: 'unschedulable' }],
    'rollout/surge-blocked': [{ on: 'Deployment rollout-needs-free-node/cart', message: 'noNode' }],
    'rollout/progress-deadline-exceeded': [
      { on: 'Deployment rollout-needs-free-node/cart', message: ['unfinished', 'exceeded'] },
    ],
  },
  fault: ({ kubectl }) => kubectl(['rollout', 'restart', 'deployment/cart']),
});
