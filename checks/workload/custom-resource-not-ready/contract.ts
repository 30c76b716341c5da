import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-certificate-renewing', 'pass-application'],
  fail: {
    'fail-certificate': [
      {
        on: 'Certificate shop/cart',
        message: 'notReady',
        look: 'kubectl describe certificate.cert-manager.io/cart -n shop',
        text: 'is not ready: Ready is False: DoesNotExist: Issuing certificate as Secret does not exist',
      },
    ],
    'fail-certificate-ignored': [
      {
        on: 'Certificate shop/cart',
        message: 'ignored',
        look: 'kubectl get deployments,statefulsets -A',
        text: 'has no status, because no controller has reconciled it',
      },
    ],
    'fail-kustomization': [{ on: 'Kustomization shop/cart', message: 'notReady' }],
    'fail-helm-release-not-observed': [
      { on: 'HelmRelease shop/cart', message: 'behind', text: 'is at generation 2, but its observedGeneration is 1' },
    ],
    'fail-gateway-without-controller': [
      {
        on: 'Gateway shop/cart',
        message: 'notReady',
        text: 'is not ready: Accepted is Unknown: Pending: Waiting for controller; Programmed is Unknown: Pending: Waiting for controller',
      },
    ],
    'fail-application-degraded': [
      { on: 'Application shop/cart', message: 'notReady', text: 'is not ready: its health is Degraded' },
    ],
    'fail-application-not-applied': [{ on: 'Application shop/cart', message: 'notReady' }],
    'fail-application-sync-error': [{ on: 'Application shop/cart', message: 'notReady' }],
  },
  notApplicable: ['na-suspended', 'na-not-installed', 'na-being-deleted'],
  inconclusive: [
    'inconclusive-created-just-now',
    'inconclusive-gateway-created-just-now',
    'inconclusive-application-without-health',
  ],
  healthyWithout: {
    '* **.conditions[].type': 'a condition of an unknown type can be False in an object that works',
    'Application status.(operationState.phase)': 'an Application that was never synced has no last sync',
    '* metadata.generation': 'the API server gives every custom resource a generation',
    '* status.observedGeneration': 'many controllers do not write observedGeneration',
  },
});
