import { defineScenario } from 'kubefault/testing';

const on = 'DaemonSet daemonset-image-missing/agent';

export default defineScenario({
  title: 'A DaemonSet is given an image that cannot be pulled, and has replaced the Pod of one worker',
  fails: {
    'workload/image-pull-failure': [{ on, message: 'notPulled' }],
    'workload/daemonset-unavailable': [{ on, message: 'short' }],
  },
});
