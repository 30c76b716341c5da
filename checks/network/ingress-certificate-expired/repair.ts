import { type Ingress, Secret } from 'kubefault/resources';
import { command, input, jsonPatch, misspelt, type Reader, type Repair } from 'kubefault/sdk';

export function writeCertificate({ metadata: { namespace = '' } }: Ingress, secret: string): Repair {
  const files = command`--cert=${input('CHAIN_FILE')} --key=${input('KEY_FILE')}`;
  return {
    fix: command`kubectl create secret tls ${secret} -n ${namespace} ${files} --dry-run=client -o yaml | kubectl apply -f -`,
  };
}

/** Lets the Ingress use the TLS Secret with a similar name, if there is such a Secret. */
export function correctName(ingress: Ingress, secret: string, { list }: Pick<Reader<typeof Secret>, 'list'>): Repair {
  const secrets = list(Secret, { namespace: ingress.metadata.namespace }).filter(
    ({ type }) => type === 'kubernetes.io/tls',
  );
  const value = misspelt(
    secret,
    secrets.map(({ metadata }) => metadata.name),
  );
  if (value === undefined) return writeCertificate(ingress, secret);
  const operations = (ingress.spec?.tls ?? []).flatMap(({ secretName }, i) =>
    secretName === secret ? ({ op: 'replace', path: ['spec', 'tls', i, 'secretName'], value } as const) : [],
  );
  return { fix: jsonPatch(ingress, ...operations) };
}
