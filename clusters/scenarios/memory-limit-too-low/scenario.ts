import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A container is OOMKilled at each start, because its memory limit is too low',
  fails: {
    'workload/oom-killed': [{ on: 'Deployment memory-limit-too-low/cart', message: 'down' }],
    'workload/crash-loop-back-off': [{ on: 'Deployment memory-limit-too-low/cart', message: 'backOff' }],
    'rollout/progress-deadline-exceeded': [
      { on: 'Deployment memory-limit-too-low/cart', message: ['unfinished', 'exceeded'] },
    ],
  },
});
