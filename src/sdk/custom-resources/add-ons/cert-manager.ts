import { type AddOn, byReady, sheetsFor } from '../sheet.ts';

const common = { group: 'cert-manager.io', operator: ['cert-manager'] };
const ofAcme = { ...common, group: 'acme.cert-manager.io' };
const needs = ['Issuer spec.issuerRef'];

export const certManager: AddOn = {
  name: 'cert-manager',
  reference: 'https://cert-manager.io/docs/reference/api-docs/',
  sheets: [
    {
      ...common,
      kind: 'Certificate',
      addedIn: '0.1.1',
      down: ['status.notAfter<now', 'Ready=False and Issuing=False', 'Ready!=True for 15m'],
      // Ready stays True until the certificate expires.
      degraded: [
        'Issuing=False and Issuing.reason!=Issued and status.notAfter',
        'status.renewalTime<now and status.notAfter for 1h',
      ],
      healthy: ['Ready=True'],
      needs,
      produces: ['Secret spec.secretName'],
      repair:
        'Correct what the newest CertificateRequest, Order or Challenge reports. After a failure, cert-manager waits an hour or more. cmctl renew NAME tries again at once, and counts against the rate limits of the CA.',
    },
    ...sheetsFor(['Issuer', 'ClusterIssuer'], {
      ...common,
      ...byReady('degraded'),
      needs: ['Secret spec.ca.secretName'],
      repair: 'Correct the account, the credentials or the CA of the issuer. Until then, no certificate is renewed.',
    }),
    {
      ...common,
      kind: 'CertificateRequest',
      degraded: ['Denied=True', 'InvalidRequest=True', 'Ready=False and Ready.reason=Failed', 'Ready!=True for 15m'],
      healthy: ['Ready=True'],
      needs,
      repair: 'Correct what the issuer or the approver reports.',
    },
    {
      ...ofAcme,
      kind: 'Order',
      degraded: ['status.state=invalid|errored|expired', 'status.state!=valid for 15m'],
      healthy: ['status.state=valid'],
      needs,
      repair: 'Correct what the ACME server reports.',
    },
    {
      ...ofAcme,
      kind: 'Challenge',
      degraded: ['status.state=invalid|errored|expired', 'status.state!=valid for 15m'],
      healthy: ['status.state=valid'],
      needs,
      repair:
        'For HTTP-01, make the domain reach the solver from the internet. For DNS-01, correct the credentials of the DNS provider.',
    },
  ],
};
