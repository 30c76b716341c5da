import type { WebSocket } from 'undici';
import type { Interval } from '../../evidence/interval.ts';
import type { ApiClient } from './api-client.ts';

/** Each message begins with the number of its channel. */
export const channels = { stdin: 0, stdout: 1, stderr: 2, status: 3 } as const;

/** Kubernetes before v1.30 speaks only the older protocol. The messages are the same. */
const protocols = ['v5.channel.k8s.io', 'v4.channel.k8s.io'];

/**
 * Opens a connection to a container through the API server. `subresource` is `exec` or `attach`.
 * https://kubernetes.io/docs/reference/generated/kubernetes-api/v1.34/#connect-get-connect-requests-to-exec-of-pod-v1-core
 *
 * @throws ApiFailure if the server refuses the connection
 */
export async function openContainerSocket(
  client: ApiClient,
  { namespace, pod }: { readonly namespace: string; readonly pod: string },
  subresource: 'exec' | 'attach',
  query: URLSearchParams,
): Promise<{ readonly socket: WebSocket; readonly at: Interval }> {
  const [inNamespace, name] = [namespace, pod].map(encodeURIComponent);
  const path = `/api/v1/namespaces/${inNamespace}/pods/${name}/${subresource}?${query}`;
  // A WebSocket does not say why it was refused. So a plain request comes first, which never reaches the container.
  const { at } = await client.getText(path, { isAnswer: ({ status }) => status === 400, node: undefined });
  const socket = await client.openWebSocket(path, protocols);
  socket.binaryType = 'arraybuffer';
  return { socket, at };
}
