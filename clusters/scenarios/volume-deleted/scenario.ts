import { defineScenario } from 'kubefault/testing';

const volume = 'volume-deleted';

export default defineScenario({
  title: 'The PersistentVolume of a bound PersistentVolumeClaim is force deleted',
  fails: { 'storage/pvc-lost': [{ on: 'PersistentVolumeClaim volume-deleted/data', message: 'lost' }] },
  fault: async ({ kubectl }) => {
    await kubectl(['wait', '--for=jsonpath={.status.phase}=Bound', 'pvc/data', '--timeout=60s']);
    await kubectl(['delete', 'pv', volume, '--wait=false']);
    // The finalizer protects the volume for as long as the claim exists.
    await kubectl(['patch', 'pv', volume, '--type=merge', '-p', '{"metadata":{"finalizers":null}}']);
  },
});
