import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const serving = 'CertificateSigningRequest csr-2';
const pending = [{ on: serving, message: 'pending' }] as const;

export default defineContract(check, {
  pass: ['pass-issued', 'pass-superseded'],
  fail: {
    'fail-serving-pending': [
      {
        on: 'CertificateSigningRequest csr-2',
        message: 'pending',
        fix: 'kubectl certificate approve csr-2',
        text: 'is Pending since 2026-01-01T11:40:00Z (requestor system:node:worker-1, signer kubernetes.io/kubelet-serving)',
        evidence: ['usages digital signature, server auth', 'Node worker-1: Ready is True'],
      },
    ],
    'fail-conditions-null': pending,
    'fail-status-empty': pending,
    'fail-first-request': pending,
    'fail-asked-again': [
      {
        on: 'CertificateSigningRequest csr-2',
        message: 'pending',
        text: 'is Pending since 2026-01-01T10:00:00Z (requestor system:node:worker-1, signer kubernetes.io/kubelet-serving)',
      },
    ],
    'fail-issued-before': pending,
    'fail-issued-for-another-node': pending,
    'fail-issued-by-another-signer': pending,
    'fail-approved-without-certificate': [
      {
        on: 'CertificateSigningRequest csr-2',
        message: 'notIssued',
        text: 'was Approved at 2026-01-01T11:40:30Z, but no certificate was issued (requestor system:node:worker-1, signer kubernetes.io/kubelet-serving)',
      },
    ],
    'fail-certificate-null': [{ on: serving, message: 'notIssued' }],
    'fail-denied': [
      {
        on: 'CertificateSigningRequest csr-2',
        message: 'denied',
        text: 'was Denied at 2026-01-01T11:40:30Z (requestor system:node:worker-1, signer kubernetes.io/kubelet-serving): NotAllowed: unknown address',
      },
    ],
    'fail-first-request-denied': [{ on: serving, message: 'denied' }],
    'fail-failed': [
      {
        on: 'CertificateSigningRequest csr-2',
        message: 'failed',
        text: 'is Failed since 2026-01-01T11:40:30Z (requestor system:node:worker-1, signer kubernetes.io/kubelet-serving): SignerValidationFailure: no',
      },
    ],
    'fail-own-signer': pending,
    'fail-serving-certificate-unapproved': [{ on: 'CertificateSigningRequest csr-nnkwn', message: 'pending' }],
    'fail-same-second': [
      { on: serving, message: 'pending' },
      { on: 'CertificateSigningRequest csr-4', message: 'pending' },
    ],
  },
  notApplicable: ['na-other-signer', 'na-node-gone'],
  inconclusive: [
    'inconclusive-made-just-now',
    'inconclusive-new-wait',
    'inconclusive-requestor-is-no-node',
    'inconclusive-pending-without-time',
    'inconclusive-issued-without-time',
  ],
  options: { 'fail-own-signer': { signers: ['example.com/client'] } },
});
