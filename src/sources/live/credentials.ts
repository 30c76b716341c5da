import { readFileSync } from 'node:fs';
import type { RequestOptions } from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';
import { failure, reasonOf } from '../../errors.ts';
import { redact } from '../../redaction/redact.ts';
import { type PluginTarget, runPlugin } from './credential-plugin.ts';
import type { Entry } from './kubeconfig.ts';

/** Everything with which a client proves who the user is, and verifies the API server. */
export interface Credentials {
  readonly headers: Readonly<Record<string, string | string[]>>;
  readonly tls: {
    readonly ca?: string | Buffer;
    readonly cert?: string | Buffer;
    readonly key?: string | Buffer;
    readonly servername?: string;
    readonly rejectUnauthorized: boolean;
  };
}

/** A header or a client certificate that identifies the user. */
interface Proof {
  readonly authorization?: string | undefined;
  readonly cert?: string | Buffer | undefined;
  readonly key?: string | Buffer | undefined;
}

/** Milliseconds for the answer of an identity provider. */
const providerTimeout = 60_000;

/**
 * Gets the credentials of a user. Like kubectl, sends no credentials to an http server. An https server is never used
 * without credentials.
 *
 * @throws KubefaultError
 */
export async function credentialsOf(
  user: Entry | undefined,
  target: PluginTarget & { readonly context: string },
): Promise<Credentials> {
  const { cluster, server, context } = target;
  // If this option were absent, Node would read the environment variable NODE_TLS_REJECT_UNAUTHORIZED.
  const rejectUnauthorized = cluster.fields['insecure-skip-tls-verify'] !== true;
  if (!user) return { headers: {}, tls: { rejectUnauthorized } };
  try {
    const headers = impersonationHeaders(user);
    if (server.startsWith('http:')) return { headers, tls: { rejectUnauthorized } };
    const { authorization, cert, key } = await proofOf(user, target);
    if (!authorization && !(cert && key))
      throw new Error('no token, client certificate or credential plugin is configured');
    const [ca, servername] = [cluster.content('certificate-authority'), cluster.text('tls-server-name')];
    return {
      headers: { ...(authorization && { Authorization: authorization }), ...headers },
      tls: {
        ...(ca && { ca }),
        ...(cert && key && { cert, key }),
        ...(servername && { servername }),
        rejectUnauthorized,
      },
    };
  } catch (error) {
    throw failure('ERR_CREDENTIALS', { user: user.name, context, reason: redact(reasonOf(error)) });
  }
}

/**
 * Finds what identifies the user, in the order of kubectl: a token, a password, a client certificate, a plugin. Runs
 * the plugin only if the user has nothing else.
 */
async function proofOf(user: Entry, target: PluginTarget): Promise<Proof> {
  const certificate = { cert: user.content('client-certificate'), key: user.content('client-key') };
  const token = tokenOf(user);
  if (token) return { ...certificate, authorization: `Bearer ${token}` };
  const [name = '', password = ''] = [user.text('username'), user.text('password')];
  if (name || password)
    return { ...certificate, authorization: `Basic ${Buffer.from(`${name}:${password}`).toString('base64')}` };
  if (certificate.cert && certificate.key) return certificate;
  const provider = user.child('auth-provider');
  const exec = user.child('exec') ?? provider?.child('config')?.child('exec');
  if (!exec && provider?.fields['name'] === 'oidc') return { authorization: `Bearer ${tokenOfOidc(provider)}` };
  if (!exec) return provider ? await askProvider(provider) : {};
  const { token: pluginToken, clientCertificateData: cert, clientKeyData: key } = await runPlugin(exec, target);
  return { authorization: pluginToken && `Bearer ${pluginToken.trim()}`, cert, key };
}

/** Returns the token of a user. Prefers the token file to the kubeconfig, because Kubernetes renews the file. */
function tokenOf(user: Entry): string | undefined {
  const [token, file] = [user.text('token')?.trim(), user.path('tokenFile')];
  if (file === undefined) return token;
  try {
    return readFileSync(file, 'utf8').trim() || token;
  } catch (error) {
    if (token) return token;
    throw error;
  }
}

/**
 * Returns the token of a login by OIDC. Only kubectl renews an expired token, because it also writes the new refresh token
 * into the kubeconfig. Otherwise the identity provider would refuse the next renewal.
 */
function tokenOfOidc(provider: Entry): string {
  const token = provider.child('config')?.text('id-token') ?? '';
  const [, payload = ''] = token.split('.');
  const { exp = 0 }: { readonly exp?: number } = JSON.parse(Buffer.from(payload, 'base64url').toString() || '{}');
  if (exp * 1000 <= Date.now()) throw new Error('the OIDC token has expired; run kubectl to renew it');
  return token;
}

/**
 * Returns the headers that ask the API server to treat the user as another user.
 * https://kubernetes.io/docs/reference/access-authn-authz/authentication/#user-impersonation
 */
function impersonationHeaders(user: Entry): Credentials['headers'] {
  const [as, uid, extra] = [user.text('as'), user.text('as-uid'), user.child('as-user-extra')];
  const groups = user.texts('as-groups');
  if (as === undefined && (uid !== undefined || groups.length > 0 || extra))
    throw new Error('as-uid, as-groups or as-user-extra is set without "as"');
  return {
    ...(as !== undefined && { 'Impersonate-User': as }),
    ...(uid !== undefined && { 'Impersonate-Uid': uid }),
    ...(groups.length > 0 && { 'Impersonate-Group': groups }),
    ...Object.fromEntries(
      Object.keys(extra?.fields ?? {}).map(name => [`Impersonate-Extra-${escaped(name)}`, extra?.texts(name) ?? []]),
    ),
  };
}

/** Escapes a key of `as-user-extra`, because header names must not contain slashes or parentheses. */
const escaped = (name: string): string =>
  encodeURIComponent(name).replace(/[()]/g, sign => `%${sign.charCodeAt(0).toString(16)}`);

/** Gets a token from an identity provider, for a user with the old field `auth-provider` in the kubeconfig. */
async function askProvider(provider: Entry): Promise<Proof> {
  const { KubeConfig } = await import('./client-node.ts');
  const config = new KubeConfig();
  config.loadFromClusterAndUser(
    { name: 'any', server: 'https://any', skipTLSVerify: false },
    { name: provider.name, authProvider: provider.fields },
  );
  const options: RequestOptions = {};
  const timer = new AbortController();
  const timeout = sleep(providerTimeout, undefined, { signal: timer.signal }).then(() => {
    throw new Error(`the identity provider timed out after ${providerTimeout / 1000} s`);
  });
  try {
    await Promise.race([config.applyToHTTPSOptions(options), timeout]);
  } catch (error) {
    // The error of the library contains the output of the command, which can be a token.
    const path = provider.child('config')?.fields['cmd-path'];
    throw path === undefined
      ? error
      : new Error(`the credential plugin ${String(path)} failed; run it yourself to see why`);
  } finally {
    timer.abort();
  }
  const [, authorization] = Object.entries(options.headers ?? {}).find(([name]) => name === 'Authorization') ?? [];
  return { authorization: authorization === undefined ? undefined : String(authorization) };
}
