import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: [
    'pass-no-event',
    'pass-no-pull-secret',
    'pass-created-since',
    'pass-event-of-earlier-pod',
    'pass-other-secret-missing',
  ],
  fail: {
    'fail-running': [
      {
        on,
        message: 'missing',
        fix: 'kubectl create secret docker-registry regcred -n shop --docker-server=<REGISTRY> --docker-username=<USER> --docker-password=<PASSWORD>',
        text: 'has imagePullSecret regcred, which does not exist (FailedToRetrieveImagePullSecret)',
      },
    ],
    'fail-image-not-pulled': [
      {
        on,
        message: 'missingForPull',
        text: 'cannot pull an image, and its imagePullSecret regcred does not exist in its namespace',
      },
    ],
    'fail-both-secrets': [
      {
        on,
        message: 'missing',
        fix: 'kubectl create secret docker-registry mirror -n shop --docker-server=<REGISTRY> --docker-username=<USER> --docker-password=<PASSWORD>',
      },
      { on, message: 'missing' },
    ],
    'fail-one-of-two': [{ on, message: 'missing' }],
    'fail-event-without-time': [{ on, message: 'missing' }],
    'fail-err-image-pull': [{ on, message: 'missingForPull' }],
    'fail-name-misspelt': [
      {
        on: 'Pod shop/cart-1',
        message: 'missing',
        fix: `kubectl get pod/cart-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"imagePullSecrets":[{"name":"regcred","$patch":"delete"},{"name":"reg-cred"}]}}' -o json | kubectl replace --force -f -`,
      },
    ],
  },
  notApplicable: ['na-not-scheduled', 'na-being-deleted', 'na-finished'],
  inconclusive: [
    'inconclusive-old-kubelet',
    'inconclusive-volumes-not-mounted',
    'inconclusive-event-without-names',
    'inconclusive-no-statuses',
    'inconclusive-no-node-name',
  ],
  healthyWithout: {
    'Event involvedObject': 'the event is then about no Pod',
    'Event involvedObject.name': 'the event is then about no Pod',
    'Event reason': 'an event with another reason reports no missing Secret',
    'Pod spec.imagePullSecrets.**': 'a Pod without imagePullSecrets needs no pull secret',
  },
});
