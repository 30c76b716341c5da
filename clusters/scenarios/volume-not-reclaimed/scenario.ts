import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A PersistentVolumeClaim is deleted, and its PersistentVolume cannot be reclaimed',
  fails: { 'storage/pv-not-reclaimed': [{ on: 'PersistentVolume volume-not-reclaimed', message: 'failed' }] },
  fault: async ({ kubectl }) => {
    await kubectl(['wait', '--for=jsonpath={.status.phase}=Bound', 'pvc/data', '--timeout=60s']);
    await kubectl(['delete', 'pvc', 'data']);
  },
});
