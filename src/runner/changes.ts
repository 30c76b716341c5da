import type { Source } from '../evidence/source.ts';
import type { AnyResource } from '../resources/resource.ts';
import type { Clock } from './run-options.ts';
import type { NextLook } from './settle.ts';

/** Milliseconds. One change usually comes with others, such as a Pod with its EndpointSlice and its Deployment. */
const timeForBurst = 50;

/** Notes where the watches have seen changes since the last look began. */
export class Changes {
  readonly stop: () => void;
  /** The namespaces with changes, by the id of the resource. */
  readonly #noted = new Map<string, Set<string | undefined>>();
  #onNoted = (): void => {};

  constructor({ watches }: Source) {
    const note = ({ id }: AnyResource, namespace: string | undefined): void => {
      this.#noted.set(id, (this.#noted.get(id) ?? new Set<string | undefined>()).add(namespace));
      this.#onNoted();
    };
    this.stop = watches?.onChange(note) ?? (() => {});
  }

  /** Waits until the next look is due, or until a change can have ended a problem: then returns true. `rest` is the least pause. */
  async wait(
    { resources, namespaces }: NextLook,
    { dueAt, rest, clock }: { readonly dueAt: number; readonly rest: number; readonly clock: Clock },
    signal: AbortSignal,
  ): Promise<boolean> {
    const restedAt = clock.now() + rest;
    const changed = new AbortController();
    const matters = (namespace: string | undefined): boolean => namespaces.has(namespace) || namespaces.has(undefined);
    this.#onNoted = () => {
      if (resources.some(({ id }) => [...(this.#noted.get(id) ?? [])].some(matters))) changed.abort();
    };
    this.#onNoted();
    await clock.sleep(Math.max(0, dueAt - clock.now()), AbortSignal.any([signal, changed.signal])).catch(() => {});
    this.#onNoted = () => {};
    if (changed.signal.aborted)
      await clock.sleep(Math.max(timeForBurst, restedAt - clock.now()), signal).catch(() => {});
    this.#noted.clear();
    return changed.signal.aborted;
  }
}
