import { X509Certificate } from 'node:crypto';

/** The certificates of a PEM text, in their order. Other blocks, such as keys, are ignored. */
export interface PemCertificates {
  readonly certificates: readonly X509Certificate[];
  /** The text also has a certificate that is cut off or cannot be parsed. */
  readonly isDamaged: boolean;
}

/** Never throws. */
export function parseCertificates(pem: string): PemCertificates {
  const blocks = pem.match(/-----BEGIN CERTIFICATE-----[^-]*(?:-----END CERTIFICATE-----)?/g) ?? [];
  const certificates = blocks.flatMap(block => {
    try {
      return new X509Certificate(block);
    } catch {
      return [];
    }
  });
  return { certificates, isDamaged: certificates.length < blocks.length };
}

/** Converts `validFrom` or `validTo` of a certificate to RFC 3339. */
export const timestampOf = (time: string): string => new Date(time).toISOString().replace('.000Z', 'Z');
