import { isIPv6 } from 'node:net';
import { decode } from '../../decoding/decode.ts';
import { ListReader } from '../../decoding/list-reader.ts';
import { UnknownField } from '../../decoding/protobuf-decoder.ts';
import { messageOf } from '../../decoding/protobuf-schema.ts';
import { toDocumentAnswer } from '../../decoding/to-document-answer.ts';
import type { NodeCommand } from '../../documents/document.ts';
import { ApiServerCertificate, ApiServerMetrics, ControlPlaneMachines } from '../../documents/index.ts';
import { isPath, ownNamespaces } from '../../documents/permission.ts';
import {
  type DocumentAnswer,
  type DocumentRequest,
  documentGap,
  nameOf,
  notRecorded,
} from '../../evidence/document-table.ts';
import { anytime, type Interval, intervalOver, timeless } from '../../evidence/interval.ts';
import type { CollectRequest, Source } from '../../evidence/source.ts';
import type { AnyObject, Collected } from '../../evidence/table.ts';
import { APIService, isApiAbsent } from '../../resources/api-service.ts';
import { Cluster, Node, Pod } from '../../resources/index.ts';
import { Malformed } from '../../resources/malformed.ts';
import { type AnyResource, apiVersionOf, groupOf } from '../../resources/resource.ts';
import type { Gap } from '../../results/gap.ts';
import type { ApiClient, ClientOptions } from './api-client.ts';
import { ApiFailure } from './api-failure.ts';
import type { Connection } from './connection.ts';
import { discoverCustomKinds, isNotDiscovered } from './discovery.ts';
import { contextInCluster, type KubeconfigOptions } from './kubeconfig.ts';
import { listPath, nameOfList } from './list-path.ts';
import { type OpenedClient, openClient } from './open-client.ts';
import type { PodsOfRun } from './own-pods/pods-of-run.ts';
import { readPages } from './read-pages.ts';
import { runInPod } from './run-in-pod.ts';
import { answerOfScript, runOnNode } from './run-on-node.ts';
import { LiveWatches } from './watches.ts';

export interface LiveOptions extends KubeconfigOptions, ClientOptions {
  /** How many objects the API server sends at once. */
  readonly pageSize?: number;
  /** The image of Pods that test the network. Default: the image of kubefault, on kind clusters only. */
  readonly probeImage?: string | undefined;
  /** The Secret with the credentials for that image, in the namespace of the Pods. */
  readonly probePullSecret?: string | undefined;
  /** On how many Nodes Pods test the network. Default: 4. */
  readonly probeNodes?: number | undefined;
  /** The address of a Prometheus that has the metrics of the API servers. Default: an API server is asked. */
  readonly prometheus?: string | undefined;
  /** True if privileged Pods may read the machines of Nodes. */
  readonly privilegedPods?: boolean | undefined;
}

/**
 * The API server can forget a list between two pages. The list is then read from the start, but at most this many
 * times.
 */
const maxRestarts = 2;

/**
 * Opens a running cluster.
 *
 * @throws KubefaultError if there is no cluster to read
 */
export async function openLive(options: LiveOptions): Promise<Source> {
  return new LiveSource(await openClient(options), options);
}

export class LiveSource implements Source {
  readonly kind = 'live';
  readonly target: string;
  readonly cluster: string;
  readonly notes = [];
  readonly watches: LiveWatches;
  readonly #client: ApiClient;
  readonly #connection: Connection;
  readonly #version: string;
  readonly #pageSize: number;
  readonly #signal: AbortSignal;
  /** Ids of resources that are read as JSON, because the server sends fields that are not known yet. */
  readonly #onlyAsJson = new Set<string>();
  /** The last list of APIServices. The first custom resource needs the list too, perhaps before a check does. */
  #apiServices: Promise<Collected> | undefined;
  #areApiServicesCollected = false;
  /** The Pods that were listed last. They tell on which Node a container runs. */
  #listedPods: readonly AnyObject[] = [];
  /** The Nodes that were listed last. The Pods of this run start on some of them. */
  #listedNodes: readonly AnyObject[] = [];
  readonly #options: LiveOptions;
  /** Does this process run in a Pod of the cluster? */
  readonly #isInCluster: boolean;
  #pods: Promise<PodsOfRun> | undefined;
  /** The time of the server, asked once for all lists of a look. */
  readonly #times = new WeakMap<CollectRequest, Promise<Interval>>();

  constructor({ client, connection, server, context, version }: OpenedClient, options: LiveOptions) {
    this.#client = client;
    this.watches = new LiveWatches(client);
    this.#connection = connection;
    this.#options = options;
    this.#isInCluster = context === contextInCluster;
    this.#signal = options.signal;
    this.#version = version;
    this.#pageSize = options.pageSize ?? 500;
    this.target = `context ${context} (${server}, ${version})`;
    this.cluster = context;
  }

  async close(): Promise<void> {
    await this.watches.close();
    await (await this.#pods)?.close();
    await this.#client.close();
  }

  async collect(resource: AnyResource, request: CollectRequest): Promise<Collected> {
    if (resource.id === Cluster.id) return await this.#cluster(request);
    if (resource.id === APIService.id) return await this.#collectApiServices(request);
    // The members of a family are known to be installed.
    const mayBeAbsent = resource.custom && !resource.only;
    if (mayBeAbsent && (await this.#isNotInstalled(resource))) return { resource, objects: [], at: anytime };
    const { namespaces } = request;
    const only = request.only?.(resource);
    const part = only && (await this.#listEach(only, resource, request));
    const isPartWhole = only && part?.seen?.size === new Set(only).size;
    const collected = withoutOwnPods(
      isPartWhole
        ? { resource, objects: part.objects, at: part.at, only: part.seen }
        : await this.#list(resource, request),
    );
    if (resource.id === Pod.id) this.#listedPods = collected.objects;
    if (resource.id === Node.id) this.#listedNodes = collected.objects;
    const isForbidden = collected.gap?.reason === 'forbidden';
    // The API server refuses a list before it looks whether the resource exists.
    if (isForbidden && mayBeAbsent && (await isNotDiscovered(this.#client, resource).catch(() => false)))
      return { resource, objects: [], at: anytime };
    // A user who may not list all namespaces can still be allowed to list some.
    if (isForbidden && resource.namespaced && namespaces)
      return { ...collected, ...(await this.#listEach(namespaces, resource, request)) };
    return collected;
  }

  readonly customKinds: Source['customKinds'] = async areDefined =>
    areDefined ? [] : await discoverCustomKinds(this.#client);

  /** Lists the APIServices for checks. A list that was only read for custom resources is used once more. */
  #collectApiServices(request: CollectRequest): Promise<Collected> {
    const unused = this.#areApiServicesCollected ? undefined : this.#apiServices;
    const apiServices = unused ?? this.#list(APIService, request);
    this.#apiServices = apiServices;
    this.#areApiServicesCollected = true;
    return apiServices;
  }

  /** Is a custom resource certainly not installed? This saves two requests for each resource of an absent add-on. */
  async #isNotInstalled(resource: AnyResource): Promise<boolean> {
    this.#apiServices ??= this.#list(APIService, { keeps: new Set() });
    const { objects, gap } = await this.#apiServices;
    return !gap && isApiAbsent(resource, objects);
  }

  /** Lists a resource in each of these namespaces alone. `seen` has the namespaces without a gap. */
  async #listEach(
    namespaces: readonly string[],
    resource: AnyResource,
    request: CollectRequest,
  ): Promise<Pick<Collected, 'objects' | 'seen' | 'at'>> {
    const parts = await Promise.all(
      [...new Set(namespaces)].map(async namespace => ({
        namespace,
        ...(await this.#list(resource, request, namespace)),
      })),
    );
    const complete = parts.filter(({ gap }) => !gap);
    const times = complete.map(({ at }) => at);
    return {
      objects: complete.flatMap(({ objects }) => objects),
      seen: new Set(complete.map(({ namespace }) => namespace)),
      at: times.reduce((a, b) => intervalOver(a, b), times[0] ?? anytime),
    };
  }

  async read(request: DocumentRequest): Promise<DocumentAnswer> {
    const { document, key } = request;
    if (document.command) return await this.#runOnNode(request, document.command(key));
    if (document.id === ControlPlaneMachines.id) {
      const { readMachines } = await import('./outage/outage-source.ts');
      const detail = 'this machine is not a control plane Node of the cluster, and does not run it with kind';
      const gap = documentGap(request, 'not-served', detail, 'run kubefault on the Node that does not report');
      return (await readMachines(request, this.#connection, this.#signal)) ?? { gap, at: anytime };
    }
    try {
      if (document.id === ApiServerCertificate.id) return await this.#certificate(request);
      if (document.exec) {
        const { text, at } = await runInPod(this.#client, document.exec(key), this.#signal);
        return toDocumentAnswer(request, { status: 200, text }, at);
      }
      if (document.probe) {
        const [nodes, pods] = [this.#listedNodes as readonly Node[], this.#listedPods as readonly Pod[]];
        const found = await (await this.#podsOfRun()).probe(document.probe(key), nodes, pods);
        return toDocumentAnswer(request, { status: 200, text: JSON.stringify(found) }, timeless);
      }
      const { prometheus: address } = this.#options;
      if (address && document.id === ApiServerMetrics.id) {
        const { metricsFromPrometheus } = await import('./prometheus.ts');
        const text = await metricsFromPrometheus({ ...this.#options, address });
        return toDocumentAnswer(request, { status: 200, text }, timeless);
      }
      if (!document.request) return notRecorded(request);
      const { isSample, answers: isAnswer } = document;
      const node = this.#nodeOf(request);
      const timeout = isSample ? timeForSample : undefined;
      const { status, text, at } = await this.#client.getText(document.request(key), { isAnswer, node, timeout });
      return toDocumentAnswer(request, { status, text }, at);
    } catch (error) {
      if (!(error instanceof ApiFailure)) throw error;
      return { gap: gapOfFailedDocument(request, error), at: anytime };
    }
  }

  /** The Pods of this run. Most runs need none, so the code is loaded on demand. */
  #podsOfRun(): Promise<PodsOfRun> {
    const { probeImage: image, probePullSecret: pullSecret, probeNodes: maxNodes = 4 } = this.#options;
    const options = { image, pullSecret, maxNodes, signal: this.#signal, isInCluster: this.#isInCluster };
    this.#pods ??= import('./own-pods/pods-of-run.ts').then(module => new module.PodsOfRun(this.#client, options));
    return this.#pods;
  }

  /**
   * Runs a script on the machine of a Node. The Nodes of kind are containers of this machine. Other machines, and those that
   * cannot be reached in this way, are read by privileged Pods, if the run may start them.
   */
  async #runOnNode(request: DocumentRequest, command: NodeCommand): Promise<DocumentAnswer> {
    const answered = await runOnNode(request, command, this.#signal);
    if (!answered.gap) return answered;
    if (!this.#options.privilegedPods) {
      const isOutOfReach = answered.gap.reason === 'not-served' && request.document.answers?.(notAllowed);
      return isOutOfReach ? toDocumentAnswer(request, notAllowed, timeless) : answered;
    }
    try {
      const output = await (await this.#podsOfRun()).runOnMachine(command, this.#listedNodes as readonly Node[]);
      return answerOfScript(request, command, output);
    } catch (error) {
      if (!(error instanceof ApiFailure)) throw error;
      return { gap: gapOfFailedDocument(request, error), at: anytime };
    }
  }

  /** Returns the certificate of the connection. The request gives the present time of the server. */
  async #certificate(request: DocumentRequest): Promise<DocumentAnswer> {
    const { at } = await this.#client.getJson('/version');
    const certificate = this.#client.serverCertificate;
    if (!certificate) {
      const detail = 'the API server is reached without TLS or through a proxy, so its certificate is not seen';
      return { gap: documentGap(request, 'not-served', detail), at: anytime };
    }
    const { subject, issuer, subjectaltname = '', valid_from, valid_to } = certificate;
    const content: ApiServerCertificate = {
      subject: String(subject.CN ?? ''),
      issuer: String(issuer.CN ?? ''),
      names: subjectaltname.split(', ').filter(Boolean).map(nameInCertificate),
      begins: new Date(valid_from).toISOString(),
      ends: new Date(valid_to).toISOString(),
    };
    return toDocumentAnswer(request, { status: 200, text: JSON.stringify(content) }, at);
  }

  /**
   * Returns the Node whose kubelet answers. The key of a document names this Node, or a Pod that runs there:
   * `{ namespace: 'shop', pod: 'web-1' }`. Undefined: the API server answers alone, or the Node is unknown.
   */
  #nodeOf({ key }: DocumentRequest): string | undefined {
    const { node, namespace, pod } = (key ?? {}) as { readonly [name: string]: unknown };
    if (typeof node === 'string') return node;
    if (pod === undefined) return undefined;
    const found = this.#listedPods.find(({ metadata }) => metadata.name === pod && metadata.namespace === namespace);
    return (found as Pod | undefined)?.spec?.nodeName;
  }

  /**
   * Returns the object `Cluster` with the version of the API server. The version is already known. The request only
   * gives the present time of the server, because checks compare the ages of objects with this time.
   */
  async #cluster(request: CollectRequest): Promise<Collected> {
    const object = decode(Cluster, { metadata: { name: 'cluster' }, version: this.#version });
    return { resource: Cluster, objects: [object], at: await this.#timeOf(request).catch(() => anytime) };
  }

  #timeOf(request: CollectRequest): Promise<Interval> {
    const time = this.#times.get(request) ?? this.#client.getJson('/version').then(({ at }) => at);
    this.#times.set(request, time);
    return time;
  }

  /** Lists a resource in one namespace, or in the whole cluster. A failure becomes a gap. */
  async #list(resource: AnyResource, request: CollectRequest, namespace?: string): Promise<Collected> {
    const { keeps, pool, mayLag = false } = request;
    const path = listPath(resource, namespace);
    const watched = await this.watches.objectsAt(path, mayLag);
    for (let attempt = 0; ; attempt++) {
      const objects: AnyObject[] = [];
      const reader = new ListReader(resource, keeps, pool);
      try {
        if (watched) return { resource, objects: watched, at: await this.#timeOf(request) };
        const list = {
          resource,
          path,
          canBeProtobuf: messageOf(resource) !== undefined && !this.#onlyAsJson.has(resource.id),
          pageSize: this.#pageSize,
        };
        const { at, resourceVersion } = await readPages(this.#client, list, page => {
          for (const object of reader.read(page)) objects.push(object);
        });
        if (resourceVersion) await this.watches.listed({ resource, path, keeps, objects, resourceVersion });
        return { resource, objects, at };
      } catch (error) {
        if (error instanceof ApiFailure && error.reason === 'expired' && attempt < maxRestarts) continue;
        if (error instanceof UnknownField) {
          this.#onlyAsJson.add(resource.id);
          continue;
        }
        if (error instanceof ApiFailure && error.status === 404) return await this.#listNotServed(resource);
        return { resource, objects, gap: gapOfFailedList(resource, namespace, error), at: anytime };
      }
    }
  }

  /**
   * Returns the result for a list that the API server does not have (404). If a custom resource is certainly not
   * installed, the result is an empty list. Otherwise the result is a gap.
   */
  async #listNotServed(resource: AnyResource): Promise<Collected> {
    const empty = { resource, objects: [], at: anytime };
    const gap = listGap(resource, 'not-served', `the server does not serve ${resource.id}`);
    if (!resource.custom) return { ...empty, gap };
    try {
      return (await isNotDiscovered(this.#client, resource)) ? empty : { ...empty, gap };
    } catch (error) {
      if (!(error instanceof ApiFailure)) throw error;
      const detail = `asking for ${apiVersionOf(resource)}: ${error.message}`;
      return { ...empty, gap: listGap(resource, error.reason, detail) };
    }
  }
}

/** Milliseconds for a document of a sample. Such a document is short, and a run must not wait for silent kubelets. */
const timeForSample = 3_000;

/** The answer for a machine that only a privileged Pod could read. A document can accept this answer. */
const notAllowed = { status: 403, text: 'needs --allow privileged-pods' };

/** Leaves out the Pods of kubefault with their namespaces. They come and go with each run. */
const withoutOwnPods = (collected: Collected): Collected => ({
  ...collected,
  objects: collected.objects.filter(
    ({ metadata: { name, namespace = name } }) => !Object.hasOwn(ownNamespaces, namespace),
  ),
});

/** Returns a name of a certificate without its type. An IPv6 address gets its short form: `fd00::1`. */
function nameInCertificate(text: string): string {
  const name = text.replace(/^(?:DNS|IP Address):/, '');
  return isIPv6(name) ? new URL(`http://[${name}]`).hostname.slice(1, -1) : name;
}

/** Returns the gap for a document that could not be read. */
function gapOfFailedDocument(request: DocumentRequest, { reason, message, remedy: special }: ApiFailure): Gap {
  const { permission } = request.document;
  const remedy =
    special ??
    (reason === 'forbidden' && permission
      ? `grant the verb ${permission.verb} on ${permission.resource}${isPath(permission.resource) ? '' : ` in API group "${permission.group}"`}; kubefault rbac prints the complete role`
      : remedyOf(reason));
  return documentGap(request, reason, `reading ${nameOf(request)}: ${message}`, remedy);
}

/** Returns the gap for a list that could not be read. Throws the error again if it is a fault of kubefault. */
function gapOfFailedList(resource: AnyResource, namespace: string | undefined, error: unknown): Gap {
  const name = nameOfList(resource);
  if (error instanceof Malformed) return listGap(resource, 'malformed', `${name}: ${error.message}`);
  if (!(error instanceof ApiFailure)) throw error;
  const where = namespace === undefined ? 'all namespaces' : `namespace ${namespace}`;
  const what = resource.namespaced ? `${name} in ${where}` : name;
  return listGap(resource, error.reason, `listing ${what}: ${error.message}`);
}

/** Returns a gap over the list of a resource, with a remedy if there is one. */
function listGap(resource: AnyResource, reason: Gap['reason'], detail: string): Gap {
  const remedy =
    reason === 'forbidden'
      ? `grant the verb list on ${resource.plural} in API group "${groupOf(resource)}"; kubefault rbac prints the complete role`
      : remedyOf(reason);
  return { of: resource.id, reason, detail, ...(remedy && { remedy }) };
}

/** Returns advice for a failed request, of a list or a document. Undefined: there is none for this reason. */
const remedyOf = (reason: Gap['reason']): string | undefined =>
  reason === 'throttled' ? 'run again with --qps 5, or when the server is less busy' : undefined;
