import { defineDocument } from './document.ts';
import { kubeletRequest, type NodeKey } from './kubelet-request.ts';
import { messageIn } from './object-in.ts';

export interface KubeProxyHealth {
  /** `refused`: nothing listens on the port. */
  readonly state: 'healthy' | 'unhealthy' | 'refused';
  readonly text: string;
}

/**
 * Does kube-proxy on a Node keep the rules for Services up to date? The answer of its path `/livez`.
 * https://kubernetes.io/docs/reference/networking/virtual-ips/
 */
export const KubeProxyLivez = defineDocument<NodeKey, KubeProxyHealth>()({
  id: 'nodes/kube-proxy livez',
  ...kubeletRequest('livez'),
  request: ({ node }) => `/api/v1/nodes/${encodeURIComponent(node)}:10256/proxy/livez`,
  format: 'text',
  answers: ({ status, text }) => status === 503 && (text.includes('lastUpdated') || refused.test(text)),
  decode: ({ status, text }) => ({
    state: status === 200 ? 'healthy' : refused.test(text) ? 'refused' : 'unhealthy',
    text: messageIn(text),
  }),
});

const refused = /error trying to reach service: .*connection refused/;
