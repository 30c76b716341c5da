import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'PersistentVolumeClaim shop/data';

export default defineContract(check, {
  pass: [
    'pass-class-exists',
    'pass-bound',
    'pass-lost',
    'pass-class-of-existing-volume',
    'pass-volume-has-class-in-annotation',
  ],
  fail: {
    'fail-used-by-pod': [
      {
        on,
        message: 'claim',
        fix: `kubectl get persistentvolumeclaim/data -n shop -o json | kubectl patch --local -f - -p '{"spec":{"storageClassName":"fast"}}' -o json | kubectl replace --force -f -`,
        text: 'is Pending, because StorageClass fats does not exist',
        evidence: ['StorageClasses of the cluster: fast'],
      },
    ],
    'fail-claim-alone': [
      {
        on,
        message: 'claimUnused',
        look: 'kubectl get storageclasses',
        text: 'is Pending and unused, and its StorageClass fast does not exist',
      },
    ],
    'fail-named-by-annotation': [{ on, message: 'claim' }],
    'fail-volume-of-class-is-released': [{ on, message: 'claimUnused' }],
    'fail-claim-template': [
      {
        on: 'StatefulSet shop/db',
        message: 'template',
        text: 'references StorageClass fats in volumeClaimTemplate data, but the class does not exist',
      },
    ],
    'fail-claim-of-template': [{ on: 'PersistentVolumeClaim shop/data-db-0', message: 'claimUnused' }],
    'fail-class-of-other-cluster': [
      {
        on: 'PersistentVolumeClaim shop/data',
        message: 'claim',
        fix: `kubectl get persistentvolumeclaim/data -n shop -o json | kubectl patch --local -f - -p '{"spec":{"storageClassName":"fast"}}' -o json | kubectl replace --force -f -`,
      },
    ],
  },
  notApplicable: ['na-no-class', 'na-being-deleted', 'na-scaled-to-zero'],
  healthyWithout: {
    'PersistentVolumeClaim spec.storageClassName': 'a claim without a class needs no StorageClass',
    'PersistentVolumeClaim metadata.annotations.**': 'a claim without a class needs no StorageClass',
    'StatefulSet spec.volumeClaimTemplates.**': 'a StatefulSet without a template creates no claim',
  },
});
