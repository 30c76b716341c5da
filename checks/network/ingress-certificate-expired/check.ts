import { Ingress, Secret } from 'kubefault/resources';
import { defineCheck, lastWritten, shifted } from 'kubefault/sdk';
import { correctName, writeCertificate } from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'Every TLS Secret of an Ingress has a certificate that is within its validity period',
  severity: 'high',
  profile: 'workloads',
  addedIn: '0.2.0',
  reference: 'https://kubernetes.io/docs/concepts/services-networking/ingress/#tls',
  subject: Ingress,
  ignores: ['being-deleted'],
  reads: [Secret],
  options: {
    minRemaining: {
      description: 'How long the certificate must remain valid. A third of its validity period is enough',
      type: 'string',
      format: 'duration',
      default: '168h',
    },
  },
  messages: {
    expired: 'uses Secret {secret}, whose {certificate} expired at {time}',
    notYetValid: 'uses Secret {secret}, whose {certificate} is not valid before {time}',
    unreadable: 'uses Secret {secret}, whose tls.crt has no PEM certificate or a damaged certificate',
    endsSoon: {
      text: 'uses Secret {secret}, whose certificate expires at {time}',
      severity: 'medium',
      isWarning: true,
    },
    // Some controllers have a suitable default certificate, or look in another namespace or under another key.
    noSecret: {
      text: 'uses Secret {secret} for TLS, which does not exist',
      severity: 'medium',
      confidence: 'suspected',
      repair: 'Create Secret {secret}, or correct secretName in the Ingress.',
    },
    noCertificate: {
      text: 'uses Secret {secret} for TLS, which has no key tls.crt',
      severity: 'medium',
      confidence: 'suspected',
    },
  },
  repair:
    'Write a valid certificate into Secret {secret}. If a controller such as cert-manager writes the Secret, repair the renewal there.',

  examine(ingress, { cannotTell, get, older, options, report, skip }) {
    const { metadata, spec } = ingress;
    const { namespace } = metadata;
    const names = new Set((spec?.tls ?? []).flatMap(({ secretName }) => secretName || []));
    if (names.size === 0) return skip('names no TLS Secret');
    for (const secret of names) {
      const found = get(Secret, { namespace, name: secret });
      const at = {
        key: secret,
        related: [{ kind: 'Secret', namespace, name: secret }],
        repair: () => writeCertificate(ingress, secret),
      };
      if (!found) {
        // An issuer such as cert-manager creates the Secret minutes after the Ingress.
        report(
          'noSecret',
          { secret },
          {
            ...at,
            since: lastWritten(metadata, 'spec'),
            grace: '15m',
            fields: ['secretName'],
            repair: reader => correctName(ingress, secret, reader),
          },
        );
        continue;
      }
      if (!found.validityOfChain) {
        // An older recording has no dates. Reading the masked value then makes the check inconclusive.
        const hasCertificate = (found.data?.['tls.crt'] ?? found.stringData?.['tls.crt']) !== undefined;
        // The API server requires tls.crt in a Secret of this type.
        if (hasCertificate || found.type === 'kubernetes.io/tls') cannotTell('uses a Secret whose tls.crt was removed');
        else report('noCertificate', { secret }, at);
        continue;
      }
      const chain = found.validityOfChain.map(({ notBefore, notAfter }, index) => ({
        notBefore,
        notAfter,
        certificate: index === 0 ? 'certificate' : 'intermediate certificate',
      }));
      const [leaf] = chain;
      const expired = chain.find(({ notAfter }) => older(notAfter, 0));
      const early = expired ? undefined : chain.find(({ notBefore }) => !older(notBefore, 0));
      if (!leaf) report('unreadable', { secret }, at);
      else if (expired) {
        const { certificate, notAfter: time } = expired;
        report('expired', { secret, certificate, time }, { ...at, since: time });
      } else if (early) report('notYetValid', { secret, certificate: early.certificate, time: early.notBefore }, at);
      else {
        // Issuers renew a short-lived certificate when a third of its validity period is left.
        const third = (Date.parse(leaf.notAfter) - Date.parse(leaf.notBefore)) / 3;
        const since = shifted(leaf.notAfter, -Math.min(options.minRemaining, third));
        if (older(since, 0)) report('endsSoon', { secret, time: leaf.notAfter }, { ...at, since });
      }
    }
  },
});
