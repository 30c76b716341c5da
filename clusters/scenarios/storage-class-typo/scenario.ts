import { defineScenario } from 'kubefault/testing';

const on = 'Deployment storage-class-typo/db';

export default defineScenario({
  title: 'A PersistentVolumeClaim names a StorageClass that does not exist',
  fails: {
    'storage/storage-class-missing': [{ on: 'PersistentVolumeClaim storage-class-typo/data', message: 'claim' }],
    'storage/pvc-pending': [{ on: 'PersistentVolumeClaim storage-class-typo/data', message: 'pending' }],
    'scheduling/pod-unschedulable': [{ on, message: 'unschedulable' }],
    'workload/replicas-unavailable': [{ on, message: 'none' }],
  },
  mayFail: { 'rollout/progress-deadline-exceeded': 'its rollout makes no progress' },
});
