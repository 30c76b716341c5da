import { EventEmitter } from 'node:events';
import type { Watches } from '../../evidence/source.ts';
import type { AnyObject } from '../../evidence/table.ts';
import type { AnyResource } from '../../resources/resource.ts';
import type { ApiClient } from './api-client.ts';
import { type ListToWatch, Watch } from './watch.ts';

/** The watches of a live cluster, one for each list that was read. */
export class LiveWatches implements Watches {
  readonly #client: ApiClient;
  /** The key is the API path of the list. */
  readonly #watches = new Map<string, Watch>();
  readonly #changes = new EventEmitter<{ change: [AnyResource, string | undefined] }>();
  /** The ids of the resources that the run wants to be watched. */
  readonly #wanted = new Set<string>();

  constructor(client: ApiClient) {
    this.#client = client;
  }

  start(resources: readonly AnyResource[]): void {
    for (const { id } of resources) this.#wanted.add(id);
    for (const watch of this.#watches.values()) if (this.#wanted.has(watch.resource.id)) watch.start();
  }

  covers({ id }: AnyResource): boolean {
    const own = this.#wanted.has(id) ? [...this.#watches.values()].filter(({ resource }) => resource.id === id) : [];
    return own.length > 0 && own.every(({ works }) => works);
  }

  onChange(listener: (resource: AnyResource, namespace: string | undefined) => void): () => void {
    this.#changes.on('change', listener);
    return () => this.#changes.off('change', listener);
  }

  /** Notes a list that was just read. If the API server has refused to watch the list, it is not asked again. */
  async listed(list: ListToWatch): Promise<void> {
    const earlier = this.#watches.get(list.path);
    const isRefused = earlier?.state === 'refused';
    await earlier?.close();
    const watch = new Watch(this.#client, list, namespace => this.#changes.emit('change', list.resource, namespace));
    if (isRefused) watch.state = 'refused';
    this.#watches.set(list.path, watch);
    if (this.#wanted.has(list.resource.id)) watch.start();
  }

  /** The objects of a list. Undefined: the list has to be read, because no watch has all its changes. */
  async objectsAt(path: string, mayLag: boolean): Promise<readonly AnyObject[] | undefined> {
    const watch = this.#watches.get(path);
    if (watch?.state !== 'running' || !watch.works) return undefined;
    // A second attempt costs less than a list.
    const isUsable = mayLag || (await watch.catchUp()) || (watch.state === 'running' && (await watch.catchUp()));
    return isUsable ? watch.objects : undefined;
  }

  async close(): Promise<void> {
    this.#wanted.clear();
    await Promise.all([...this.#watches.values()].map(watch => watch.close()));
  }
}
