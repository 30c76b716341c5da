import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Ingress shop/shop';

export default defineContract(check, {
  pass: [
    'pass-valid',
    'pass-week-left',
    'pass-short-lived',
    'pass-root-expired',
    'pass-intermediate-renewed',
    'pass-outside-of-chain',
  ],
  fail: {
    'fail-expired': [
      { on, message: 'expired', text: 'uses Secret shop-tls, whose certificate expired at 2026-01-01T11:59:59Z' },
    ],
    'fail-self-signed-expired': [{ on, message: 'expired' }],
    'fail-intermediate-expired': [
      {
        on,
        message: 'expired',
        text: 'uses Secret shop-tls, whose intermediate certificate expired at 2025-12-30T12:00:00Z',
      },
    ],
    'fail-not-yet-valid': [
      {
        on,
        message: 'notYetValid',
        text: 'uses Secret shop-tls, whose certificate is not valid before 2026-01-02T12:00:00Z',
      },
    ],
    'fail-ends-soon': [
      { on, message: 'endsSoon', text: 'uses Secret shop-tls, whose certificate expires at 2026-01-08T11:59:59Z' },
    ],
    'fail-short-lived-ends-soon': [{ on, message: 'endsSoon' }],
    'fail-encoded-twice': [{ on, message: 'unreadable' }],
    'fail-cut-short': [
      {
        on,
        message: 'unreadable',
        fix: 'kubectl create secret tls shop-tls -n shop --cert=<CHAIN_FILE> --key=<KEY_FILE> --dry-run=client -o yaml | kubectl apply -f -',
      },
    ],
    'fail-empty': [{ on, message: 'unreadable' }],
    'fail-secret-missing': [{ on, message: 'noSecret', text: 'uses Secret shop-tls for TLS, which does not exist' }],
    'fail-key-missing': [{ on, message: 'noCertificate' }],
    'fail-secret-misspelt': [
      {
        on: 'Ingress shop/shop',
        message: 'noSecret',
        fix: `kubectl patch ingress/shop -n shop --type=json -p '[{"op":"replace","path":"/spec/tls/0/secretName","value":"shops-tls"}]'`,
      },
    ],
  },
  notApplicable: ['na-default-certificate', 'na-being-deleted'],
  inconclusive: ['inconclusive-secret-awaited', 'inconclusive-no-dates', 'inconclusive-data-removed'],
  healthyWithout: {
    'Ingress spec.tls.**': 'an Ingress without a TLS Secret has no certificate of its own',
  },
});
