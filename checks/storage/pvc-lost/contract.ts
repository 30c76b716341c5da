import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'PersistentVolumeClaim shop/data';

export default defineContract(check, {
  pass: ['pass-bound', 'pass-reserved-by-name', 'pass-bound-again-soon'],
  fail: {
    'fail-lost': [{ on, message: 'lost', text: 'has lost its PersistentVolume: pv-1 does not exist' }],
    'fail-volume-gone': [{ on, message: 'lost' }],
    'fail-lost-without-name': [{ on, message: 'lost' }],
    'fail-volume-of-other-claim': [
      { on, message: 'lost', text: 'has lost its PersistentVolume: pv-1 is bound to PersistentVolumeClaim shop/other' },
    ],
    'fail-claim-restored': [
      {
        on,
        message: 'lost',
        fix: `kubectl patch persistentvolume/pv-1 -p '{"spec":{"claimRef":{"uid":"uid-1","resourceVersion":null}}}'`,
        text: 'has lost its PersistentVolume: pv-1 is bound to an earlier PersistentVolumeClaim of the same name',
      },
    ],
    'fail-lost-although-volume-exists': [{ on, message: 'lost', look: 'kubectl get pv' }],
    'fail-volume-of-other-namespace': [{ on, message: 'lost' }],
  },
  notApplicable: ['na-pending', 'na-being-deleted'],
  inconclusive: ['inconclusive-bound-just-now', 'inconclusive-no-phase'],
  healthyWithout: {
    'PersistentVolume spec.claimRef': 'a volume that names no claim is bound again within seconds',
    'PersistentVolume spec.claimRef.uid': 'a volume that is reserved by name is bound to any claim of this name',
    'PersistentVolumeClaim metadata.uid': 'the API server gives every claim a uid',
  },
});
