import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-certificate-renewing', 'pass-application', 'pass-backup-after-a-failure'],
  fail: {
    'fail-certificate': [
      {
        on: 'Certificate shop/cart',
        message: 'notReady',
        look: 'kubectl describe certificate.cert-manager.io/cart -n shop',
        text: 'is not ready: Ready is False: DoesNotExist: Issuing certificate as Secret does not exist',
      },
    ],
    'fail-certificate-expired': [
      {
        on: 'Certificate shop/cart',
        message: 'notReady',
        text: 'is not ready: status.notAfter is 2026-01-01T11:50:00Z, which has passed',
      },
    ],
    'fail-renewal': [
      {
        on: 'Certificate shop/cart',
        message: 'degraded',
        text: 'has a problem: Issuing is False: Failed: order is invalid; status.notAfter is 2026-01-03T12:00:00Z',
      },
    ],
    'fail-certificate-ignored': [
      { on: 'Certificate shop/cart', message: 'ignored', look: 'kubectl get deployments,statefulsets -A' },
    ],
    'fail-issuer-not-observed': [
      { on: 'Issuer shop/cart', message: 'behind', text: 'is at generation 2, but its observedGeneration is 1' },
    ],
    'fail-kustomization': [{ on: 'Kustomization shop/cart', message: 'notReady' }],
    'fail-helm-release-of-old-version': [{ on: 'HelmRelease shop/cart', message: 'notReady' }],
    'fail-helm-release-not-observed': [{ on: 'HelmRelease shop/cart', message: 'notApplied' }],
    'fail-gateway-without-controller': [
      {
        on: 'Gateway shop/cart',
        message: 'notReady',
        text: 'is not ready: Accepted is Unknown: Pending: Waiting for controller',
      },
    ],
    'fail-application-degraded': [
      { on: 'Application shop/cart', message: 'notReady', text: 'is not ready: status.health.status is Degraded' },
    ],
    'fail-application-not-applied': [{ on: 'Application shop/cart', message: 'notReady' }],
    'fail-application-sync-error': [{ on: 'Application shop/cart', message: 'notReady' }],
    'fail-newest-backup': [{ on: 'Backup shop/nightly-2', message: 'degraded' }],
    'fail-own-kind': [
      {
        on: 'Queue shop/cart',
        message: 'notReady',
        text: 'is not ready: status.mode is readOnly: disk is full',
        advice: 'Add a disk.',
      },
    ],
  },
  notApplicable: ['na-suspended', 'na-not-installed', 'na-being-deleted', 'na-application-without-health'],
  inconclusive: [
    'inconclusive-created-just-now',
    'inconclusive-gateway-created-just-now',
    'inconclusive-certificate-being-issued',
  ],
  settings: {
    'fail-own-kind': {
      customResources: [
        { group: 'shop.example.com', kind: 'Queue', down: ['status.mode=readOnly'], repair: 'Add a disk.' },
      ],
    },
  },
  healthyWithout: {
    '* status.**':
      'a status that no rule describes is skipped, and workload/custom-resource-reports-failure examines it',
    '* metadata.generation': 'the API server gives every custom resource a generation',
  },
});
