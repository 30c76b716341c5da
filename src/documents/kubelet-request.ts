import type { Permission } from './permission.ts';
import { wellFormed } from './well-formed.ts';

/** The key of documents that come from a kubelet. */
export interface NodeKey {
  readonly node: string;
}

/**
 * The fields that all documents of a kubelet share. The API server passes the request on to the kubelet. RBAC needs
 * the subresource nodes/proxy for every path. Only the kubelet itself distinguishes nodes/configz, nodes/healthz and
 * nodes/stats.
 * https://kubernetes.io/docs/reference/access-authn-authz/kubelet-authn-authz/
 */
export const kubeletRequest = (path: string) => ({
  capability: 'node-proxy' as const,
  permission: { group: '', resource: 'nodes/proxy', verb: 'get', clusterScoped: true } satisfies Permission,
  budget: 5_000,
  name: ({ node }: NodeKey) => node,
  request: ({ node }: NodeKey) => `/api/v1/nodes/${encodeURIComponent(wellFormed(node))}/proxy/${path}`,
});
