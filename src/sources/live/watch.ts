/** https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes */
import { setTimeout as sleep } from 'node:timers/promises';
import { decode, validated } from '../../decoding/decode.ts';
import { type AnyObject, keyOf } from '../../evidence/table.ts';
import { Malformed } from '../../resources/malformed.ts';
import type { AnyResource } from '../../resources/resource.ts';
import type { ApiClient } from './api-client.ts';
import { ApiFailure } from './api-failure.ts';

/** A list that was read in full. */
export interface ListToWatch {
  readonly resource: AnyResource;
  readonly path: string;
  readonly keeps: ReadonlySet<string>;
  readonly objects: readonly AnyObject[];
  readonly resourceVersion: string;
}

/** Milliseconds after the first and after many failures, as in client-go. */
const [shortestBackoff, longestBackoff] = [800, 30_000];

/** An API server with nothing left to send is silent for at least this many milliseconds. */
const idleTime = 100;

/** Keeps a list up to date. The list can lag behind for any time, until `catchUp` has proven the opposite. */
export class Watch {
  /** `lost`: changes are missing, so the list has to be read again. `refused`: the list cannot be watched. */
  state: 'idle' | 'running' | 'lost' | 'refused' = 'idle';
  readonly resource: AnyResource;
  readonly #client: ApiClient;
  readonly #path: string;
  readonly #keeps: ReadonlySet<string>;
  readonly #onChange: (namespace: string | undefined) => void;
  #objects: readonly AnyObject[];
  #resourceVersion: string;
  /** Holds the changes that `#objects` lacks so far. The value undefined stands for a deleted object. */
  readonly #changes = new Map<string, AnyObject | undefined>();
  #failedConnections = 0;
  #running: { readonly stop: AbortController; readonly ended: Promise<void> } | undefined;

  constructor(client: ApiClient, list: ListToWatch, onChange: (namespace: string | undefined) => void) {
    this.resource = list.resource;
    this.#client = client;
    this.#path = list.path;
    this.#keeps = list.keeps;
    this.#objects = list.objects;
    this.#resourceVersion = list.resourceVersion;
    this.#onChange = onChange;
  }

  /** False while the watch cannot be opened again and again, or is refused. */
  get works(): boolean {
    return this.state !== 'refused' && this.#failedConnections < 2;
  }

  /** The same array as last time, if nothing has changed. */
  get objects(): readonly AnyObject[] {
    const changes = this.#changes;
    if (changes.size === 0) return this.#objects;
    const namespaces = new Set([...changes.keys()].map(key => key.slice(0, key.indexOf('/'))));
    const objects: AnyObject[] = [];
    for (const object of this.#objects) {
      const key = namespaces.has(object.metadata.namespace ?? '') ? keyOf(object.metadata) : '';
      const current = changes.has(key) ? changes.get(key) : object;
      if (current) objects.push(current);
      changes.delete(key);
    }
    for (const added of changes.values()) if (added) objects.push(added);
    changes.clear();
    this.#objects = objects;
    return objects;
  }

  start(): void {
    if (this.state !== 'idle' && this.state !== 'running') return;
    this.state = 'running';
    const stop = new AbortController();
    this.#running ??= { stop, ended: this.#follow(stop.signal) };
  }

  /** Ends the watch for good. */
  async close(): Promise<void> {
    this.state = 'lost';
    await this.#stop();
  }

  async #stop(): Promise<void> {
    const running = this.#running;
    this.#running = undefined;
    running?.stop.abort();
    await running?.ended;
  }

  /**
   * Proves that the list has all changes up to now. A connection can die without a sign. So this is a new watch, which
   * the API server has to end after a second, and in which the server must have been idle. False: there is no proof.
   */
  async catchUp(): Promise<boolean> {
    await this.#stop();
    const began = performance.now();
    let [last, wasIdle] = [Infinity, false];
    const noteIdleness = (): void => {
      wasIdle ||= performance.now() - last >= idleTime;
      last = performance.now();
    };
    const isComplete = await this.#watch(1, AbortSignal.timeout(5_000), noteIdleness);
    noteIdleness();
    this.start();
    return isComplete && wasIdle && performance.now() - began >= 950;
  }

  async #follow(signal: AbortSignal): Promise<void> {
    for (let failures = 0; this.state === 'running' && !signal.aborted; ) {
      const began = performance.now();
      // The random times keep all watches from ending together.
      await this.#watch(300 + Math.floor(300 * Math.random()), signal);
      if (performance.now() - began > longestBackoff) failures = 0;
      const backoff = Math.min(longestBackoff, shortestBackoff * 2 ** failures++) * (1 + Math.random());
      await sleep(backoff, undefined, { signal }).catch(() => {});
    }
  }

  /** Watches once, from the last known resourceVersion. Returns true if the API server has ended the watch in order. */
  async #watch(seconds: number, signal: AbortSignal, onData = (): void => {}): Promise<boolean> {
    const query = new URLSearchParams({
      watch: 'true',
      allowWatchBookmarks: 'true',
      resourceVersion: this.#resourceVersion,
      timeoutSeconds: String(seconds),
    });
    let isOpen = false;
    try {
      const lines = await this.#client.getLines(`${this.#path}?${query}`, signal);
      [isOpen, this.#failedConnections] = [true, 0];
      onData();
      for await (const line of lines) {
        this.#apply(line);
        onData();
      }
      return true;
    } catch (error) {
      const { status = 0 } = error instanceof ApiFailure ? error : {};
      // Some proxies answer a watch with a list.
      const isNoWatch = error instanceof Malformed || error instanceof SyntaxError;
      if (isNoWatch || [400, 403, 404, 405].includes(status)) this.state = 'refused';
      else if (status === 410) this.state = 'lost';
      if (!isOpen && !signal.aborted) this.#failedConnections++;
      return false;
    }
  }

  /** @throws ApiFailure if the event is an error; Malformed; SyntaxError */
  #apply(line: string): void {
    const { type, object } = JSON.parse(line) ?? {};
    if (type === 'ERROR') throw new ApiFailure('server-error', 'the watch has failed', { status: object?.code });
    const resourceVersion: unknown = object?.metadata?.resourceVersion;
    if (!['ADDED', 'MODIFIED', 'DELETED', 'BOOKMARK'].includes(type) || typeof resourceVersion !== 'string')
      throw new Malformed('expected an event of a watch');
    if (type !== 'BOOKMARK') {
      validated(this.resource, object);
      const { name, namespace } = object.metadata;
      const current = type === 'DELETED' ? undefined : decode(this.resource, object, this.#keeps);
      this.#changes.set(keyOf({ name, namespace }), current);
      this.#onChange(namespace);
    }
    this.#resourceVersion = resourceVersion;
  }
}
