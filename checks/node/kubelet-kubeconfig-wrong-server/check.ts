import { NodeSettings } from 'kubefault/documents';
import { ConfigMap, EndpointSlice, Node } from 'kubefault/resources';
import {
  canonicalHost,
  defineCheck,
  hostWithPort,
  inOrder,
  isControlPlaneNode,
  type Repair,
  replaceInFile,
  restartUnit,
  settingsOfMachine,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every kubelet has the address of the API server in its kubeconfig',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/setup/best-practices/certificates/#configure-certificates-for-user-accounts',
  subject: Node,
  ignores: ['being-deleted'],
  reads: [ConfigMap, EndpointSlice],
  documents: [NodeSettings],
  keeps: ['ConfigMap kube-public/cluster-info data.kubeconfig'],
  options: {
    localServers: {
      description: 'Hosts of proxies on the Node that forward to the API server',
      type: 'array',
      items: { type: 'string' },
      default: ['127.0.0.1', '::1', 'localhost'],
    },
  },
  messages: {
    unknown: 'has server {server} in the kubeconfig of its kubelet, but the API server is at {known}',
  },
  repair: 'Correct the server in /etc/kubernetes/kubelet.conf on Node {object.name}, then restart the kubelet.',

  examine(node, { cannotTell, derive, get, list, options, read, report, skip }) {
    const info = get(ConfigMap, { namespace: 'kube-public', name: 'cluster-info' })?.data?.['kubeconfig'];
    const [, published] = /^\s*server:\s*"?(https?:\/\/[^\s"]+)/m.exec(info ?? '') ?? [];
    if (!published || !URL.canParse(published))
      return skip('ConfigMap kube-public/cluster-info has no address of the API server');
    const settings = settingsOfMachine(node, { cannotTell, derive, read, skip });
    if (!settings) return;
    const server = settings.kubeletServer?.replaceAll('"', '');
    if (!server) return skip('has no kubeconfig in the path of kubeadm');
    if (!URL.canParse(server)) return cannotTell('the server in its kubelet.conf could not be read');
    const slices = list(EndpointSlice, {
      namespace: 'default',
      labels: { matchLabels: { 'kubernetes.io/service-name': 'kubernetes' } },
    });
    const localServers: readonly string[] = options.localServers;
    if (localServers.map(canonicalHost).includes(canonicalHost(new URL(server).hostname)))
      return skip('reaches the API server through a local proxy');
    const port = slices[0]?.ports?.[0]?.port ?? portOf(published);
    const addresses = slices.flatMap(({ endpoints }) => endpoints ?? []).flatMap(({ addresses }) => addresses ?? []);
    const known = [hostOf(published), ...addresses.map(address => hostWithPort(address, port))];
    if (known.includes(hostOf(server))) return;
    // The endpoints have one IP family, and lack an API server that restarts.
    const ofControlPlane = list(Node)
      .filter(isControlPlaneNode)
      .flatMap(({ status }) => status?.addresses ?? []);
    if (!ofControlPlane.some(({ address = '' }) => hostWithPort(address, port) === hostOf(server)))
      report('unknown', { server, known: known.join(' or ') }, { repair: () => setServer(node, server, published) });
  },
});

/** The port of a URL, even if the port is the default. */
const portOf = (url: string): string => new URL(url).port || (url.startsWith('http:') ? '80' : '443');

const hostOf = (url: string): string => hostWithPort(new URL(url).hostname, portOf(url));

function setServer({ metadata: { name } }: Node, server: string, published: string): Repair {
  const edit = replaceInFile(name, '/etc/kubernetes/kubelet.conf', server, published);
  const warning =
    'Uses the address in ConfigMap kube-public/cluster-info. If the API server has moved, that address is outdated.';
  return { fix: inOrder(edit, restartUnit(name, 'kubelet')), warning };
}
