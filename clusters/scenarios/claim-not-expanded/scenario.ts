import { defineScenario } from 'kubefault/testing';

const larger = JSON.stringify({ spec: { resources: { requests: { storage: '2Gi' } } } });

export default defineScenario({
  title: 'A claim asks for more space, and its StorageClass has no resizer',
  fails: {
    'storage/volume-not-resized': [{ on: 'PersistentVolumeClaim claim-not-expanded/data', message: 'pending' }],
  },
  healthy: ({ kubectl }) => kubectl(['wait', 'pvc/data', '--for=jsonpath={.status.phase}=Bound', '--timeout=120s']),
  fault: ({ kubectl }) => kubectl(['patch', 'pvc/data', '-p', larger]),
  repair: ({ kubectl }) => kubectl(['delete', 'pvc/data', 'pv/claim-not-expanded', 'storageclass/claim-not-expanded']),
});
