import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'PersistentVolume pv-1';

export default defineContract(check, {
  pass: ['pass-within-retain-age', 'pass-bound'],
  fail: {
    'fail-disk-not-deleted': [
      {
        on,
        message: 'failed',
        look: 'kubectl describe persistentvolume/pv-1',
        text: 'is Failed, and was not reclaimed from the deleted PersistentVolumeClaim shop/data: disk is still in use',
        evidence: ['2026-01-01T11:59:00Z VolumeFailedDelete: disk is still in use'],
      },
    ],
    'fail-policy-delete': [
      {
        on,
        message: 'notDeleted',
        text: 'is still Released from the deleted PersistentVolumeClaim shop/data, despite reclaim policy Delete',
      },
    ],
    'fail-forgotten': [
      {
        on,
        message: 'kept',
        text: 'is Released and retained since PersistentVolumeClaim shop/data was deleted, so it cannot be bound',
      },
    ],
    'fail-time-of-last-write': [{ on, message: 'kept' }],
    'fail-kept-for-two-hours': [{ on, message: 'kept' }],
  },
  inconclusive: ['inconclusive-being-deleted', 'inconclusive-time-unknown', 'inconclusive-no-status'],
  options: { 'fail-kept-for-two-hours': { retainAge: '1h' } },
});
