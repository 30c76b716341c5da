import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'PersistentVolumeClaim shop/data';

export default defineContract(check, {
  pass: [
    'pass-bound-after-failures',
    'pass-being-created',
    'pass-copy-takes-long',
    'pass-failure-long-ago',
    'pass-earlier-claim',
  ],
  fail: {
    'fail-refused': [
      {
        on,
        message: 'refused',
        text: 'is Pending with ProvisioningFailed from disk.example.com: failed to provision volume: rpc error: code = ResourceExhausted desc = quota exceeded',
        evidence: [
          '2026-01-01T11:59:00Z ProvisioningFailed: failed to provision volume: rpc error: code = ResourceExhausted desc = quota exceeded',
          '2026-01-01T11:59:00Z ExternalProvisioning: Waiting for a volume to be created',
        ],
      },
    ],
    'fail-unused': [{ on, message: 'refusedUnused' }],
    'fail-first-pod-has-a-node': [{ on, message: 'refused' }],
    'fail-node-given-back': [{ on, message: 'refused' }],
    'fail-unanswered': [
      {
        on,
        message: 'unanswered',
        text: 'is Pending since 2026-01-01T11:49:59Z (ExternalProvisioning), and provisioner disk.example.com reports nothing',
      },
    ],
    'fail-less-patience': [{ on, message: 'unanswered' }],
    'fail-latest-of-several-events': [
      {
        on,
        message: 'refusedUnused',
        text: 'is Pending and unused, with ProvisioningFailed from disk.example.com: quota exceeded',
      },
    ],
    'fail-each-attempt-has-an-event': [
      {
        on: 'PersistentVolumeClaim shop/data',
        message: 'refusedUnused',
        look: 'kubectl describe persistentvolumeclaim/data -n shop',
      },
    ],
    'fail-mount-options': [
      {
        on: 'PersistentVolumeClaim shop/data',
        message: 'refusedUnused',
        fix: `kubectl patch storageclass/fast -p '{"mountOptions":null}'`,
      },
    ],
  },
  notApplicable: ['na-volume-named', 'na-waits-for-first-pod', 'na-claim-alone', 'na-being-deleted'],
  inconclusive: ['inconclusive-refused-just-now', 'inconclusive-events-not-recorded'],
  healthyWithout: {
    'PersistentVolumeClaim spec.storageClassName': 'a claim without a class has no provisioner',
    'Pod spec.volumes.**': 'a claim of this class waits for its first Pod',
    'Document json.items[]': 'without the Event, no problem was reported',
    'Document json.items[].reason': 'an Event of another reason is about something else',
  },
  options: { 'fail-less-patience': { patience: '2m' } },
});
