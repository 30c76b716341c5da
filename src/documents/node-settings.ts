import { X509Certificate } from 'node:crypto';
import { Malformed } from '../resources/malformed.ts';
import { defineDocument } from './document.ts';
import { assertMachine, linesOfMachine, machinePods, type NodeMachineKey } from './node-machine.ts';
import { objectIn } from './object-in.ts';

/**
 * The commands that run on the machine of a Node, each below the name of its output. The commands only read, and print
 * no password and no key.
 */
export const nodeCommands = {
  forwarding: 'cat /proc/sys/net/ipv4/ip_forward',
  bridgeFilter: 'cat /proc/sys/net/bridge/bridge-nf-call-iptables',
  ports: 'cat /proc/sys/net/ipv4/ip_local_port_range',
  reservedPorts: 'cat /proc/sys/net/ipv4/ip_local_reserved_ports',
  sockets: 'cat /proc/net/sockstat',
  swap: 'cat /proc/swaps',
  kubeletConfig: "grep -E '^(cgroupDriver|failSwapOn|staticPodPath):' /var/lib/kubelet/config.yaml",
  kubeletConfigChanged: 'stat -c %Y /var/lib/kubelet/config.yaml',
  kubeletFlags: "grep -hs '^KUBELET' /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet /etc/sysconfig/kubelet",
  kubeletVersion: 'kubelet --version',
  kubeletServer: "sed -n 's/^ *server: *//p' /etc/kubernetes/kubelet.conf",
  kubeletCertificate: "sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' /var/lib/kubelet/pki/kubelet-client-current.pem",
  authority: 'cat /etc/kubernetes/pki/ca.crt',
  kubeletErrors:
    "journalctl -u kubelet --since '-90 seconds' -o cat --no-pager | grep -E 'manifest file|Unable to read config path|kubelet config(uration)? file|validate kubelet configuration|parse kubelet flag|unknown flag|cgroup driver|lenient decoding|swap on' | tail -n 5",
  units:
    'TZ=UTC systemctl show -p Id,LoadState,ActiveState,Result,UnitFileState,NeedDaemonReload,ActiveEnterTimestamp etcd kube-apiserver kube-controller-manager kube-scheduler kubelet',
  manifests: 'ls /etc/kubernetes/manifests',
  runtimeCgroups: 'containerd config dump | grep SystemdCgroup',
  packageSources:
    "grep -rhE '^(deb|baseurl).*(kubernetes|k8s)' /etc/apt/sources.list /etc/apt/sources.list.d /etc/yum.repos.d",
  /** How many chains kube-proxy has created for Services. Other modes than iptables have none. */
  serviceChains: "iptables-save -t nat | grep -c '^:KUBE-SERVICES'",
  serviceRules:
    "iptables-save -t nat | sed -n 's/^-A KUBE-SERVICES -d \\([0-9.]*\\).* --dport \\([0-9]*\\) .*/\\1:\\2/p'",
} as const;

export interface KubeletCertificate {
  /** The common name: `system:node:worker-1`. */
  readonly name: string;
  readonly organization: string;
  readonly issuer: string;
  /** Did the authority of the cluster sign the certificate? Undefined: the Node has no certificate of the authority. */
  readonly isTrusted?: boolean;
}

/** The output of the commands. A field is absent if its command found nothing. */
export type NodeSettings = {
  readonly [N in Exclude<keyof typeof nodeCommands, 'authority' | 'kubeletCertificate'>]?: string;
} & { readonly certificate?: KubeletCertificate };

/** Prints the id of the machine, then each output below a line with its name, then `end`. */
const script = [
  'export SYSTEMD_IGNORE_CHROOT=1',
  'echo "machine $(cat /etc/machine-id)"',
  // A space before each line tells the output from the names.
  ...Object.entries(nodeCommands).map(([name, command]) => `echo ${name}; { ${command}; } 2>/dev/null | sed 's/^/ /'`),
  'echo end',
].join('\n');

/**
 * Settings of the machine of a Node, of its kernel and of its kubelet. Undefined: only a privileged Pod could read the
 * machine, and the user does not allow such Pods.
 */
export const NodeSettings = defineDocument<NodeMachineKey, NodeSettings | undefined>()({
  id: 'node/settings',
  capability: 'node-access',
  format: 'json',
  alsoNeeds: machinePods,
  machineCommands: Object.values(nodeCommands),
  budget: 100,
  name: ({ node }) => node,
  command: ({ node, providerID }) => ({ node, providerID, script, answer: answerOf }),
  answers: ({ status }) => status === 403,
  decode: ({ json, status }, _, key) => {
    if (status !== 200) return undefined;
    const { machine, ...settings } = objectIn(json) as ReturnType<typeof answerOf>;
    assertMachine(machine, key);
    const { certificate } = settings;
    if (certificate && [certificate.name, certificate.organization, certificate.issuer].includes(undefined as never))
      throw new Malformed('expected name, organization and issuer of a certificate');
    return settings;
  },
});

/**
 * Parses the output of the script.
 *
 * @throws Malformed if the output is incomplete or comes from something else.
 */
function answerOf(output: string): NodeSettings & { readonly machine: string } {
  const { machine, lines } = linesOfMachine(output);
  const texts: Record<string, string> = {};
  let name = '';
  for (const line of lines)
    if (!line.startsWith(' ')) name = line;
    else texts[name] = texts[name] === undefined ? line.slice(1) : `${texts[name]}\n${line.slice(1)}`;
  const { authority, kubeletCertificate, ...settings }: Partial<Record<keyof typeof nodeCommands, string>> = texts;
  return {
    machine,
    ...settings,
    ...(kubeletCertificate !== undefined && { certificate: certificateOf(kubeletCertificate, authority) }),
  };
}

function certificateOf(pem: string, authority: string | undefined): KubeletCertificate {
  try {
    const certificate = new X509Certificate(pem);
    const { subject, issuer } = certificate;
    const fieldOf = (name: string): string => new RegExp(`^${name}=(.*)$`, 'm').exec(subject)?.[1] ?? '';
    return {
      name: fieldOf('CN'),
      organization: fieldOf('O'),
      issuer: issuer.replaceAll('\n', ', '),
      ...(authority && { isTrusted: certificate.verify(new X509Certificate(authority).publicKey) }),
    };
  } catch {
    throw new Malformed('expected certificates of the kubelet and of the cluster');
  }
}
