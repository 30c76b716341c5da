import { defineScenario } from 'kubefault/testing';

const on = 'Deployment no-volume-fits/db';

export default defineScenario({
  title: 'A PersistentVolumeClaim needs a static PersistentVolume, and none matches',
  fails: {
    'storage/no-matching-pv': [{ on: 'PersistentVolumeClaim no-volume-fits/data', message: 'noVolume' }],
    'storage/pvc-pending': [{ on: 'PersistentVolumeClaim no-volume-fits/data', message: 'pending' }],
    'scheduling/pod-unschedulable': [{ on, message: 'unschedulable' }],
    'workload/replicas-unavailable': [{ on, message: 'none' }],
  },
  mayFail: { 'rollout/progress-deadline-exceeded': 'its rollout makes no progress' },
});
