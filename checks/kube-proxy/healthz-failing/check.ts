import { KubeProxyLivez } from 'kubefault/documents';
import { Node, Pod } from 'kubefault/resources';
import { defineCheck, excerpt, isUnready, toRef } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'Every kube-proxy keeps its rules up to date',
  severity: 'medium',
  profile: 'platform',
  reference: 'https://kubernetes.io/docs/reference/networking/virtual-ips/',
  subject: Node,
  ignores: ['being-deleted'],
  reads: [Pod],
  documents: [KubeProxyLivez],
  grace: '15s',
  messages: {
    unhealthy: 'has a kube-proxy that does not keep its rules up to date: {text}',
    refused: {
      text: 'has a kube-proxy that does not listen on its health port 10256, which load balancers ask',
      repair: 'Set healthzBindAddress to 0.0.0.0:10256 in ConfigMap kube-system/kube-proxy, then restart kube-proxy.',
    },
  },
  repair: 'kubectl logs {pod} -n kube-system --tail=50  # says why. Then delete the Pod, and a new Pod starts',
  causedBy: { 'kube-proxy/pod-not-running': 'same-node', 'kube-proxy/api-unreachable': 'same-node' },

  examine(node, { list, read, report, skip }) {
    if (isUnready(node)) return skip('is not Ready');
    const labels = { matchLabels: { 'k8s-app': 'kube-proxy' } };
    const [proxy] = list(Pod, { namespace: 'kube-system', node: node.metadata.name, labels });
    if (!proxy) return skip('has no Pod of kube-proxy');
    const { state, text } = read(KubeProxyLivez, { node: node.metadata.name });
    const at = { related: [toRef(proxy)] };
    const data = { text: excerpt(text), pod: proxy.metadata.name };
    if (state === 'refused') report('refused', {}, at);
    else if (state === 'unhealthy') report('unhealthy', data, at);
  },
});
