import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/db-0';

export default defineContract(check, {
  pass: ['pass-claim-exists', 'pass-ephemeral-volume'],
  fail: {
    'fail-no-claim': [
      {
        on,
        message: 'missing',
        text: 'needs PersistentVolumeClaim data for volume files, but it was not found. The namespace has none',
      },
    ],
    'fail-name-typo': [
      {
        on,
        message: 'missing',
        fix: `kubectl get pod/db-0 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"volumes":[{"name":"files","persistentVolumeClaim":{"claimName":"data"}}]}}' -o json | kubectl replace --force -f -`,
        text: 'needs PersistentVolumeClaim dta for volume files, but it was not found. The namespace has data, logs',
      },
    ],
    'fail-claim-of-other-namespace': [{ on, message: 'missing', look: 'kubectl get pvc -n shop' }],
    'fail-similar-claim-in-use': [{ on: 'Pod shop/db-0', message: 'missing', fix: null }],
  },
  notApplicable: ['na-no-claims', 'na-finished', 'na-being-deleted'],
  inconclusive: ['inconclusive-created-just-now'],
  healthyWithout: {
    'Pod spec.volumes[].**': 'a volume without a claim needs none',
    'Pod spec.volumes': 'a Pod without volumes needs no claim',
  },
});
