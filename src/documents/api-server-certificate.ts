import { defineDocument } from './document.ts';
import { objectIn } from './object-in.ts';

/** The certificate that the API server, or a load balancer before the API server, shows to this program. */
export interface ApiServerCertificate {
  readonly subject: string;
  readonly issuer: string;
  /** The host names and IP addresses for which the certificate is valid. */
  readonly names: readonly string[];
  /** When the certificate begins and ends (RFC 3339). */
  readonly begins: string;
  readonly ends: string;
}

/** The certificate of the connection over which the run reads the cluster. It is public, and needs no permission. */
export const ApiServerCertificate = defineDocument<Record<never, never>, ApiServerCertificate>()({
  id: 'certificate',
  capability: 'api',
  format: 'json',
  budget: 1,
  // There is only one such document, so it needs no name.
  name: () => '',
  decode: ({ json }, unseen) => {
    const { subject, issuer, names, begins, ends } = objectIn(json) as Partial<ApiServerCertificate>;
    const hasTimes = [begins, ends].every(time => !Number.isNaN(Date.parse(time ?? '')));
    if (!hasTimes || begins === undefined || ends === undefined || !Array.isArray(names))
      return unseen('malformed', 'expected the names and the validity period of a certificate');
    return { subject: subject ?? '', issuer: issuer ?? '', names, begins, ends };
  },
});
