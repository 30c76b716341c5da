import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Cluster cluster';

export default defineContract(check, {
  pass: ['pass-decrypts', 'pass-repaired', 'pass-no-log'],
  fail: {
    'fail-key-lost': [
      {
        on,
        message: 'noKey',
        text: 'the API server cannot decrypt secrets/shop/db (no matching key was found for the provided AES transformer), and cannot list secrets',
      },
    ],
    'fail-reflector': [{ on, message: 'noKey' }],
    'fail-custom-resource': [{ on, message: 'noKey' }],
    'fail-key-service': [
      {
        on,
        message: 'keyServiceFails',
        text: 'the API server cannot use its KMS provider: /readyz reports that kms-provider-0 failed',
      },
    ],
    'fail-many-secrets': Array.from({ length: 10 }, () => ({ on, message: 'noKey' }) as const),
  },
  healthyWithout: {
    'Pod metadata.annotations.**': 'the annotation marks a static Pod',
  },
  inconclusive: ['inconclusive-not-recorded'],
});
