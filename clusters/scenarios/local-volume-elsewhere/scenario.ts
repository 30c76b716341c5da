import { defineScenario } from 'kubefault/testing';

const on = 'Deployment local-volume-elsewhere/db';

export default defineScenario({
  title: 'A Deployment is moved to another Node, and its local volume stays behind',
  fails: {
    'storage/volume-node-affinity-conflict': [{ on, message: 'noUsableNode' }],
    'scheduling/pod-unschedulable': [{ on, message: 'unschedulable' }],
    'workload/replicas-unavailable': [{ on, message: 'none' }],
  },
  mayFail: { 'rollout/progress-deadline-exceeded': 'its rollout makes no progress' },
  // The Pod can run on only one Node. The option makes the check ignore the Pod.
  options: { 'capacity/node-loss-headroom': { ignoreBelowPriority: 1 } },
});
