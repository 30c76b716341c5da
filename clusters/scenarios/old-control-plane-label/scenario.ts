import { defineScenario } from 'kubefault/testing';

const on = 'Deployment old-control-plane-label/console';

export default defineScenario({
  title: 'A Deployment selects control plane Nodes by a label that they no longer have',
  fails: {
    'scheduling/legacy-control-plane-label': [{ on, message: 'nowhere' }],
    'scheduling/node-selector-mismatch': [{ on, message: 'noMatch' }],
    'scheduling/pod-unschedulable': [{ on, message: 'unschedulable' }],
    'workload/replicas-unavailable': [{ on, message: 'none' }],
  },
  mayFail: { 'rollout/progress-deadline-exceeded': 'its rollout makes no progress' },
  // After the repair, only one Node can run the Pod. The option makes the check ignore this Pod.
  options: { 'capacity/node-loss-headroom': { ignoreBelowPriority: 1 } },
});
