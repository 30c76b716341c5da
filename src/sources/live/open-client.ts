import { failure, type KubefaultError } from '../../errors.ts';
import type { Interval } from '../../evidence/interval.ts';
import { ApiClient, type ClientOptions } from './api-client.ts';
import { ApiFailure } from './api-failure.ts';
import { type Connection, loadConnection } from './connection.ts';
import type { KubeconfigOptions } from './kubeconfig.ts';

/** A client whose API server has answered. */
export interface OpenedClient extends Pick<Connection, 'server' | 'context'> {
  readonly client: ApiClient;
  readonly connection: Connection;
  /** The version of the API server: `v1.34.3`. */
  readonly version: string;
  /** When the API server answered, by its own clock. */
  readonly at: Interval;
}

/**
 * Connects to the cluster of a kubeconfig and asks for its version.
 *
 * @throws KubefaultError if there is no answer, if the credentials are refused, or if the server is not a Kubernetes
 */
export async function openClient(
  options: KubeconfigOptions & ClientOptions,
  connection = loadConnection(options),
): Promise<OpenedClient> {
  const client = new ApiClient(connection, options);
  try {
    const { server, context } = connection;
    return { client, connection, server, context, ...(await askVersion(client, connection)) };
  } catch (error) {
    await client.close();
    throw error;
  }
}

/** Does an error of `openClient` mean that no API server answers? A load balancer without one answers 502 to 504. */
export const isOutage = ({ code, message }: KubefaultError): boolean =>
  code === 'ERR_UNREACHABLE' || (code === 'ERR_NO_CLUSTER' && /status 50[2-4]$/.test(message));

/** Asks for the version of the API server. A failure here means that the cluster cannot be read at all. */
async function askVersion(
  client: ApiClient,
  { server, context, proxy }: Connection,
): Promise<Pick<OpenedClient, 'version' | 'at'>> {
  try {
    const { json, at } = await client.getFirstJson('/version');
    const version = (json as { gitVersion?: unknown } | null)?.gitVersion;
    if (typeof version === 'string') return { version, at };
    throw failure('ERR_NO_CLUSTER', { server, context, found: 'JSON without it' });
  } catch (error) {
    if (!(error instanceof ApiFailure)) throw error;
    if (error.status === 401) throw failure('ERR_UNAUTHENTICATED', { server, context });
    // Some server answered, but not as Kubernetes does. With status 200, the answer was no JSON.
    if (error.status !== undefined)
      throw failure('ERR_NO_CLUSTER', {
        server,
        context,
        found: error.status === 200 ? error.message.replace(/^.*found /, '') : `status ${error.status}`,
      });
    // The URL of the proxy can contain a password. The host cannot.
    const through = proxy === undefined ? '' : ` (through the proxy ${new URL(proxy).host})`;
    throw failure('ERR_UNREACHABLE', { server, context, reason: `${error.message}${through}` });
  }
}
