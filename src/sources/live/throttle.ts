import { setTimeout as sleep } from 'node:timers/promises';

/** A clock in milliseconds. Only differences between two times matter. */
interface Timer {
  readonly now: () => number;
  readonly sleep: (milliseconds: number) => Promise<unknown>;
}

/**
 * Limits the number of parallel requests. `slower` halves the limit. Good answers raise the limit again: after three
 * answers, a limit of three becomes four. With `qps`, there is also a pause between the starts of two requests.
 */
export class Throttle {
  readonly #highestLimit: number;
  /** Milliseconds between the starts of two requests. */
  readonly #pause: number;
  readonly #clock: Timer;
  #limit: number;
  #running = 0;
  #answersSinceChange = 0;
  /** With `qps`: the earliest time at which the next request may start. */
  #nextStart = 0;
  /** Starts the requests that wait for a slot. The request that has waited longest comes first. */
  readonly #waiting: (() => void)[] = [];

  /** @param clock the real clock by default. Tests pass another clock. */
  constructor(limit: number, qps?: number, clock: Timer = { now: () => performance.now(), sleep }) {
    this.#highestLimit = limit;
    this.#clock = clock;
    this.#limit = limit;
    this.#pause = qps ? 1000 / qps : 0;
  }

  get limit(): number {
    return this.#limit;
  }

  /** Sends a request as soon as the limits allow it. */
  async run<T>(request: () => Promise<T>): Promise<T> {
    if (this.#running < this.#limit) this.#running++;
    // Waits until `#startWaiting` starts this request, and counts it as running.
    else await new Promise<void>(resolve => this.#waiting.push(resolve));
    try {
      if (this.#pause) await this.#waitForStart();
      return await request();
    } finally {
      this.#running--;
      this.#startWaiting();
    }
  }

  /** Must be called if the server is overloaded. */
  slower(): void {
    this.#limit = Math.max(1, Math.floor(this.#limit / 2));
    this.#answersSinceChange = 0;
  }

  /** Must be called after each good answer. */
  answered(): void {
    this.#answersSinceChange++;
    if (this.#answersSinceChange < this.#limit || this.#limit >= this.#highestLimit) return;
    this.#limit++;
    this.#answersSinceChange = 0;
    this.#startWaiting();
  }

  /** Starts waiting requests in order, up to the limit. */
  #startWaiting(): void {
    while (this.#running < this.#limit) {
      const start = this.#waiting.shift();
      if (!start) return;
      this.#running++;
      start();
    }
  }

  /** Waits until the pause after the start of the last request is over. */
  async #waitForStart(): Promise<void> {
    const now = this.#clock.now();
    const start = Math.max(now, this.#nextStart);
    this.#nextStart = start + this.#pause;
    if (start > now) await this.#clock.sleep(start - now);
  }
}
