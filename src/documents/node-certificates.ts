import { X509Certificate } from 'node:crypto';
import { Malformed } from '../resources/malformed.ts';
import { defineDocument, type Unseen } from './document.ts';
import { assertMachine, linesOfMachine, machinePods, type NodeMachineKey } from './node-machine.ts';
import { objectIn } from './object-in.ts';

/** A certificate that was found on the machine of a Node. */
export interface NodeCertificate {
  /** The file that contains the certificate: a certificate file or a kubeconfig. */
  readonly file: string;
  readonly subject: string;
  /** When the certificate expires (RFC 3339). */
  readonly ends: string;
  /** True for the certificate of a certificate authority. */
  readonly isAuthority: boolean;
}

export type FoundCertificates = readonly NodeCertificate[] & {
  /** Only a privileged Pod could read the machine, and the user does not allow such Pods. Reading an item is a gap. */
  readonly needsPrivilegedPods?: true;
};

/**
 * The certificates that kubeadm creates on a control plane Node, and the client certificates in its kubeconfigs. The
 * same folders and files contain private keys. Only certificates leave the machine.
 * https://kubernetes.io/docs/setup/best-practices/certificates/
 */
export const NodeCertificates = defineDocument<NodeMachineKey, FoundCertificates>()({
  id: 'node/certificates',
  capability: 'node-access',
  format: 'json',
  alsoNeeds: machinePods,
  machineCommands: [
    'cat /etc/kubernetes/pki/*.crt /etc/kubernetes/pki/etcd/*.crt',
    "sed -n 's/^ *client-certificate-data: *//p' /etc/kubernetes/*.conf",
  ],
  budget: 100,
  name: ({ node }) => node,
  command: ({ node, providerID }) => ({ node, providerID, script, answer: answerOf }),
  answers: ({ status }) => status === 403,
  decode: ({ json, status }, unseen, key) => {
    if (status !== 200) return outOfReach(unseen);
    const { machine, certificates } = objectIn(json) as ReturnType<typeof answerOf>;
    assertMachine(machine, key);
    if (!Array.isArray(certificates)) return unseen('malformed', 'expected a list of certificates');
    for (const { file, subject, ends, isAuthority } of certificates)
      if (Number.isNaN(Date.parse(ends)) || !file || typeof subject !== 'string' || typeof isAuthority !== 'boolean')
        throw new Malformed(`expected file, subject, ends and isAuthority of a certificate, found ${file}: ${ends}`);
    return certificates;
  },
});

/** The list is not empty, so that a check that ignores `needsPrivilegedPods` cannot pass. */
const outOfReach = (unseen: Unseen): FoundCertificates =>
  Object.defineProperties<FoundCertificates>([], {
    needsPrivilegedPods: { value: true },
    0: { get: () => unseen('not-allowed', 'can only be read with --allow privileged-pods') },
  });

/** Prints the id of the machine, then a line `<file> <base64>` for each certificate, then `end`. */
const script = `
certificates() {
  while read -r line; do
    case "$line" in
      *'BEGIN CERTIFICATE'*) block= inside=1 ;;
      *'END CERTIFICATE'*) echo "$1 $block"; inside= ;;
      *) [ -z "$inside" ] || block="$block$line" ;;
    esac
  done < "$1" || exit 1
}
echo "machine $(cat /etc/machine-id)"
for file in /etc/kubernetes/pki/*.crt /etc/kubernetes/pki/etcd/*.crt; do
  [ ! -e "$file" ] || certificates "$file"
done
for file in admin super-admin controller-manager scheduler; do
  file="/etc/kubernetes/$file.conf"
  [ -e "$file" ] || continue
  sed -n "s#^ *client-certificate-data: *#$file #p" "$file" || exit 1
  for named in $(sed -n 's#^ *client-certificate: *##p' "$file"); do certificates "$named"; done
done
echo end
`;

/**
 * Parses the output of the script.
 *
 * @throws Malformed if the output is incomplete or comes from something else.
 */
function answerOf(output: string): { readonly machine: string; readonly certificates: readonly NodeCertificate[] } {
  const { machine, lines } = linesOfMachine(output);
  return { machine, certificates: lines.map(certificateOf) };
}

/** Parses a line `<file> <base64>` of the script. */
function certificateOf(line: string): NodeCertificate {
  const [file = '', base64 = ''] = line.split(' ');
  const bytes = Buffer.from(base64, 'base64');
  try {
    // In a kubeconfig, the base64 contains PEM text. If this text is a chain, the certificate of the client comes
    // first.
    const certificate = new X509Certificate(bytes);
    const { subject, validTo, ca } = certificate;
    return { file, subject: subject.replaceAll('\n', ', '), ends: new Date(validTo).toISOString(), isAuthority: ca };
  } catch {
    throw new Malformed(`${file}: expected a certificate`);
  }
}
