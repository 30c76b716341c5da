import type { WebSocket } from 'undici';
import type { ApiClient } from '../api-client.ts';
import { ApiFailure } from '../api-failure.ts';
import { channels, openContainerSocket } from '../container-socket.ts';
import { containerName } from './manifests.ts';
import type { Question } from './prober.ts';

/** The time for one answer, in milliseconds. Questions can wait for others before them. */
const timeout = 60_000;

const closed = (): ApiFailure => new ApiFailure('server-error', 'the connection to the probe Pod was closed');

interface Waiting {
  readonly resolve: (content: unknown) => void;
  readonly reject: (failure: ApiFailure) => void;
}

/**
 * A connection to the standard input and output of the program in a probe Pod. The program ends with the connection, even
 * if this process is killed.
 */
export class ProberConnection {
  /** Resolves when the connection has ended. */
  readonly ended: Promise<unknown>;
  readonly #socket: WebSocket;
  /** The questions without an answer, by their number. */
  readonly #waiting = new Map<number, Waiting>();
  readonly #decoder = new TextDecoder();
  #asked = 0;
  /** The start of a line whose end has not arrived. */
  #partOfLine = '';

  private constructor(socket: WebSocket) {
    this.#socket = socket;
    this.ended = new Promise(resolve => socket.addEventListener('close', resolve));
    socket.addEventListener('message', ({ data }) => this.#receive(Buffer.from(data as ArrayBuffer)));
    const fail = (): void => this.#fail(closed());
    socket.addEventListener('close', fail);
    socket.addEventListener('error', fail);
  }

  /**
   * Connects to the program.
   *
   * @throws ApiFailure
   */
  static async open(
    client: ApiClient,
    at: { readonly namespace: string; readonly pod: string },
  ): Promise<ProberConnection> {
    const query = new URLSearchParams({ container: containerName, stdin: 'true', stdout: 'true' });
    const { socket } = await openContainerSocket(client, at, 'attach', query);
    await new Promise<void>((resolve, reject) => {
      socket.addEventListener('open', () => resolve(), { once: true });
      socket.addEventListener('error', () => reject(new ApiFailure('server-error', 'the server refuses to attach')), {
        once: true,
      });
    });
    return new ProberConnection(socket);
  }

  /**
   * Asks the program.
   *
   * @throws ApiFailure if there is no answer
   */
  async ask(question: Question): Promise<unknown> {
    const id = this.#asked++;
    const line = `${JSON.stringify({ id, question })}\n`;
    let timer: NodeJS.Timeout | undefined;
    try {
      return await new Promise((resolve, reject) => {
        if (this.#socket.readyState !== this.#socket.OPEN) throw closed();
        this.#waiting.set(id, { resolve, reject });
        timer = setTimeout(() => reject(new ApiFailure('timeout', 'the probe Pod does not answer')), timeout);
        this.#socket.send(Buffer.concat([Buffer.of(channels.stdin), Buffer.from(line)]));
      });
    } finally {
      clearTimeout(timer);
      this.#waiting.delete(id);
    }
  }

  /** Reads a message. A line can arrive in several messages. */
  #receive(message: Buffer): void {
    if (message[0] !== channels.stdout) return;
    const lines = (this.#partOfLine + this.#decoder.decode(message.subarray(1), { stream: true })).split('\n');
    this.#partOfLine = lines.pop() ?? '';
    for (const line of lines) {
      const { id = -1, content } = answerIn(line) ?? {};
      if (content) this.#waiting.get(id)?.resolve(content);
    }
  }

  #fail(failure: ApiFailure): void {
    for (const { reject } of this.#waiting.values()) reject(failure);
  }
}

/** Undefined for a line of another program. An agent that is injected with NODE_OPTIONS prints such lines. */
function answerIn(line: string): { readonly id?: number; readonly content?: unknown } | undefined {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}
