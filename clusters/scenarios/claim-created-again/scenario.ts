import { defineScenario } from 'kubefault/testing';

const on = 'Deployment claim-created-again/db';

export default defineScenario({
  title: 'A PersistentVolumeClaim is deleted and created again, and its retained volume stays Released',
  fails: {
    'storage/no-matching-pv': [{ on: 'PersistentVolumeClaim claim-created-again/data', message: 'noVolume' }],
    'storage/provisioning-failed': [{ on: 'PersistentVolumeClaim claim-created-again/data', message: 'refused' }],
    'storage/pvc-pending': [{ on: 'PersistentVolumeClaim claim-created-again/data', message: 'pending' }],
    'scheduling/pod-unschedulable': [{ on, message: 'unschedulable' }],
    'workload/replicas-unavailable': [{ on, message: 'none' }],
  },
  mayFail: { 'rollout/progress-deadline-exceeded': 'its rollout makes no progress' },
  fault: async ({ kubectl }) => {
    const claim = await kubectl(['apply', 'view-last-applied', 'pvc/data']);
    await kubectl(['scale', 'deployment/db', '--replicas=0']);
    await kubectl(['delete', 'pvc', 'data', '--timeout=60s']);
    await kubectl(['apply', '-f', '-'], claim);
    await kubectl(['scale', 'deployment/db', '--replicas=1']);
  },
  repair: async ({ kubectl }) => {
    await kubectl(['delete', 'deployment/db', 'pvc/data', 'pv/claim-created-again', '--timeout=60s']);
  },
});
