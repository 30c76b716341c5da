import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const node = 'Node worker-1';
const storageClass = 'StorageClass fast';

export default defineContract(check, {
  pass: [
    'pass-registered',
    'pass-migrated-in-tree-volume',
    'pass-csi-driver-exists',
    'pass-provisioner-by-name',
    'pass-provisioner-by-argument',
    'pass-provisioner-by-image',
    'pass-provisioner-in-other-fields',
  ],
  fail: {
    'fail-not-registered': [
      {
        on: node,
        message: 'notRegistered',
        text: 'has no registered CSI driver x.csi.example.com, which is needed by 1 Pod: shop/db-0',
      },
    ],
    'fail-other-driver-registered': [
      { on: node, message: 'notRegistered', evidence: ['registered CSI drivers: y.csi.example.com'] },
    ],
    'fail-no-csi-node': [{ on: node, message: 'notRegistered' }],
    'fail-inline-volume': [{ on: node, message: 'notRegistered' }],
    'fail-ephemeral-volume': [{ on: node, message: 'notRegistered' }],
    'fail-migrated-in-tree-volume': [{ on: node, message: 'notRegistered' }],
    'fail-terminating-pod': [{ on: node, message: 'notRegistered' }],
    'fail-running-pod': [{ on: node, message: 'notRegistered' }],
    'fail-waiting-pod-in-a-dump': [{ on: node, message: 'notRegistered' }],
    'fail-two-drivers': [
      { on: node, message: 'notRegistered' },
      { on: node, message: 'notRegistered' },
    ],
    'fail-no-provisioner': [
      {
        on: storageClass,
        message: 'noProvisioner',
        text: 'has 1 PersistentVolumeClaim in Pending, but no CSIDriver or Pod matches its provisioner x.csi.example.com',
      },
    ],
    'fail-migrated-provisioner': [{ on: storageClass, message: 'noProvisioner' }],
    'fail-placed-consumer': [{ on: storageClass, message: 'noProvisioner' }],
    'fail-phase-not-set': [{ on: storageClass, message: 'noProvisioner' }],
    'fail-name-only-inside-a-word': [{ on: storageClass, message: 'noProvisioner' }],
    'fail-common-word-in-an-argument': [{ on: storageClass, message: 'noProvisioner' }],
    'fail-common-word-in-a-name': [
      { on: storageClass, message: 'noProvisioner', look: 'kubectl get csidrivers,storageclasses' },
    ],
    'fail-provisioner-missing': [{ on: 'StorageClass provisioner-missing', message: 'noProvisioner' }],
    'fail-csi-driver-absent': [
      {
        on: 'Node kind-worker',
        message: 'notRegistered',
        look: 'kubectl get pods -A -o wide --field-selector spec.nodeName=kind-worker',
      },
    ],
    'fail-only-common-words': [
      { on: 'StorageClass gke', message: 'noProvisioner' },
      { on: 'StorageClass azure', message: 'noProvisioner' },
      { on: 'StorageClass own', message: 'noProvisioner' },
    ],
    'fail-pod-only-shares-a-word': [{ on: 'StorageClass fast', message: 'noProvisioner' }],
  },
  notApplicable: [
    'na-node-alone',
    'na-other-volumes',
    'na-in-tree-not-migrated',
    'na-finished',
    'na-claim-unbound',
    'na-virtual-node',
    'na-node-being-deleted',
    'na-class-alone',
    'na-wait-for-first-consumer',
    'na-bound',
    'na-named-volume',
    'na-claim-being-deleted',
    'na-no-provisioner',
    'na-host-path',
  ],
  inconclusive: [
    'inconclusive-restarted-just-now',
    'inconclusive-pod-placed-just-now',
    'inconclusive-running-pod-in-a-dump',
    'inconclusive-node-joined-just-now',
    'inconclusive-claim-made-just-now',
    'inconclusive-consumer-placed-just-now',
    'inconclusive-consumer-created-just-now',
  ],
  healthyWithout: {
    'Pod metadata.deletionTimestamp': 'a finished Pod that is not Terminating has no volume mounted',
    'Pod spec.nodeName': 'an unscheduled Pod needs no driver yet',
    'Pod spec.volumes.**': 'a Pod without the volume needs no driver',
    'PersistentVolumeClaim spec.volumeName': 'storage/pvc-pending reports a claim without a volume',
    'PersistentVolume spec.csi': 'a volume of another kind needs no CSI driver',
    'PersistentVolume spec.awsElasticBlockStore': 'a volume of another kind needs no CSI driver',
    'CSINode metadata.annotations.**': 'without the annotation, the kubelet mounts in-tree volumes itself',
    'PersistentVolumeClaim spec.storageClassName': 'a claim without a class waits for no provisioner',
    'PersistentVolumeClaim metadata.annotations.**':
      'with WaitForFirstConsumer, provisioning waits for a scheduled Pod',
  },
});
