import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { parse } from 'yaml';
import { failure, reasonOf } from '../../errors.ts';
import { readText } from '../../files/unpack.ts';
import { redact } from '../../redaction/redact.ts';

export interface KubeconfigOptions {
  /** A file. Default: KUBECONFIG, ~/.kube/config, or the ServiceAccount of the Pod in which kubefault runs. */
  readonly kubeconfig?: string | undefined;
  readonly context?: string | undefined;
  readonly inCluster?: boolean | undefined;
}

/** The kubeconfig files of one user, merged. */
export interface Kubeconfig {
  /** The paths of the files, for error messages. */
  readonly file: string;
  readonly currentContext: string | undefined;
  readonly contexts: ReadonlyMap<string, Entry>;
  readonly clusters: ReadonlyMap<string, Entry>;
  readonly users: ReadonlyMap<string, Entry>;
}

/** An object in a kubeconfig. Its fields can have any type. */
type Fields = Readonly<Record<string, unknown>>;

/** Is the value an object with fields, and not a list? */
const hasFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A cluster, a user or a context, or an object within one. Like kubectl, checks fields only when they are used. */
export class Entry {
  /** The kind in error messages: `user`, or `exec of user` for an object within a user. */
  readonly kind: string;
  readonly name: string;
  readonly fields: Fields;
  readonly #folder: string;

  constructor(kind: string, name: string, fields: unknown, folder: string) {
    this.kind = kind;
    this.name = name;
    this.fields = hasFields(fields) ? fields : {};
    this.#folder = folder;
  }

  /** Returns a text. Undefined: the text is absent or empty. */
  text(field: string): string | undefined {
    const value = this.fields[field] ?? '';
    if (typeof value !== 'string') throw new Error(`${field} of ${this.kind} ${this.name} is not a string`);
    return value || undefined;
  }

  /** Returns the absolute path of a file. Relative paths begin in the folder of the kubeconfig. */
  path(field: string): string | undefined {
    const path = this.text(field);
    return path && resolve(this.#folder, path);
  }

  /**
   * Returns the content of a file, such as a certificate. `client-key-data` has the content in base64. If this field
   * is absent, `client-key` has the path of the file.
   */
  content(field: string): Buffer | undefined {
    const base64 = this.text(`${field}-data`);
    if (base64 !== undefined) return Buffer.from(base64, 'base64');
    const path = this.path(field);
    return path === undefined ? undefined : readFileSync(path);
  }

  /** Returns a list of texts. Empty if the list is absent. */
  texts(field: string): string[] {
    const value = this.fields[field];
    return Array.isArray(value) ? value.map(String) : [];
  }

  /** Returns an object within this one: `exec` of a user. */
  child(field: string): Entry | undefined {
    return this.#childOf(field, this.fields[field]);
  }

  /** Returns the objects in a list: `env` of `exec`. */
  children(field: string): readonly Entry[] {
    const value = this.fields[field];
    return Array.isArray(value) ? value.flatMap(item => this.#childOf(field, item) ?? []) : [];
  }

  #childOf(field: string, value: unknown): Entry | undefined {
    return hasFields(value) ? new Entry(`${field} of ${this.kind}`, this.name, value, this.#folder) : undefined;
  }
}

/** The name of the context of a Pod that uses its ServiceAccount. */
export const contextInCluster = 'inClusterContext';

const serviceAccountFolder = '/var/run/secrets/kubernetes.io/serviceaccount';

/**
 * Finds, reads and merges the files in the same way as kubectl, but never falls back to localhost:8080.
 *
 * @throws KubefaultError
 */
export function readKubeconfig({ kubeconfig, inCluster }: KubeconfigOptions): Kubeconfig {
  const defaultFile = join(homedir(), '.kube', 'config');
  const files = kubeconfig ? [kubeconfig] : (process.env['KUBECONFIG'] ?? '').split(delimiter).filter(Boolean);
  if (files.length === 0 && existsSync(defaultFile)) files.push(defaultFile);
  const isInPod = files.length === 0 && existsSync(join(serviceAccountFolder, 'token'));
  if (inCluster || isInPod) return kubeconfigOfServiceAccount();
  const [firstFile] = files;
  if (firstFile === undefined) throw failure('ERR_KUBECONFIG_MISSING', {});
  // Like kubectl, ignores missing files if at least one file exists. Otherwise reading the first file throws the error.
  const existingFiles = files.filter(file => existsSync(file));
  const parts = (existingFiles.length > 0 ? existingFiles : [firstFile]).map(readFile);
  return merged(files.join(delimiter), parts);
}

/** Joins several files. If two files have an entry of the same name, the entry of the first file wins. */
function merged(file: string, parts: readonly Omit<Kubeconfig, 'file'>[]): Kubeconfig {
  const entriesOf = (list: 'contexts' | 'clusters' | 'users'): ReadonlyMap<string, Entry> => {
    const entries = new Map<string, Entry>();
    for (const part of parts) for (const [name, entry] of part[list]) if (!entries.has(name)) entries.set(name, entry);
    return entries;
  };
  const currentContext = parts.find(part => part.currentContext !== undefined)?.currentContext;
  return {
    file,
    currentContext,
    contexts: entriesOf('contexts'),
    clusters: entriesOf('clusters'),
    users: entriesOf('users'),
  };
}

/**
 * Reads one kubeconfig file.
 *
 * @throws KubefaultError if the file is not a kubeconfig
 */
function readFile(file: string): Omit<Kubeconfig, 'file'> {
  const folder = dirname(resolve(file));
  try {
    // Warnings of the parser contain lines of the file, which can be secret.
    const content: unknown = parse(readText(readFileSync(file)), { logLevel: 'error', merge: true }) ?? {};
    if (!hasFields(content) || (content['kind'] ?? 'Config') !== 'Config')
      throw new Error('expected a kubeconfig with clusters, contexts and users');
    /**
     * Reads a list such as `users`. Its items have the form `{ name: 'jane', user: { ... } }`, where `field` is
     * `user`.
     */
    const entriesIn = (list: string, field: string): ReadonlyMap<string, Entry> => {
      const items = content[list] ?? [];
      if (!Array.isArray(items)) throw new Error(`${list} is not a list`);
      const entries = new Map<string, Entry>();
      for (const [i, item] of items.entries()) {
        const { name, [field]: fields } = hasFields(item) ? item : {};
        if (typeof name !== 'string') throw new Error(`${list}[${i}].name is missing`);
        if (entries.has(name)) throw new Error(`${list} has ${name} twice`);
        entries.set(name, new Entry(field, name, fields, folder));
      }
      return entries;
    };
    const { 'current-context': currentContext } = content;
    return {
      currentContext: typeof currentContext === 'string' && currentContext !== '' ? currentContext : undefined,
      contexts: entriesIn('contexts', 'context'),
      clusters: entriesIn('clusters', 'cluster'),
      users: entriesIn('users', 'user'),
    };
  } catch (error) {
    throw kubeconfigError(file, error);
  }
}

/**
 * Returns the error for a broken kubeconfig, without secrets. A broken YAML alias can be a password that begins with an
 * asterisk.
 */
export const kubeconfigError = (file: string, error: unknown): Error =>
  failure('ERR_KUBECONFIG', { file, reason: redact(reasonOf(error).replace(/\balias\b.*/, 'alias')) });

/**
 * Returns the cluster and the user of the Pod in which kubefault runs, in the form of a kubeconfig.
 * https://kubernetes.io/docs/tasks/run-application/access-api-from-pod/
 *
 * @throws KubefaultError outside of a Pod
 */
function kubeconfigOfServiceAccount(): Kubeconfig {
  const { KUBERNETES_SERVICE_HOST: host = '', KUBERNETES_SERVICE_PORT: port = '' } = process.env;
  const tokenFile = join(serviceAccountFolder, 'token');
  if (!existsSync(tokenFile))
    throw failure('ERR_KUBECONFIG', {
      file: tokenFile,
      reason: 'is missing: not running in a Pod with a ServiceAccount',
    });
  if (!host || !port)
    throw failure('ERR_KUBECONFIG', {
      file: 'of the ServiceAccount',
      reason: 'KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT do not contain the address of the API server',
    });
  const singleEntry = (kind: string, name: string, fields: Fields): ReadonlyMap<string, Entry> =>
    new Map([[name, new Entry(kind, name, fields, serviceAccountFolder)]]);
  return {
    file: 'of the ServiceAccount',
    currentContext: contextInCluster,
    contexts: singleEntry('context', contextInCluster, { cluster: 'inCluster', user: 'inClusterUser' }),
    clusters: singleEntry('cluster', 'inCluster', {
      server: `https://${host.includes(':') ? `[${host}]` : host}:${port}`,
      'certificate-authority': 'ca.crt',
    }),
    users: singleEntry('user', 'inClusterUser', { tokenFile }),
  };
}
