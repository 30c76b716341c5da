import { defineScenario } from 'kubefault/testing';

const on = 'Deployment command-ends-at-once/report';

export default defineScenario({
  title: 'A Deployment is given a command that exits at once',
  fails: {
    'workload/completes-under-restart-always': [{ on, message: 'completes' }],
    'workload/crash-loop-back-off': [{ on, message: ['backOff', 'flapping'] }],
  },
  mayFail: {
    'rollout/progress-deadline-exceeded': 'the Pod is Ready for a moment between two crashes',
    'workload/replicas-unavailable': 'the Pod is Ready for a moment between two crashes',
    'workload/readiness-failing': 'the Pod is Ready for a moment between two crashes',
  },
  // Three restarts take half a minute.
  within: 150,
});
