import { setMaxListeners } from 'node:events';

/** The longest time that a timer accepts, milliseconds. */
const longestTimer = 2 ** 31 - 1;

/** Limits the time in which a run reads one cluster. The time counts from `resume` to `pause`. */
export class RunLimit {
  /** Aborts when the time is over or when the run is interrupted. */
  readonly signal: AbortSignal;
  readonly #timeout = new AbortController();
  readonly #message: string;
  /** Milliseconds that the run may still read. */
  #remaining: number;
  #resumedAt = 0;
  #timer: NodeJS.Timeout | undefined;

  /** `text` is the limit as the user wrote it. */
  constructor(milliseconds: number, text: string, interruption: AbortSignal) {
    this.#remaining = Math.min(milliseconds, longestTimer);
    this.#message = `the run timed out after ${text} (--run-timeout)`;
    this.signal = AbortSignal.any([interruption, this.#timeout.signal]);
    // Every request listens to this signal, so turn off Node's warning about leaked listeners.
    setMaxListeners(0, this.signal);
  }

  /** Says that the time is over. Undefined: there is time left. */
  get reached(): string | undefined {
    return this.#timeout.signal.aborted ? this.#message : undefined;
  }

  resume(): void {
    this.pause();
    this.#resumedAt = performance.now();
    const abort = (): void => this.#timeout.abort(new DOMException(this.#message, 'TimeoutError'));
    this.#timer = setTimeout(abort, this.#remaining);
  }

  pause(): void {
    if (!this.#timer) return;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#remaining = Math.max(0, this.#remaining - (performance.now() - this.#resumedAt));
  }
}
