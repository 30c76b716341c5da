import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { parseCertificates } from '../../../resources/pem-certificates.ts';
import { isLoopback } from '../../../sdk/parsing.ts';
import type { Connection } from '../connection.ts';

/** The machine of a control plane Node. */
export interface Machine {
  readonly node: string;
  /** The state of the container that is this Node, if the container does not run. */
  readonly stopped?: string;
  /** Runs a shell script with these arguments, and returns its output. */
  readonly run: (script: string, args?: readonly string[]) => Promise<string>;
}

export interface FoundMachines {
  readonly machines: readonly Machine[];
  readonly stoppedBalancer?: string;
}

type Target = Pick<Connection, 'server' | 'context' | 'proxy' | 'authority'>;

/** Finds the control plane Nodes of a cluster without its API server. Undefined: no such Node can be reached from here. */
export const findMachines = async (target: Target, signal: AbortSignal): Promise<FoundMachines | undefined> =>
  (await kindMachines(target, signal)) ?? (isControlPlaneOf(target) ? thisMachine(signal) : undefined);

/** Runs a program without a shell. */
async function output(program: string, args: readonly string[], signal: AbortSignal): Promise<string> {
  const { stdout } = await promisify(execFile)(program, args, { timeout: 15_000, signal, maxBuffer: 16 * 1024 ** 2 });
  return stdout;
}

const thisMachine = (signal: AbortSignal): FoundMachines => ({
  machines: [
    {
      // By default, the kubelet names its Node in this way.
      node: hostname().toLowerCase(),
      run: (script, args = []) => output('sh', ['-c', script, 'sh', ...args], signal),
    },
  ],
});

type PublishedPorts = Readonly<Record<string, readonly { HostIp?: string; HostPort?: string }[] | null>> | null;

/** A container as `docker inspect` prints it. */
interface InspectedContainer {
  readonly Name: string;
  readonly State: { readonly Status: string };
  readonly Config: { readonly Labels: Readonly<Record<string, string>> };
  readonly HostConfig?: { readonly PortBindings?: PublishedPorts };
  readonly NetworkSettings?: { readonly Ports?: PublishedPorts };
}

/**
 * The control plane of the kind cluster behind a context `kind-NAME`. Anybody can give a context this name. So a container
 * of that cluster must publish the address of the context.
 */
async function kindMachines(
  { server, context, proxy }: Target,
  signal: AbortSignal,
): Promise<FoundMachines | undefined> {
  const cluster = /^kind-([a-z0-9.-]+)$/.exec(context)?.[1];
  if (cluster === undefined || proxy !== undefined) return undefined;
  for (const tool of ['docker', 'podman', 'nerdctl']) {
    const containers = await containersOf(tool, cluster, signal).catch(() => []);
    if (!containers.some(container => publishes(container, new URL(server)))) continue;
    const withRole = (role: string): readonly Machine[] =>
      containers
        .filter(({ Config }) => Config.Labels['io.x-k8s.kind.role'] === role)
        .map(container => machineIn(container, tool, signal))
        .toSorted((a, b) => (a.node < b.node ? -1 : 1));
    const [balancer] = withRole('external-load-balancer');
    return { machines: withRole('control-plane'), ...(balancer?.stopped && { stoppedBalancer: balancer.node }) };
  }
  return undefined;
}

async function containersOf(
  tool: string,
  cluster: string,
  signal: AbortSignal,
): Promise<readonly InspectedContainer[]> {
  const listed = await output(tool, ['ps', '-a', '-q', '--filter', `label=io.x-k8s.kind.cluster=${cluster}`], signal);
  const ids = listed.split('\n').filter(Boolean);
  return ids.length === 0 ? [] : (JSON.parse(await output(tool, ['inspect', ...ids], signal)) as InspectedContainer[]);
}

function machineIn({ Name, State: { Status: state } }: InspectedContainer, tool: string, signal: AbortSignal): Machine {
  const node = Name.replace(/^\//, '');
  return {
    node,
    ...(state !== 'running' && { stopped: state }),
    run: (script, args = []) => output(tool, ['exec', node, 'sh', '-c', script, 'sh', ...args], signal),
  };
}

const hostOf = (url: URL): string => url.hostname.replace(/^\[|\]$/g, '');

/** Does the container publish the port of its API server at this address? A stopped container has only its bindings. */
function publishes({ HostConfig, NetworkSettings }: InspectedContainer, server: URL): boolean {
  const host = hostOf(server);
  const addresses = host === 'localhost' ? ['127.0.0.1', '::1'] : [host];
  return [NetworkSettings?.Ports, HostConfig?.PortBindings]
    .flatMap(ports => ports?.['6443/tcp'] ?? [])
    .filter(({ HostPort }) => HostPort === (server.port || '443'))
    .some(
      ({ HostIp = '' }) => addresses.includes(HostIp) || (isLoopback(host) && ['', '0.0.0.0', '::'].includes(HostIp)),
    );
}

/**
 * Is this machine a control plane Node of the cluster? The Node must have the CA that the kubeconfig trusts. Workers have
 * this CA too, and clusters can share a CA. So the Node must also have files of a control plane that name the server.
 * https://kubernetes.io/docs/setup/best-practices/certificates/#certificate-paths
 */
export function isControlPlaneOf({ server, authority }: Target, folder = '/etc/kubernetes'): boolean {
  const textOf = (file: string): string => orEmpty(() => readFileSync(join(folder, file), 'utf8'));
  const fingerprintsIn = (pem: string): readonly string[] =>
    parseCertificates(pem).certificates.map(({ fingerprint256 }) => fingerprint256);
  const trusted = fingerprintsIn(orEmpty(() => authority?.()?.toString() ?? ''));
  if (!fingerprintsIn(textOf('pki/ca.crt')).some(fingerprint => trusted.includes(fingerprint))) return false;
  const host = hostOf(new URL(server));
  const [serving] = parseCertificates(textOf('pki/apiserver.crt')).certificates;
  // The API servers of many clusters have a certificate for the loopback address.
  const isNamed = !isLoopback(host) && (isIP(host) ? serving?.checkIP(host) : serving?.checkHost(host));
  const isUsed = ['admin.conf', 'controller-manager.conf', 'kubelet.conf'].some(
    file => /^\s*server:\s*(\S+)/m.exec(textOf(file))?.[1] === server,
  );
  const isControlPlane = serving !== undefined || existsSync(join(folder, 'controller-manager.conf'));
  return isControlPlane && (Boolean(isNamed) || isUsed);
}

function orEmpty(read: () => string): string {
  try {
    return read();
  } catch {
    return '';
  }
}
