import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { namespaceManifest } from '../../../access/own-namespaces.ts';
import { type OwnNamespace, ownNamespaces } from '../../../documents/permission.ts';
import type { Node, Pod } from '../../../resources/index.ts';
import type { RawObject } from '../../raw-object.ts';
import type { ApiClient } from '../api-client.ts';
import { ApiFailure, abortFailure } from '../api-failure.ts';
import { imageFor, imageRemedy } from './image-for.ts';
import { containerName, jobManifest, type OwnPod, ofRun, podTemplate, selectorOfPod } from './manifests.ts';
import { ProberConnection } from './prober-connection.ts';

/** The time in which a Pod must run, in milliseconds. The Node may have to pull the image. */
const startTimeout = 60_000;
/** The time for removing everything at the end, in milliseconds. */
const cleanupTimeout = 10_000;
/** The pause between two looks at an object, in milliseconds. */
const pause = 250;
/** How often a Pod is started if the API server refuses the Pod temporarily. */
const maxStarts = 3;

/**
 * Matches refusals that end without help:
 * - Another run deletes the namespace at its end.
 * - A new namespace gets its ServiceAccount within a second.
 * - If a request was repeated after a timeout, its object exists already.
 */
const temporaryRefusal = /being terminated|(namespaces|serviceaccount) "[^"]*" not found|already exists/;

export interface OwnPodsOptions {
  /** The image of the Pods. Undefined: on kind, the image of kubefault. */
  readonly image: string | undefined;
  readonly pullSecret?: string | undefined;
  readonly signal: AbortSignal;
}

/** A kind of Pods. A Node has at most one Pod of each kind. */
export interface PodKind extends Pick<OwnPod, 'spec' | 'container'> {
  readonly name: string;
  /** Calls a function of `prober.ts`. */
  readonly call: string;
  /** The objects that belong to the Job of such a Pod. They are created before the Pod runs. */
  readonly belongings?: (job: RawObject) => readonly RawObject[];
}

/** A Pod that runs and answers. */
export interface RunningPod {
  readonly connection: ProberConnection;
  readonly address: string;
  /** The `belongings` of its kind, as the server has created them. */
  readonly belongings: readonly RawObject[];
}

/**
 * Starts Pods of kubefault in a namespace of their own. The Pods end with this process, and `close` removes them with the
 * namespace.
 */
export class OwnPods {
  readonly #client: ApiClient;
  readonly #namespace: OwnNamespace;
  readonly #options: OwnPodsOptions;
  readonly #run = randomBytes(4).toString('hex');
  /** The names of all Jobs of this run. */
  readonly #jobs: string[] = [];
  /** The Pods whose connection has not ended, by Node and kind. */
  readonly #running = new Map<string, Promise<RunningPod>>();
  #prepared: Promise<void> | undefined;
  #image = '';
  #program = '';
  #described = 0;

  constructor(client: ApiClient, namespace: OwnNamespace, options: OwnPodsOptions) {
    this.#client = client;
    this.#namespace = namespace;
    this.#options = options;
  }

  /**
   * Finds the image, creates the namespace, and asks the server whether a Pod may start there. After a success, further calls do
   * nothing.
   *
   * @throws ApiFailure
   */
  prepare(nodes: readonly Node[], kind: PodKind): Promise<void> {
    const prepare = async (): Promise<void> => {
      this.#image = await imageFor(nodes, this.#options.image, this.#options.signal);
      this.#program = await readFile(new URL('./prober.js', import.meta.url), 'utf8');
      await this.#prepareNamespace(nodes[0]?.metadata.name ?? '', kind);
    };
    this.#prepared ??= prepare().catch((error: unknown) => {
      this.#prepared = undefined;
      throw error;
    });
    return this.#prepared;
  }

  async #prepareNamespace(node: string, kind: PodKind): Promise<void> {
    const deadline = Date.now() + startTimeout;
    for (;;) {
      const { status } = await this.#client.create('/api/v1/namespaces', namespaceManifest(this.#namespace, ofRun));
      const refusal = await this.#refusalOfPod(node, kind);
      if (refusal === undefined) return;
      const staysMissing = status === 403 && /namespaces "[^"]*" not found/.test(refusal);
      if (staysMissing || !temporaryRefusal.test(refusal) || Date.now() > deadline)
        throw this.#refused('a Pod', refusal);
      await this.#wait();
    }
  }

  /** A Job does not say why its Pod was refused. So the same Pod is tried without creating it. Undefined: the Pod is accepted. */
  async #refusalOfPod(node: string, kind: PodKind): Promise<string | undefined> {
    const template = podTemplate(this.#describe(node, kind));
    const pod = { ...template, apiVersion: 'v1', kind: 'Pod', metadata: { ...template.metadata, name: 'test' } };
    const { status, json } = await this.#client.create(`${this.#path()}/pods?dryRun=All`, pod);
    const { message = `status ${status}` } = json as { readonly message?: string };
    return status < 300 || /does not support dry run/.test(message) ? undefined : message;
  }

  /**
   * Returns the Pod of a kind on a Node. If there is none, or if its connection has ended, a Pod starts.
   *
   * @throws ApiFailure
   */
  podOn(node: string, kind: PodKind): Promise<RunningPod> {
    const key = `${kind.name} ${node}`;
    const known = this.#running.get(key);
    if (known) return known;
    const running = this.#start(node, kind);
    this.#running.set(key, running);
    const forget = (): boolean => this.#running.delete(key);
    running.then(({ connection }) => connection.ended.then(forget), forget);
    return running;
  }

  /** Starts a Pod. If another run has deleted the namespace meanwhile, creates the namespace and starts again. */
  async #start(node: string, kind: PodKind): Promise<RunningPod> {
    for (let starts = 1; ; starts++)
      try {
        return await this.#startOnce(node, kind);
      } catch (error) {
        if (!(error instanceof ApiFailure) || starts === maxStarts) throw error;
        const isTemporary =
          temporaryRefusal.test(error.message) || temporaryRefusal.test((await this.#refusalOfPod(node, kind)) ?? '');
        if (!isTemporary) throw error;
        await this.#prepareNamespace(node, kind);
      }
  }

  async #startOnce(node: string, kind: PodKind): Promise<RunningPod> {
    const pod = this.#describe(node, kind);
    this.#jobs.push(pod.name);
    const job = await this.#create(jobManifest(pod));
    const belongings = await Promise.all((kind.belongings?.(job) ?? []).map(object => this.#create(object)));
    const { name, address } = await this.#waitFor(pod);
    const connection = await ProberConnection.open(this.#client, { namespace: this.#namespace, pod: name });
    // Without a question, the program ends after half a minute. The Pods on other Nodes can take longer to start.
    await connection.ask({ ask: 'nameservers' });
    return { connection, address, belongings };
  }

  /** @throws ApiFailure if the server refuses the object */
  async #create(object: RawObject): Promise<RawObject> {
    const plural = `${object.kind}s`.toLowerCase().replace(/ys$/, 'ies');
    const { status, json } = await this.#client.create(`${this.#path(String(object.apiVersion))}/${plural}`, object);
    if (status === 201) return json as RawObject;
    const { message = `status ${status}` } = json as { readonly message?: string };
    throw this.#refused(`a ${object.kind}`, message);
  }

  /** Ends all Pods and removes what this run created. If this fails, the Jobs are deleted by themselves. */
  async close(): Promise<void> {
    const signal = AbortSignal.timeout(cleanupTimeout);
    const jobs = this.#jobs.map(name => `${this.#path('batch/v1')}/jobs/${name}`);
    await Promise.all(jobs.map(path => this.#client.delete(path, signal).catch(() => {})));
    await this.#deleteNamespace(signal).catch(() => {});
  }

  #path(apiVersion = 'v1'): string {
    return `/${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion}/namespaces/${this.#namespace}`;
  }

  #refused(what: string, message: string): ApiFailure {
    const capability = ownNamespaces[this.#namespace] === 'privileged' ? 'node-access,privileged-pods' : 'probe';
    const remedy = `kubefault rbac --allow ${capability} prints the namespace and the role that the Pods need`;
    return new ApiFailure('forbidden', `${what} of kubefault was refused: ${message}`, { remedy });
  }

  #describe(node: string, { call, spec, container }: PodKind): OwnPod {
    const name = `kubefault-${this.#run}-${++this.#described}`;
    return {
      name,
      node,
      image: this.#image,
      pullSecret: this.#options.pullSecret,
      program: `${this.#program}\n${call}`,
      spec,
      container,
    };
  }

  /** Waits until the container of the Pod runs. */
  async #waitFor({ name, node }: OwnPod): Promise<{ readonly name: string; readonly address: string }> {
    const deadline = Date.now() + startTimeout;
    for (;;) {
      const { json } = await this.#client.getJson(`${this.#path()}/pods?labelSelector=${selectorOfPod(name)}`);
      const [pod] = (json as { readonly items: readonly Pod[] }).items;
      const { phase, podIP, containerStatuses = [], message, reason } = pod?.status ?? {};
      const { running, waiting } = containerStatuses.find(status => status.name === containerName)?.state ?? {};
      if (pod && running && podIP) return { name: pod.metadata.name, address: podIP };
      const isHopeless = phase === 'Failed' || /Image|Config|CreateContainer/.test(waiting?.reason ?? '');
      const found = [waiting?.reason, waiting?.message, reason, message].filter(Boolean).join(': ') || phase;
      if (isHopeless || Date.now() > deadline) {
        const detail = `the Pod on Node ${node} does not start: ${found ?? 'no Pod was created'}`;
        // A Node that cannot reach the registry stays in ContainerCreating until the pull times out.
        const isPulling = /Image|ContainerCreating/.test(waiting?.reason ?? '');
        throw new ApiFailure('not-served', detail, isPulling ? { remedy: imageRemedy } : {});
      }
      await this.#wait();
    }
  }

  async #wait(): Promise<void> {
    const { signal } = this.#options;
    await sleep(pause, undefined, { signal }).catch(() => {
      throw abortFailure(signal);
    });
  }

  /** Deletes the namespace if a run created it and no other run uses it. */
  async #deleteNamespace(signal: AbortSignal): Promise<void> {
    const read = async (path: string): Promise<RawObject> =>
      (await this.#client.getJson(path, undefined, { signal })).json as RawObject;
    const { metadata } = await read(this.#path());
    const isOfRun = Object.entries(ofRun).every(([label, value]) => metadata?.labels?.[label] === value);
    const { items } = (await read(`${this.#path('batch/v1')}/jobs`)) as { readonly items?: readonly RawObject[] };
    const isUsed = items?.some(job => !this.#jobs.includes(String(job.metadata?.name)));
    if (isOfRun && !isUsed) await this.#client.delete(this.#path(), signal);
  }
}
