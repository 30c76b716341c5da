import { spawn } from 'node:child_process';
import type { Entry } from './kubeconfig.ts';

/** The server that the credentials are for. */
export interface PluginTarget {
  readonly cluster: Entry;
  readonly server: string;
  /** The proxy in the kubeconfig, not the proxy of the environment. */
  readonly proxy: string | undefined;
  readonly signal: AbortSignal;
}

/** A token, a client certificate, or both. */
export interface PluginCredential {
  readonly token?: string;
  readonly clientCertificateData?: string;
  readonly clientKeyData?: string;
}

/** The time that a plugin may take, in milliseconds. A plugin that asks the user to log in has no limit. */
const pluginTimeout = 60_000;

/**
 * Runs the credential plugin of a user in the same way as kubectl.
 * https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins
 *
 * @throws Error without the output of the command, which can be a token
 */
export async function runPlugin(exec: Entry, target: PluginTarget): Promise<PluginCredential> {
  const given = exec.text('command') ?? '';
  // A command with a slash is a file beside the kubeconfig. Any other command is on the PATH.
  const command = (/[/\\]/.test(given) && exec.path('command')) || given;
  // The plugin may ask the user to log in.
  const interactive = process.stdin.isTTY === true && exec.fields['interactiveMode'] !== 'Never';
  const variables = exec.children('env').map(variable => [variable.text('name'), variable.text('value') ?? '']);
  const { signal } = target;
  try {
    const output = await outputOf(command, exec.texts('args'), {
      env: {
        ...process.env,
        ...Object.fromEntries(variables),
        KUBERNETES_EXEC_INFO: JSON.stringify(infoOf(exec, target, interactive)),
      },
      interactive,
      signal: interactive ? signal : AbortSignal.any([signal, AbortSignal.timeout(pluginTimeout)]),
    });
    return (JSON.parse(output) as { readonly status?: PluginCredential }).status ?? {};
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const hint = exec.text('installHint')?.trim().replace(/\s+/g, ' ');
    if (code === 'ENOENT')
      throw new Error(`the credential plugin ${given} failed: it is not installed${hint ? `. ${hint}` : ''}`);
    throw new Error(`the credential plugin ${given} failed; run it yourself to see why`);
  }
}

/**
 * Returns the content of the environment variable KUBERNETES_EXEC_INFO. It tells the plugin for which cluster the
 * credentials are.
 * https://kubernetes.io/docs/reference/config-api/client-authentication.v1/
 */
function infoOf({ fields }: Entry, { cluster, server, proxy }: PluginTarget, interactive: boolean): object {
  const extension = cluster
    .children('extensions')
    .find(({ fields }) => fields['name'] === 'client.authentication.k8s.io/exec');
  const clusterInfo = {
    server,
    'tls-server-name': cluster.text('tls-server-name'),
    'insecure-skip-tls-verify': cluster.fields['insecure-skip-tls-verify'] === true || undefined,
    'certificate-authority-data': cluster.content('certificate-authority')?.toString('base64'),
    'proxy-url': proxy,
    'disable-compression': cluster.fields['disable-compression'] === true || undefined,
    config: extension?.fields['extension'] ?? null,
  };
  return {
    kind: 'ExecCredential',
    apiVersion: fields['apiVersion'],
    spec: { ...(fields['provideClusterInfo'] === true && { cluster: clusterInfo }), interactive },
  };
}

/** Runs a command and returns its standard output. Any exit code other than 0 is an error. */
function outputOf(
  command: string,
  args: readonly string[],
  {
    env,
    interactive,
    signal,
  }: { readonly env: NodeJS.ProcessEnv; readonly interactive: boolean; readonly signal: AbortSignal },
): Promise<string> {
  return new Promise((resolve, reject) => {
    // Standard error tells the user on a terminal how to log in. In a pipeline, the login code would end up in a log.
    const stderr = process.stderr.isTTY ? 'inherit' : 'ignore';
    const stdin = interactive ? 'inherit' : 'ignore';
    const child = spawn(command, args, { env, signal, killSignal: 'SIGKILL', stdio: [stdin, 'pipe', stderr] });
    const chunks: Buffer[] = [];
    child.stdout.on('data', chunk => chunks.push(chunk));
    child.on('error', error => {
      // Processes that the command has started can keep the pipe open.
      child.stdout.destroy();
      reject(error);
    });
    child.on('close', code => {
      if (code === 0) resolve(Buffer.concat(chunks).toString('utf8'));
      else reject(new Error(`exit code ${code}`));
    });
  });
}
