import type { KubeletConfiguration } from 'kubefault/documents';
import { editFile, inOrder, type Repair, restartUnit, setKubeletField } from 'kubefault/sdk';
import type { ClusterDns } from './facts.ts';

const warning = 'Restarts the kubelet. Running Pods keep their resolv.conf until you replace them.';

/** Corrects the configuration file that kubeadm writes for a kubelet. */
export function repairOf(
  node: string,
  message: string,
  { clusterDNS = [] }: KubeletConfiguration,
  dns: ClusterDns,
): Repair | undefined {
  const [zone, ...otherZones] = dns.zones;
  if (message === 'otherDomain')
    return zone && otherZones.length === 0 ? { fix: setKubeletField(node, 'clusterDomain', zone), warning } : undefined;
  const right = clusterDNS.filter(address => dns.accepted.includes(address));
  const addresses = JSON.stringify(right.length > 0 ? right : dns.addresses.slice(0, 1));
  const withoutItems = '/^clusterDNS:/,/^[a-zA-Z]/{/^ *- /d}';
  const edit = editFile(
    node,
    '/var/lib/kubelet/config.yaml',
    `${withoutItems}; /^clusterDNS:/d; /^kind:/a clusterDNS: ${addresses}`,
  );
  return { fix: inOrder(edit, restartUnit(node, 'kubelet')), warning };
}
