import { setTimeout as sleep } from 'node:timers/promises';
import type { Source } from '../evidence/source.ts';
import { Event, Lease } from '../resources/index.ts';
import type { Evidence } from '../runner/collect.ts';

/** Milliseconds between two rounds of `--watch`. A problem can also end without a change, such as an error in a log. */
const [shortestPause, pauseWithWatches, longestPause] = [2_000, 15_000, 30_000];

/** Keeps the clusters of `--watch` open, so that a round reads only what has changed. */
export class KeptSources {
  readonly #sources = new Map<string | undefined, Source>();
  /** The pause if a list cannot be watched. It grows with each round. */
  #pause = 3_000;
  #needsLists = false;

  /** Undefined: the cluster has to be opened. */
  take(context: string | undefined): Source | undefined {
    const source = this.#sources.get(context);
    this.#sources.delete(context);
    return source;
  }

  /** Keeps a source after a round. False: the connection has failed, so the caller closes the source. */
  keep(context: string | undefined, source: Source, evidence: Evidence): boolean {
    const works = evidence.tables.every(({ gap }) => !gap || ['forbidden', 'not-served'].includes(gap.reason));
    const isKept = source.watches !== undefined && works;
    if (isKept) {
      evidence.watch();
      this.#sources.set(context, source);
    }
    this.#needsLists ||= !isKept || evidence.causesLoad(evidence.tables.map(({ resource }) => resource));
    return isKept;
  }

  /** Leases and events change all the time, and end no problem. */
  async waitForChange(signal: AbortSignal): Promise<void> {
    const changed = new AbortController();
    const stops = [...(this.#needsLists ? [] : this.#sources.values())].map(({ watches }) =>
      watches?.onChange(({ id }) => id !== Lease.id && id !== Event.id && changed.abort()),
    );
    this.#pause = this.#needsLists ? Math.min(longestPause, this.#pause * 1.5) : this.#pause;
    const pause = this.#needsLists ? this.#pause : pauseWithWatches;
    this.#needsLists = false;
    await sleep(shortestPause, undefined, { signal }).catch(() => {});
    await sleep(pause - shortestPause, undefined, { signal: AbortSignal.any([signal, changed.signal]) }).catch(
      () => {},
    );
    for (const stop of stops) stop?.();
  }

  async close(): Promise<void> {
    await Promise.all([...this.#sources.values()].map(source => source.close()));
  }
}
