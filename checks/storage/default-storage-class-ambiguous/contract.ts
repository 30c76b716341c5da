import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'PersistentVolumeClaim shop/data';

export default defineContract(check, {
  pass: ['pass-one-default'],
  fail: {
    'fail-no-default': [
      {
        on,
        message: 'noDefault',
        fix: 'kubectl annotate storageclass fast storageclass.kubernetes.io/is-default-class=true --overwrite',
        text: 'has no storageClassName, and there is no default StorageClass',
      },
    ],
    'fail-claim-alone': [
      {
        on,
        message: 'noDefaultUnused',
        text: 'has no storageClassName, and there is no default StorageClass. No Pod uses it yet',
      },
    ],
    'fail-two-defaults': [
      {
        on: 'StorageClass old',
        message: 'overruled',
        fix: 'kubectl annotate storageclass/old storageclass.beta.kubernetes.io/is-default-class=false --overwrite',
        text: 'is marked as default, but PersistentVolumeClaims get recent, which is also a default StorageClass',
      },
    ],
    'fail-two-defaults-of-one-age': [
      {
        on: 'StorageClass b',
        message: 'overruled',
        fix: 'kubectl annotate storageclass/b storageclass.kubernetes.io/is-default-class=false --overwrite',
      },
    ],
  },
  notApplicable: ['na-no-default-needed', 'na-wants-no-class', 'na-names-volume', 'na-bound', 'na-being-deleted'],
  inconclusive: ['inconclusive-created-just-now'],
  healthyWithout: { 'StorageClass metadata.annotations.**': 'only one class is the default then' },
});
