import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-same-size', 'pass-larger-volume'],
  fail: {
    'fail-refused': [
      {
        on: 'PersistentVolumeClaim shop/data',
        message: 'refused',
        text: 'asks for 2Gi and has 1Gi, because the resize fails: VolumeModificationRateExceeded',
      },
    ],
    'fail-no-resizer': [{ on: 'PersistentVolumeClaim shop/data', message: 'pending' }],
    'fail-file-system': [{ on: 'PersistentVolumeClaim shop/data', message: 'needsRestart' }],
    'fail-class': [{ on: 'PersistentVolumeClaim shop/data', message: 'notModified' }],
  },
  notApplicable: ['na-not-mounted', 'na-pending'],
  inconclusive: ['inconclusive-resizing'],
  healthyWithout: {
    'PersistentVolumeClaim spec.**': 'a claim without a request asks for no resize',
    'PersistentVolumeClaim status.**':
      'a claim without both sizes is not Bound, and a finished change leaves no status',
    'Pod spec.**': 'the file system of a claim that no Pod uses is resized at the next mount',
  },
});
