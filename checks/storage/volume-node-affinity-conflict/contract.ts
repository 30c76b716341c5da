import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/db-0';

export default defineContract(check, {
  pass: [
    'pass-node-usable',
    'pass-another-node-of-the-zone',
    'pass-cordon-tolerated',
    'pass-volumes-in-one-place',
    'pass-another-local-volume',
    'pass-not-ready-tolerated',
  ],
  fail: {
    'fail-node-cordoned': [
      {
        on,
        message: 'noUsableNode',
        fix: 'kubectl uncordon worker-1',
        text: 'has a volume node affinity conflict for pv-1 (PersistentVolumeClaim data): Node worker-1 is cordoned',
      },
    ],
    'fail-node-gone': [
      {
        on,
        message: 'noSuchNode',
        text: 'has no Node that matches the node affinity of pv-1 (PersistentVolumeClaim data): kubernetes.io/hostname In worker-1',
      },
    ],
    'fail-node-not-ready': [{ on, message: 'noUsableNode', look: 'kubectl describe node/worker-1' }],
    'fail-node-tainted': [
      {
        on,
        message: 'noUsableNode',
        text: 'has a volume node affinity conflict for pv-1 (PersistentVolumeClaim data): Node worker-1 has the untolerated taint dedicated=web:NoSchedule',
      },
    ],
    'fail-other-zone-wanted': [
      {
        on,
        message: 'noUsableNode',
        text: "has a volume node affinity conflict for pv-1 (PersistentVolumeClaim data): Node worker-1 does not match the Pod's node affinity/selector",
      },
    ],
    'fail-volumes-apart': [
      {
        on,
        message: 'apart',
        text: 'has a volume node affinity conflict: no usable Node matches all of its volumes pv-1, pv-2',
      },
    ],
    'fail-condition-absent': [{ on, message: 'noSuchNode' }],
    'fail-one-volume-of-two': [{ on, message: 'noSuchNode' }],
    'fail-affinity-without-terms': [{ on, message: 'noSuchNode' }],
    'fail-local-volume-elsewhere': [
      {
        on,
        message: 'noVolumeNear',
        text: "is unschedulable wherever StorageClass disks can bind PersistentVolumeClaim data: Node worker-1 does not match the Pod's node affinity/selector",
      },
    ],
    'fail-volume-of-lost-node': [{ on, message: 'noVolumeNear' }],
    'fail-class-for-other-zone': [{ on, message: 'noVolumeNear' }],
    'fail-cordon-forgotten': [
      { on: 'StatefulSet cordon-forgotten/db', message: 'noUsableNode', fix: 'kubectl uncordon kind-worker' },
    ],
  },
  notApplicable: [
    'na-pod-alone',
    'na-volume-without-affinity',
    'na-claim-not-bound',
    'na-volume-for-every-node',
    'na-class-for-every-zone',
    'na-scheduled',
    'na-being-deleted',
    'na-gated',
    'na-topology-does-not-apply',
    'na-no-free-local-volume',
  ],
  inconclusive: [
    'inconclusive-cordoned-a-minute-ago',
    'inconclusive-within-grace',
    'inconclusive-node-lost-a-minute-ago',
  ],
  healthyWithout: {
    'Pod spec.volumes.**': 'a Pod without the volume may run anywhere',
    'PersistentVolumeClaim spec.volumeName': 'storage/pvc-pending reports an unbound claim',
    'PersistentVolume spec.(nodeAffinity.required)': 'a volume without a node affinity can be used on every Node',
    'Node spec.taints': 'an untainted Node accepts the Pod',
    'Node spec.taints[]': 'without its only taint, the Node accepts the Pod',
    'PersistentVolumeClaim spec.storageClassName': 'a claim without a class waits for no volume of a class',
    'StorageClass provisioner': 'the API server refuses a class without a provisioner',
    'StorageClass volumeBindingMode': 'by default, a claim is bound without regard to its Pod',
    'StorageClass allowedTopologies.**': 'without a restriction, the volume is created where the Pod runs',
    'PersistentVolume status': 'a volume that is not Available cannot be bound: storage/no-matching-pv',
    'PersistentVolume status.phase': 'a volume that is not Available cannot be bound: storage/no-matching-pv',
    'PersistentVolume spec.storageClassName': 'a volume without the class does not fit: storage/no-matching-pv',
    'Pod spec.(affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution)':
      'an unconstrained Pod may run in the zone of its volume',
    'Pod spec.nodeSelector.**': 'an unconstrained Pod may run in the zone of its volume',
  },
});
