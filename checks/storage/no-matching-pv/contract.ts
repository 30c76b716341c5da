import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'PersistentVolumeClaim shop/data';

export default defineContract(check, {
  pass: [
    'pass-bound',
    'pass-larger-volume',
    'pass-reserved-by-name',
    'pass-name-each-other',
    'pass-named-volume-fits',
    'pass-local-volume-without-pod',
  ],
  fail: {
    'fail-too-small': [
      {
        on,
        message: 'noVolume',
        fix: `kubectl get persistentvolumeclaim/data -n shop -o json | kubectl patch --local -f - -p '{"spec":{"resources":{"requests":{"storage":"1Gi"}}}}' -o json | kubectl replace --force -f -`,
        text: 'is Pending, and no PersistentVolume matches: pv-1 has 1Gi, not 5Gi',
      },
    ],
    'fail-no-volume': [
      { on, message: 'noVolume', text: 'is Pending, and no PersistentVolume matches: there is none without a class' },
    ],
    'fail-claim-alone': [
      {
        on,
        message: 'noVolumeUnused',
        text: 'is Pending and unused, and no PersistentVolume matches: there is none without a class',
      },
    ],
    'fail-unused': [{ on, message: 'noVolumeUnused' }],
    'fail-other-access-mode': [
      {
        on,
        message: 'noVolume',
        fix: `kubectl get persistentvolumeclaim/data -n shop -o json | kubectl patch --local -f - -p '{"spec":{"accessModes":["ReadWriteOnce"]}}' -o json | kubectl replace --force -f -`,
        text: 'is Pending, and no PersistentVolume matches: pv-1 has accessModes ReadWriteOnce, not ReadWriteOnce, ReadWriteMany',
      },
    ],
    'fail-block-volume': [{ on, message: 'noVolume', look: 'kubectl get pv' }],
    'fail-other-class': [
      { on, message: 'noVolume', text: 'is Pending, and no PersistentVolume matches: pv-1 has class fast, not manual' },
    ],
    'fail-named-volume-does-not-exist': [
      { on, message: 'noVolume', text: 'is Pending, and no PersistentVolume matches: ghost does not exist' },
    ],
    'fail-selector': [{ on, message: 'noVolume' }],
    'fail-other-attributes': [
      {
        on,
        message: 'noVolume',
        text: 'is Pending, and no PersistentVolume matches: pv-1 has VolumeAttributesClass none, not gold',
      },
    ],
    'fail-volume-of-earlier-claim': [
      {
        on,
        message: 'noVolume',
        fix: `kubectl patch persistentvolume/pv-1 -p '{"spec":{"claimRef":{"uid":"c-1","resourceVersion":null}}}'`,
        text: 'is Pending, and no PersistentVolume matches: pv-1 is Released, and still reserved for the deleted PersistentVolumeClaim shop/data',
      },
    ],
    'fail-volumes-taken': [
      {
        on,
        message: 'noVolume',
        text: 'is Pending, and no PersistentVolume matches: pv-1 is reserved for PersistentVolumeClaim blog/data; pv-2 is reserved for PersistentVolumeClaim shop/other-2; pv-3 is reserved for PersistentVolumeClaim shop/other-3; 1 more',
      },
    ],
    'fail-volume-being-deleted': [{ on, message: 'noVolume' }],
    'fail-volume-not-available': [{ on, message: 'noVolume' }],
    'fail-local-volume': [
      { on, message: 'noVolume', text: 'is Pending, and no PersistentVolume matches: there is none of class manual' },
    ],
    'fail-volume-name-misspelt': [
      {
        on: 'PersistentVolumeClaim shop/data',
        message: 'noVolume',
        fix: `kubectl get persistentvolumeclaim/data -n shop -o json | kubectl patch --local -f - -p '{"spec":{"volumeName":"ghosts"}}' -o json | kubectl replace --force -f -`,
      },
    ],
  },
  notApplicable: ['na-provisioner', 'na-no-class', 'na-class-does-not-exist', 'na-lost', 'na-being-deleted'],
  inconclusive: ['inconclusive-created-just-now'],
  healthyWithout: {
    'PersistentVolumeClaim spec.storageClassName': 'a claim without a class waits for a default StorageClass',
    'PersistentVolumeClaim spec.volumeName': 'a claim that names no volume gets a new volume from its class',
    'PersistentVolumeClaim spec.selector.**': 'a claim without a selector accepts any volume of its class',
    'PersistentVolumeClaim spec.volumeAttributesClassName': 'the volume has no VolumeAttributesClass either',
    'PersistentVolume spec.storageClassName': 'no volume has the class then: storage/storage-class-missing',
    'PersistentVolume status.**': 'no volume of the class is Available then: storage/storage-class-missing',
    'PersistentVolume spec.volumeMode': 'a volume has volumeMode Filesystem by default',
    'PersistentVolume spec.claimRef.uid': 'a volume that is reserved by name waits for any claim of this name',
    'PersistentVolume metadata.deletionTimestamp': 'the volume is free and fits',
    'Pod spec.volumes.**': 'a local volume may be created until a first Pod needs it',
    'PersistentVolumeClaim spec.accessModes[]': 'the volume has all other requested access modes',
  },
});
