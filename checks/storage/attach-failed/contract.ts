import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'VolumeAttachment csi-1';

export default defineContract(check, {
  pass: ['pass-attached'],
  fail: {
    'fail-error': [
      {
        on,
        message: 'notAttached',
        text: 'has failed to attach volume pv-1 to Node worker-1: disk not found',
        evidence: ['2026-01-01T11:59:00Z FailedAttachVolume: disk not found'],
      },
    ],
    'fail-no-answer': [
      {
        on,
        message: 'notAttached',
        text: 'has failed to attach volume pv-1 to Node worker-1: CSI driver disk.example.com reports no error',
      },
    ],
    'fail-detach-hangs': [
      {
        on,
        message: 'notDetached',
        look: 'kubectl describe volumeattachment/csi-1',
        text: 'has failed to detach volume pv-1 from Node worker-1: disk is busy',
      },
    ],
  },
  inconclusive: ['inconclusive-created-just-now'],
  healthyWithout: { 'VolumeAttachment metadata.deletionTimestamp': 'the volume is attached, and should stay attached' },
});
