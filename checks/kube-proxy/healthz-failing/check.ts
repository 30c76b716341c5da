import { KubeProxyLivez } from 'kubefault/documents';
import { ConfigMap, DaemonSet, Node, Pod } from 'kubefault/resources';
import {
  changeProxy,
  defineCheck,
  excerpt,
  isUnready,
  lineOfField,
  type Reader,
  type Repair,
  replaceInConfigMap,
  restartProxyPod,
  toRef,
} from 'kubefault/sdk';

const own = { kind: 'ConfigMap', namespace: 'kube-system', name: 'kube-proxy' } as const;

/** Sets healthzBindAddress back to its default, which is port 10256 of all addresses. */
function openHealthz({ get }: Pick<Reader<typeof ConfigMap | typeof DaemonSet>, 'get'>): Repair | undefined {
  const line = lineOfField(get(ConfigMap, own)?.data?.['config.conf'] ?? '', 'healthzBindAddress');
  const set = get(DaemonSet, own);
  if (!line || !set || /: +["']?(?:0\.0\.0\.0(?::10256)?)?["']?$/.test(line.text)) return undefined;
  const warning = 'Opens port 10256 on all addresses of the Nodes, and replaces the kube-proxy Pods.';
  return { ...changeProxy(set, replaceInConfigMap(own, line.text, line.start, '""')), warning };
}

export default defineCheck({
  version: 2,
  title: 'Every kube-proxy passes its health check',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/reference/networking/virtual-ips/',
  subject: Node,
  ignores: ['being-deleted'],
  reads: [Pod],
  documents: [KubeProxyLivez],
  enriches: [ConfigMap, DaemonSet],
  keeps: ['ConfigMap kube-system/kube-proxy data["config.conf"]'],
  grace: '15s',
  messages: {
    unhealthy: 'has an unhealthy kube-proxy that does not sync its rules: {text}',
    refused: {
      text: 'has a kube-proxy that does not listen on its healthz port 10256, which load balancers probe',
      repair: 'Set healthzBindAddress to 0.0.0.0:10256 in ConfigMap kube-system/kube-proxy, then restart kube-proxy.',
    },
  },
  repair: 'Correct the error in the log of kube-proxy, or restart kube-proxy on Node {object.name}.',
  causedBy: { 'kube-proxy/pod-not-running': 'same-node', 'kube-proxy/api-unreachable': 'same-node' },

  examine(node, { list, read, report, skip }) {
    if (isUnready(node)) return skip('is NotReady');
    const labels = { matchLabels: { 'k8s-app': 'kube-proxy' } };
    const [proxy] = list(Pod, { namespace: 'kube-system', node: node.metadata.name, labels });
    if (!proxy) return skip('has no kube-proxy Pod');
    const { state, text } = read(KubeProxyLivez, { node: node.metadata.name });
    if (state === 'unreachable') return skip('does not let the API server reach port 10256');
    const at = { related: [toRef(proxy)] };
    if (state === 'refused') report('refused', {}, { ...at, repair: openHealthz });
    else if (state === 'unhealthy')
      report('unhealthy', { text: excerpt(text) }, { ...at, repair: () => restartProxyPod(proxy) });
  },
});
