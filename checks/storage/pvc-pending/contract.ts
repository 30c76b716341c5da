import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'PersistentVolumeClaim shop/data';

export default defineContract(check, {
  pass: [
    'pass-bound',
    'pass-no-consumer',
    'pass-consumer-not-placed',
    'pass-consumer-finished',
    'pass-class-in-annotation-waits-for-pod',
  ],
  fail: {
    'fail-immediate': [
      {
        on,
        message: 'pending',
        text: 'is Pending, and 1 Pod waits for it: StorageClass fast has provisioned no volume',
        evidence: [
          'requests 1Gi, ReadWriteOnce',
          'StorageClass fast, provisioner x.csi.example.com, Immediate',
          'used by db-0',
          '2026-01-01T11:59:00Z ExternalProvisioning: Waiting for a volume to be created',
        ],
      },
    ],
    'fail-claim-alone': [
      {
        on,
        message: 'pendingUnused',
        look: 'kubectl describe persistentvolumeclaim/data -n shop',
        text: 'is Pending, and no Pod uses it yet: it has no storageClassName, and got no default StorageClass',
      },
    ],
    'fail-mode-not-set': [
      {
        on,
        message: 'pending',
        text: 'is Pending, and 2 Pods wait for it: StorageClass fast has provisioned no volume',
      },
    ],
    'fail-phase-not-set': [{ on, message: 'pendingUnused' }],
    'fail-unused': [{ on, message: 'pendingUnused' }],
    'fail-class-does-not-exist': [
      { on, message: 'pending', text: 'is Pending, and 1 Pod waits for it: StorageClass gold does not exist' },
    ],
    'fail-no-class-wanted': [
      {
        on,
        message: 'pending',
        text: 'is Pending, and 1 Pod waits for it: storageClassName is empty, and no PersistentVolume matches',
      },
    ],
    'fail-named-volume': [{ on, message: 'pending' }],
    'fail-first-pod-has-a-node': [{ on, message: 'pending' }],
    'fail-pod-past-the-scheduler': [
      {
        on,
        message: 'pending',
        text: 'is Pending, and 1 Pod waits for it: fast has WaitForFirstConsumer, but Pod db-0 bypasses the scheduler with nodeName',
      },
    ],
    'fail-no-volume-fits': [{ on: 'PersistentVolumeClaim no-volume-fits/data', message: 'pending' }],
  },
  notApplicable: ['na-being-deleted', 'na-lost'],
  inconclusive: [
    'inconclusive-made-just-now',
    'inconclusive-pod-created-just-now',
    'inconclusive-node-found-just-now',
    'inconclusive-unknown-phase',
  ],
  healthyWithout: {
    'PersistentVolumeClaim spec.volumeName': 'without a volumeName, the claim waits for its first consumer',
    'PersistentVolumeClaim metadata.annotations.**': 'a claim stays Pending until a Node is selected for its first Pod',
    'Pod spec.volumes.**': 'with WaitForFirstConsumer, an unused claim stays Pending',
    'Pod spec.nodeName': 'the Pod is not scheduled, and its own finding reports why',
  },
});
