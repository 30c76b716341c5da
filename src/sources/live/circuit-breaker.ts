/**
 * Stops requests to an API server or kubelet that does not answer. Otherwise a run would wait for many timeouts. Stops
 * only requests that were made before the last timeout. Later requests are sent, because the server may answer again.
 *
 * Each request has a number, so that later requests have higher numbers.
 */
export class CircuitBreaker {
  #lastRequest = 0;
  readonly #server = new TimeoutCounter();
  /** Counts all kubelets together, because many kubelets are asked only once. */
  readonly #kubelets = new TimeoutCounter();
  /** By name of the Node: requests up to this number are stopped. */
  readonly #stoppedByNode = new Map<string, number>();

  nextRequest(): number {
    return ++this.#lastRequest;
  }

  /** @param node the Node whose kubelet answered the API server. Undefined: the API server answered alone */
  onAnswer(node: string | undefined): void {
    this.#server.reset();
    if (node !== undefined) this.#kubelets.reset();
  }

  /**
   * @param node the Node whose kubelet did not answer. Undefined: the API server did not answer
   * @param parallelRequests how many requests are sent at once
   */
  onTimeout(node: string | undefined, parallelRequests: number): void {
    if (node === undefined) this.#server.count(this.#lastRequest, parallelRequests);
    else {
      this.#kubelets.count(this.#lastRequest, parallelRequests);
      this.#stoppedByNode.set(node, this.#lastRequest);
    }
  }

  /** Returns who did not answer, so that this request is stopped. Undefined: the request can be sent. */
  blockedBy(request: number, node: string | undefined): string | undefined {
    if (request <= this.#server.stoppedUpTo) return 'the server';
    if (node === undefined) return undefined;
    if (request <= (this.#stoppedByNode.get(node) ?? 0)) return `the kubelet of Node ${node}`;
    return request <= this.#kubelets.stoppedUpTo ? 'the kubelets' : undefined;
  }
}

/** Counts timeouts in a row. After too many, stops all requests that were made until then. */
class TimeoutCounter {
  /** Requests up to this number are stopped. */
  stoppedUpTo = 0;
  #timeouts = 0;

  reset(): void {
    this.#timeouts = 0;
  }

  count(lastRequest: number, parallelRequests: number): void {
    this.#timeouts++;
    // A few timeouts can be chance. Two rounds of parallel requests without any answer are not.
    if (this.#timeouts >= 2 * parallelRequests) this.stoppedUpTo = lastRequest;
  }
}
