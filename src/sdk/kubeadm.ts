import { ConfigMap } from '../resources/config-map.ts';
import { Pod } from '../resources/pod.ts';
import { type Command, command, onNode, type Repair } from './commands.ts';
import { parseYaml } from './parsing.ts';
import { isReady } from './pods.ts';
import type { Reader } from './reader.ts';

type PodReader = Pick<Reader<typeof Pod>, 'list'>;

/** kubeadm writes this annotation on the static Pod of each API server: `10.0.0.4:6443`. */
const endpointOf = ({ metadata }: Pod): string | undefined =>
  metadata.annotations?.['kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint'];

/** The API server that kubeadm has set up on this Node. Without a Node: the first that is Ready, or else the first. */
function apiServerOf({ list }: PodReader, node?: string): Pod | undefined {
  const servers = list(Pod, { namespace: 'kube-system' })
    .filter(pod => endpointOf(pod) !== undefined && (node === undefined || pod.spec?.nodeName === node))
    .toSorted((a, b) => a.metadata.name.localeCompare(b.metadata.name));
  return servers.find(isReady) ?? servers[0];
}

/** A control plane Node that kubeadm has set up. Undefined: the cluster is not of kubeadm. */
export const kubeadmNode = (reader: PodReader): string | undefined => apiServerOf(reader)?.spec?.nodeName;

/** The addresses and ports of the API servers that kubeadm has set up: `10.0.0.4:6443`. */
export const kubeadmEndpoints = ({ list }: PodReader): readonly string[] =>
  list(Pod, { namespace: 'kube-system' }).flatMap(pod => endpointOf(pod) ?? []);

/** The ClusterConfiguration of kubeadm. Undefined: the ConfigMap is missing or invalid. The check has to declare it under `keeps`. */
export function kubeadmConfig({ get }: Pick<Reader<typeof ConfigMap>, 'get'>): unknown {
  const configMap = get(ConfigMap, { namespace: 'kube-system', name: 'kubeadm-config' });
  const parsed = parseYaml(configMap?.data?.['ClusterConfiguration'] ?? '');
  return 'value' in parsed ? parsed.value : undefined;
}

/** Where a phase of kubeadm runs, and what the phase keeps. */
export interface PhaseOptions {
  /** The control plane Node whose files the phase writes. Undefined: any control plane Node. */
  readonly node?: string | undefined;
  /** `addon kube-proxy` writes the default configuration, because ConfigMap kube-proxy is missing or useless. */
  readonly resetsProxyConfig?: boolean;
}

/**
 * Runs a phase of `kubeadm init`, such as `addon coredns` or `control-plane scheduler`, with the settings of the cluster:
 * ConfigMap kubeadm-config, and the name and the address of the Node. The command needs an API server that answers, and
 * changes nothing without this ConfigMap. The phases `certs` and `kubeconfig` keep files that exist. The phases
 * `control-plane` and `etcd` overwrite the manifest. Undefined: kubeadm has set up no API server there.
 */
export function kubeadmPhase(reader: PodReader, phase: string, options: PhaseOptions = {}): Command | undefined {
  const server = apiServerOf(reader, options.node);
  const [, address, port] = /^\[?([\da-f.:]+?)\]?:(\d+)$/i.exec((server && endpointOf(server)) ?? '') ?? [];
  const node = server?.spec?.nodeName ?? '';
  // The name becomes part of a template.
  if (address === undefined || !/^[\w.-]+$/.test(node)) return undefined;
  // Without these values, kubeadm takes the hostname and the address of the default route.
  const local = JSON.stringify({
    apiVersion: `kubeadm.k8s.io/${/:v1\.([12]?\d|30)\./.test(server?.spec?.containers?.[0]?.image ?? '') ? 'v1beta3' : 'v1beta4'}`,
    kind: 'InitConfiguration',
    localAPIEndpoint: { advertiseAddress: address, bindPort: Number(port) },
    nodeRegistration: { name: node },
  });
  const keepsProxyConfig = phase === 'addon kube-proxy' && !options.resetsProxyConfig;
  const names = keepsProxyConfig ? ['kubeadm-config', 'kube-proxy'] : ['kubeadm-config'];
  // A missing key becomes `<no value>`, which kubeadm refuses. With jsonpath, kubeadm would use its defaults.
  const stored = keepsProxyConfig
    ? ['{{(index .items 0).data.ClusterConfiguration}}', '{{index (index .items 1).data "config.conf"}}']
    : ['{{.data.ClusterConfiguration}}'];
  const template = [...stored, local].join('{{"\\n---\\n"}}');
  const read = command`kubectl --kubeconfig /etc/kubernetes/admin.conf get configmap ${names} -n kube-system -o go-template=${template}`;
  return onNode(node, command`${read} | kubeadm init phase ${phase.split(' ')} --config /dev/stdin`);
}

/** Installs an add-on of kubeadm again: see `kubeadmPhase`. Undefined: the cluster is not of kubeadm. */
export function kubeadmAddon(
  reader: PodReader,
  addon: 'coredns' | 'kube-proxy',
  options: Pick<PhaseOptions, 'resetsProxyConfig'> = {},
): Repair | undefined {
  const fix = kubeadmPhase(reader, `addon ${addon}`, options);
  const ofProxy = options.resetsProxyConfig
    ? 'Resets the DaemonSet and the configuration of kube-proxy, including its mode, to the defaults of kubeadm.'
    : 'Resets the DaemonSet and the kubeconfig of kube-proxy to those of kubeadm. The configuration stays.';
  const ofDns =
    'Resets the Deployment, the Service and the ClusterRole of CoreDNS to those of kubeadm. A Corefile that you changed stays.';
  return fix && { fix, warning: addon === 'coredns' ? ofDns : ofProxy };
}

/**
 * Renews a certificate of kubeadm, such as `apiserver` or `scheduler.conf`, or `all`. The names in the certificates stay,
 * and a copy of /etc/kubernetes stays in /root. The command needs no API server.
 */
export const renewCertificates = (node: string, name: string): Command =>
  onNode(node, command`cp -aT --backup=numbered /etc/kubernetes /root/etc-kubernetes && kubeadm certs renew ${name}`);

/**
 * Ends the processes of static Pods on a Node, such as `kube-scheduler`. The kubelet starts them again. An etcd of a
 * workload has no file of /etc/kubernetes among its flags. Not every Node has crictl.
 */
export const restartStaticPods = (node: string, components: readonly string[]): Command =>
  onNode(node, command`pkill -f ${`^(${components.join('|')}) .*/etc/kubernetes/`}`);
