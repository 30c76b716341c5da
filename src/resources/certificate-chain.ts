import type { X509Certificate } from 'node:crypto';
import { parseCertificates, timestampOf } from './pem-certificates.ts';

/** When a certificate is valid. Times are RFC 3339. */
export interface Validity {
  readonly notBefore: string;
  readonly notAfter: string;
}

/** Real chains have up to four certificates. The limit keeps the search short in a large bundle. */
const longestChain = 10;

/**
 * The validity of the first certificate of a PEM text, and then of each intermediate certificate above it. Roots and
 * certificates outside of the chain are left out, because clients ignore them. Empty: the text has no certificate, or a
 * damaged certificate. Never throws.
 */
export function validityOfChain(pem: string): readonly Validity[] {
  const { certificates, isDamaged } = parseCertificates(pem);
  if (isDamaged) return [];
  try {
    return chainOf(certificates).map(({ validFrom, validTo }) => ({
      notBefore: timestampOf(validFrom),
      notAfter: timestampOf(validTo),
    }));
  } catch {
    // A certificate can be parsed, and still have an invalid time or key.
    return [];
  }
}

function chainOf([leaf, ...others]: readonly X509Certificate[]): readonly X509Certificate[] {
  // A bundle can have an issuer twice, before and after its renewal. Clients need only the valid certificate.
  const latestFirst = others.toSorted((a, b) => Date.parse(b.validTo) - Date.parse(a.validTo));
  const chain: X509Certificate[] = [];
  let next = leaf;
  while (next && chain.length < longestChain) {
    const current = next;
    chain.push(current);
    const issuer = latestFirst.find(other => !chain.includes(other) && current.checkIssued(other));
    next = issuer && !isSelfSigned(issuer) ? issuer : undefined;
  }
  return chain;
}

const isSelfSigned = (certificate: X509Certificate): boolean =>
  certificate.subject === certificate.issuer && certificate.verify(certificate.publicKey);
