import { defineScenario } from 'kubefault/testing';

const claim = 'PersistentVolumeClaim provisioner-refuses/data';
const on = 'Deployment provisioner-refuses/db';

export default defineScenario({
  title: 'A provisioner refuses to create a volume',
  fails: {
    'storage/provisioning-failed': [{ on: claim, message: 'refused' }],
    'storage/pvc-pending': [{ on: claim, message: 'pending' }],
    'scheduling/pod-unschedulable': [{ on, message: 'unschedulable' }],
    'workload/replicas-unavailable': [{ on, message: 'none' }],
  },
  mayFail: { 'rollout/progress-deadline-exceeded': 'its rollout makes no progress' },
});
