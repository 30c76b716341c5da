import type { ConfigMap, Pod } from 'kubefault/resources';
import {
  asText,
  command,
  inOrder,
  isInCidr,
  kubeadmConfig,
  kubeadmEndpoints,
  kubeadmPhase,
  member,
  onNode,
  type Reader,
  type Repair,
} from 'kubefault/sdk';

const pki = '/etc/kubernetes/pki';

/** Lets kubeadm issue the certificate again. kubeadm keeps files that exist, so the command moves the old files aside. */
export function repairOf(
  address: string,
  { get, list }: Pick<Reader<typeof ConfigMap | typeof Pod>, 'get' | 'list'>,
): Repair | undefined {
  const issue = kubeadmPhase({ list }, 'certs apiserver');
  if (issue?.node === undefined) return undefined;
  const config = kubeadmConfig({ get });
  const [range = ''] = asText(member(config, 'networking', 'serviceSubnet')).split(',');
  if (!isInCidr(address, range) || member(config, 'certificatesDir') !== pki) return undefined;
  // kubeadm needs the key of the CA and the configuration to replace the files.
  const guard = command`test -f ${pki}/ca.key && kubectl --kubeconfig /etc/kubernetes/admin.conf get configmap kubeadm-config -n kube-system`;
  const moveAside = command`mv --backup=numbered ${pki}/apiserver.crt ${pki}/apiserver.key /root/`;
  return {
    fix: inOrder(onNode(issue.node, guard), moveAside, issue),
    warning: 'The new certificate has further names only if apiServer.certSANs of ConfigMap kubeadm-config lists them.',
    advice: kubeadmEndpoints({ list }).length > 1 ? 'Each control plane Node has a certificate of its own.' : undefined,
  };
}
