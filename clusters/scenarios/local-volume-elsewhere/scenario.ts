import { defineScenario } from 'kubefault/testing';

const on = 'Deployment local-volume-elsewhere/db';

export default defineScenario({
  title: 'The only local volume is on one Node, and the Pod may run on another Node only',
  fails: {
    'storage/volume-node-affinity-conflict': [{ on, message: 'noVolumeNear' }],
    'scheduling/pod-unschedulable': [{ on, message: 'unschedulable' }],
    'workload/replicas-unavailable': [{ on, message: 'none' }],
  },
  mayFail: { 'rollout/progress-deadline-exceeded': 'its rollout makes no progress' },
});
