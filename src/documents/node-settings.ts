import type { X509Certificate } from 'node:crypto';
import { Malformed } from '../resources/malformed.ts';
import { parseCertificates } from '../resources/pem-certificates.ts';
import { defineDocument } from './document.ts';
import { assertMachine, linesOfMachine, machinePods, type NodeMachineKey } from './node-machine.ts';
import { objectIn } from './object-in.ts';

/**
 * Sets `$arguments` to the command line of the running kubelet, one flag a line, and `$config` to its configuration
 * file. If the kubelet does not run, the path of kubeadm counts.
 */
const findKubelet = [
  'pid=$(systemctl show -p MainPID kubelet | cut -d= -f2); [ -n "$pid" ] || pid=0',
  `arguments=$(tr '\\0' ' ' < /proc/$pid/cmdline | sed 's/ --/\\n--/g')`,
  `flag() { echo "$arguments" | sed -n "s/^--$1[= ]\\([^ ]*\\).*/\\1/p" | tail -n 1; }`,
  'config=$(flag config); [ -n "$arguments" ] || config=/var/lib/kubelet/config.yaml',
];

/** Selects the table nat. The flag `-t` would load a kernel module if the table does not exist. */
const natTable = "sed -n '/^[*]nat/,/^COMMIT/p'";

/** Prints `address:port` for each rule of a Service. */
const serviceRules = (save: string): string =>
  `${save} | ${natTable} | sed -n 's/^-A KUBE-SERVICES -d \\([0-9a-f.:]*\\).* --dport \\([0-9]*\\) .*/\\1:\\2/p'`;

/** Prints how many chains kube-proxy has created for Services, or nothing if the rules cannot be read. */
const serviceChains = (save: string): string =>
  `rules=$(${save}) && echo "$rules" | ${natTable} | grep -c '^:KUBE-SERVICES'`;

/**
 * The commands that run on the machine of a Node, each below the name of its output. The commands only read, and print
 * no password and no key.
 */
export const nodeCommands = {
  forwarding: 'cat /proc/sys/net/ipv4/ip_forward',
  forwardingIPv6: 'cat /proc/sys/net/ipv6/conf/all/forwarding',
  bridgeFilter: 'cat /proc/sys/net/bridge/bridge-nf-call-iptables',
  ports: 'cat /proc/sys/net/ipv4/ip_local_port_range',
  reservedPorts: 'cat /proc/sys/net/ipv4/ip_local_reserved_ports',
  sockets: 'cat /proc/net/sockstat',
  /** The highest number of TCP connections to one address and port. */
  connectionsToOnePeer:
    "cat /proc/net/tcp /proc/net/tcp6 | awk '$3 !~ /:0000$/ && ++n[$3] > most { most = n[$3] } END { print most }'",
  swap: 'cat /proc/swaps',
  /** Some fields of the file and of its drop-ins, in YAML or JSON. If a field is repeated, the last line counts. */
  kubeletConfig: `for file in "$config" $(find "$(flag config-dir)" -name '*.conf' | sort); do sed 's/#.*//' "$file" | tr -d "\\"'" | grep -oE '(kind|cgroupDriver|failSwapOn|staticPodPath) *: *[^ ,}]+'; done`,
  kubeletConfigChanged: 'stat -c %Y "$config"',
  /** The flags of the running kubelet that replace these fields. */
  kubeletArguments: `echo "$arguments" | grep -E '^--(cgroup-driver|fail-swap-on|pod-manifest-path)'`,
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
    "grep -rhE --include='*.list' --include='*.sources' --include='*.repo' '^(deb|URIs|baseurl).*(kubernetes|k8s)' /etc/apt/sources.list /etc/apt/sources.list.d /etc/yum.repos.d",
  serviceChains: serviceChains('iptables-save'),
  serviceRules: serviceRules('iptables-save'),
  serviceChainsIPv6: serviceChains('ip6tables-save'),
  serviceRulesIPv6: serviceRules('ip6tables-save'),
} as const;

export interface KubeletCertificate {
  /** The common name: `system:node:worker-1`. */
  readonly name: string;
  readonly organization: string;
  readonly issuer: string;
  /** Did an authority of the cluster sign the certificate? Undefined: the Node has no certificate of an authority. */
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
  `{ ${findKubelet.join('; ')}; } 2>/dev/null`,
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
  machineCommands: [...findKubelet, ...Object.values(nodeCommands)],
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

/** During a rotation, the cluster has two authorities. Intermediate authorities follow the kubelet's certificate. */
function certificateOf(pem: string, authorities: string | undefined): KubeletCertificate {
  const [certificate, ...intermediates] = requireCertificates(pem);
  const { subject, issuer } = certificate;
  const valuesOf = (field: string): readonly string[] =>
    subject.split(/\n| \+ /).flatMap(part => (part.startsWith(`${field}=`) ? part.slice(field.length + 1) : []));
  const groups = valuesOf('O');
  return {
    name: valuesOf('CN')[0] ?? '',
    organization: groups.find(group => group === 'system:nodes') ?? groups[0] ?? '',
    issuer: issuer.replaceAll('\n', ', '),
    ...(authorities && { isTrusted: isSigned(certificate, intermediates, requireCertificates(authorities)) }),
  };
}

function isSigned(
  certificate: X509Certificate,
  [next, ...rest]: readonly X509Certificate[],
  authorities: readonly X509Certificate[],
): boolean {
  if (authorities.some(({ publicKey }) => certificate.verify(publicKey))) return true;
  return next !== undefined && certificate.verify(next.publicKey) && isSigned(next, rest, authorities);
}

/** @throws Malformed */
function requireCertificates(pem: string): readonly [X509Certificate, ...X509Certificate[]] {
  const { certificates, isDamaged } = parseCertificates(pem);
  const [first, ...others] = certificates;
  if (!first || isDamaged) throw new Malformed('expected certificates of the kubelet and of the cluster');
  return [first, ...others];
}
