import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const missing = (on: string) => [{ on, message: 'missing' }] as const;

export default defineContract(check, {
  pass: ['pass-exists', 'pass-default', 'pass-other-workloads'],
  fail: {
    'fail-binding-remains': [
      { on: 'Deployment shop/cart', message: 'missing', fix: 'kubectl create serviceaccount cart -n shop' },
    ],
    'fail-misspelt': [
      {
        on: 'Deployment shop/cart',
        message: 'missing',
        fix: 'kubectl patch deployment/cart -n shop -p \'{"spec":{"template":{"spec":{"serviceAccountName":"carts","serviceAccount":"carts"}}}}\'',
      },
    ],
    'fail-deployment': [
      {
        on: 'Deployment shop/cart',
        message: 'missing',
        text: 'uses ServiceAccount cart, which does not exist',
        evidence: [
          'namespace shop has ServiceAccounts default',
          '0 of 2 Pods exist',
          'ReplicaSet cart-5d9c7b at 2026-01-01T11:58:00Z: Error creating: pods "cart-" is forbidden: error looking up service account shop/cart: serviceaccount "cart" not found',
        ],
      },
    ],
    'fail-default-missing': [
      { on: 'Deployment shop/cart', message: 'missing', text: 'uses ServiceAccount default, which does not exist' },
    ],
    'fail-name-empty': missing('Deployment shop/cart'),
    'fail-account-in-other-namespace': missing('Deployment shop/cart'),
    'fail-deleted-under-running-pods': missing('Deployment shop/cart'),
    'fail-stateful-set': missing('StatefulSet shop/cart'),
    'fail-daemon-set': missing('DaemonSet shop/cart'),
    'fail-replica-set': missing('ReplicaSet shop/cart'),
    'fail-old-revision': missing('Deployment shop/cart'),
    'fail-job': missing('Job shop/cart'),
    'fail-job-of-cron-job': missing('CronJob shop/cart'),
    'fail-cron-job': missing('CronJob shop/cart'),
    'fail-service-account-forgotten': [{ on: 'Deployment service-account-forgotten/reporter', message: 'missing' }],
  },
  notApplicable: [
    'na-replica-set-at-zero',
    'na-deployment-at-zero',
    'na-completed-job',
    'na-suspended-cron-job',
    'na-deleted',
  ],
  inconclusive: ['inconclusive-created-just-now', 'inconclusive-no-template'],
});
