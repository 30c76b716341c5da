import { unescape } from 'node:querystring';
import { setTimeout as sleep } from 'node:timers/promises';
import { type PeerCertificate, TLSSocket } from 'node:tls';
import { Agent, buildConnector, type Dispatcher, ProxyAgent, request, WebSocket } from 'undici';
import { KubefaultError } from '../../errors.ts';
import { anytime, type Interval } from '../../evidence/interval.ts';
import { ApiFailure, abortFailure, connectionFailure, statusFailure } from './api-failure.ts';
import { CircuitBreaker } from './circuit-breaker.ts';
import type { Connection } from './connection.ts';
import type { Credentials } from './credentials.ts';
import { type AnswerMemory, readBody, readLines } from './read-body.ts';
import { Throttle } from './throttle.ts';

export interface ClientOptions {
  /** Milliseconds for one request and its whole answer. */
  readonly timeout: number;
  /** Milliseconds for the first answer of the API server, with all attempts. Default: no such limit. */
  readonly firstTimeout?: number | undefined;
  readonly qps?: number | undefined;
  readonly userAgent: string;
  /** Aborts all requests. If the reason is a TimeoutError, its message becomes the reason of the gaps. */
  readonly signal: AbortSignal;
  /** Waits before a request is repeated. Default: waits that many milliseconds, or until the signal. */
  readonly wait?: ((milliseconds: number) => Promise<unknown>) | undefined;
}

/** An answer with status 200, or with another status that the caller accepts. */
interface Response {
  readonly status: number;
  readonly content: Buffer;
  readonly type: string;
  /** When the server answered, by its own clock. */
  readonly at: Interval;
}

export interface JsonResponse {
  readonly json: unknown;
  readonly at: Interval;
}

interface TextResponse extends Pick<Response, 'status' | 'at'> {
  readonly text: string;
}

type JsonDetails = Pick<RequestDetails, 'accept' | 'memory' | 'signal'>;

interface RequestDetails {
  /** Says whether an answer with another status than 200 is accepted. Absent: no such answer is accepted. */
  readonly isAnswer?: ((answer: { status: number; text: string }) => boolean) | undefined;
  /** JSON. */
  readonly body?: string;
  /** Default: POST with a body, and GET without. */
  readonly method?: 'DELETE' | undefined;
  /** Ends the request in place of the signal of the run. */
  readonly signal?: AbortSignal | undefined;
  /** The accepted types of the answer. Default: JSON before any other type. */
  readonly accept?: string | undefined;
  /** Memory for the answer. The next answer in this memory replaces the answer. Default: new memory. */
  readonly memory?: AnswerMemory | undefined;
  /**
   * Milliseconds for an answer that a kubelet usually gives at once. Such a request is not repeated after a
   * timeout, and after some timeouts, no such request is sent.
   */
  readonly timeout?: number | undefined;
  /** True: the request does not wait for other requests, which may hang. */
  readonly isUrgent?: boolean;
  /** The Node whose kubelet answers through the API server, if the Node is known. */
  readonly node?: string | undefined;
}

/** Requests that ask about the user. They change nothing, so that they can be repeated. */
const reviews = {
  SelfSubjectReview: 'authentication.k8s.io/v1',
  SelfSubjectAccessReview: 'authorization.k8s.io/v1',
} as const;

const maxAttempts = 4;

/** A document gets fewer attempts, because many documents come from kubelets that can be down. */
const maxAttemptsForDocument = 2;

/**
 * After a timeout, one more attempt is made, because the connection may have been dead. More attempts take too long.
 */
const maxAttemptsAfterTimeout = 2;

/** The longest time between two attempts, in milliseconds. */
const longestWait = 30_000;

const parallelRequests = 4;

/** Milliseconds. An API server sends a bookmark every minute, so a watch that is silent for longer may be dead. */
const longestSilence = 90_000;

/** Connections that are kept open, with the credentials of the user. */
interface Session {
  readonly dispatcher: Dispatcher;
  /** Each watch keeps a connection of its own. */
  readonly forWatches: Dispatcher;
  readonly headers: Credentials['headers'];
}

/**
 * Reads from one API server. Limits the time, size and number of requests, and repeats a request if that can help.
 * Does not follow redirects. Only `create` and `delete` change something.
 */
export class ApiClient {
  readonly #connection: Connection;
  readonly #options: ClientOptions;
  readonly #throttle: Throttle;
  /** Samples wait for kubelets, which may be silent. Other requests must not wait behind them. */
  readonly #throttleOfSamples: Throttle;
  readonly #circuitBreaker = new CircuitBreaker();
  /** How many requests with a `timeout` of their own had no answer in time. */
  #lateAnswers = 0;
  /** The session for the next request. Undefined: that request opens one. */
  #session: Promise<Session> | undefined;
  #serverCertificate: PeerCertificate | undefined;

  constructor(connection: Connection, options: ClientOptions) {
    this.#connection = connection;
    this.#options = options;
    this.#throttle = new Throttle(parallelRequests, options.qps);
    this.#throttleOfSamples = options.qps ? this.#throttle : new Throttle(parallelRequests);
  }

  /**
   * Reads a path that answers with JSON, such as a list.
   *
   * @throws ApiFailure; KubefaultError if there are no credentials
   */
  async getJson(path: string, parse = parseText, details: JsonDetails = {}): Promise<JsonResponse> {
    const response = await this.#request(path, details, maxAttempts);
    return { json: jsonOf(response, parse), at: response.at };
  }

  /**
   * Reads a document as text.
   *
   * @throws as `getJson`
   */
  async getText(
    path: string,
    { isAnswer, node, timeout }: Pick<RequestDetails, 'isAnswer' | 'node' | 'timeout'>,
  ): Promise<TextResponse> {
    const { status, content, at } = await this.#request(path, { isAnswer, node, timeout }, maxAttemptsForDocument);
    return { status, text: content.toString('utf8'), at };
  }

  /**
   * Reads a path as text, ahead of waiting requests. `limit` is the time for all attempts together, in milliseconds. The time for a login does not
   * count, because a credential plugin can wait for its user.
   *
   * @throws as `getJson`
   */
  async getWithin(limit: number, path: string, isAnswer?: RequestDetails['isAnswer']): Promise<TextResponse> {
    const { status, content, at } = await this.#within(limit, signal =>
      this.#request(path, { isAnswer, signal, isUrgent: true }, maxAttempts),
    );
    return { status, text: content.toString('utf8'), at };
  }

  /**
   * Reads the first answer of the API server as JSON, within `firstTimeout`.
   *
   * @throws as `getJson`
   */
  getFirstJson(path: string): Promise<JsonResponse> {
    const { firstTimeout } = this.#options;
    if (firstTimeout === undefined) return this.getJson(path);
    return this.#within(firstTimeout, signal => this.getJson(path, parseText, { signal }));
  }

  async #within<T>(limit: number, send: (signal: AbortSignal) => Promise<T>): Promise<T> {
    this.#session ??= this.#openSession();
    await this.#session;
    const deadline = new AbortController();
    const reason = new DOMException(`no answer within ${limit / 1000} s`, 'TimeoutError');
    const timer = setTimeout(() => deadline.abort(reason), limit);
    const signal = AbortSignal.any([this.#options.signal, deadline.signal]);
    try {
      // undici does not end a request that still waits for its connection.
      return await unlessAborted(signal, send(signal));
    } finally {
      clearTimeout(timer);
    }
  }

  /**
   * Asks the API server who the user is, or whether the user may do something.
   *
   * @throws as `getJson`
   */
  async review(kind: keyof typeof reviews, spec?: object): Promise<JsonResponse> {
    const apiVersion = reviews[kind];
    const path = `/apis/${apiVersion}/${kind.toLowerCase()}s`;
    const body = JSON.stringify({ apiVersion, kind, ...(spec && { spec }) });
    const response = await this.#request(path, { body, isAnswer: ({ status }) => status === 201 }, maxAttempts);
    return { json: jsonOf(response), at: response.at };
  }

  /**
   * Creates an object. Answers with any status below 500, because an error such as 409 tells the caller what to do.
   *
   * @param path the path of the list, with a query if needed
   * @throws as `getJson`
   */
  async create(path: string, object: object): Promise<{ readonly status: number; readonly json: unknown }> {
    const details = { body: JSON.stringify(object), isAnswer: isFinal };
    const response = await this.#request(path, details, maxAttemptsForDocument);
    return { status: response.status, json: jsonOf(response) };
  }

  /**
   * Deletes an object and all that the object owns. `signal` limits the time, because the run may be over.
   *
   * @throws as `getJson`
   */
  async delete(path: string, signal: AbortSignal): Promise<void> {
    const body = JSON.stringify({ propagationPolicy: 'Background', gracePeriodSeconds: 0 });
    await this.#request(path, { method: 'DELETE', body, signal, isAnswer: isFinal }, 1);
  }

  /**
   * Opens a watch, and returns its lines. The request is sent once, and waits for no other request.
   *
   * @throws ApiFailure, also while the lines are read
   */
  async getLines(path: string, signal: AbortSignal): Promise<AsyncIterable<string>> {
    this.#session ??= this.#openSession();
    const opening = this.#session;
    const { forWatches: dispatcher, headers } = await opening;
    const { statusCode, body } = await request(`${this.#connection.server}${path}`, {
      dispatcher,
      headers: { ...headers, accept: 'application/json', 'user-agent': this.#options.userAgent },
      signal: AbortSignal.any([signal, this.#options.signal]),
      bodyTimeout: longestSilence,
    });
    if (statusCode === 200) return readLines(body);
    if (statusCode === 401) this.#endSession(opening);
    throw statusFailure(statusCode, (await readBody(body)).toString('utf8'), undefined);
  }

  /**
   * Opens a WebSocket with the credentials of the user. The caller closes the socket.
   *
   * @throws KubefaultError if there are no credentials
   */
  async openWebSocket(path: string, protocols: readonly string[]): Promise<WebSocket> {
    this.#session ??= this.#openSession();
    const { dispatcher, headers } = await this.#session;
    const url = `${this.#connection.server.replace(/^http/, 'ws')}${path}`;
    const pairs = Object.entries(headers).flatMap(([name, values]) =>
      [values].flat().map((value): [string, string] => [name, value]),
    );
    return new WebSocket(url, { protocols: [...protocols], dispatcher, headers: pairs });
  }

  /**
   * The certificate that the API server showed for the newest connection. Undefined: there was no connection with TLS,
   * or a proxy is on the way.
   */
  get serverCertificate(): PeerCertificate | undefined {
    return this.#serverCertificate;
  }

  async close(): Promise<void> {
    const session = this.#session;
    this.#session = undefined;
    await session
      ?.then(({ dispatcher, forWatches }) => Promise.all([dispatcher.destroy(), forWatches.destroy()]))
      .catch(() => {});
  }

  /** Sends a request. If that fails and another attempt can help, waits and sends the request again. */
  async #request(path: string, details: RequestDetails, maxAttempts: number): Promise<Response> {
    const { node } = details;
    const number = this.#circuitBreaker.nextRequest();
    const throttle = details.timeout === undefined ? this.#throttle : this.#throttleOfSamples;
    let hasNewCredentials = false;
    for (let attempt = 1; ; attempt++) {
      let session: Promise<Session> | undefined;
      try {
        const send = (): Promise<Response> => {
          const blocker = this.#circuitBreaker.blockedBy(number, node);
          if (blocker) throw new ApiFailure('timeout', `${blocker} did not answer earlier requests`);
          if (details.timeout !== undefined && this.#lateAnswers >= parallelRequests)
            throw new ApiFailure('timeout', 'earlier requests of this type timed out');
          this.#session ??= this.#openSession();
          session = this.#session;
          return this.#send(path, session, details).catch((error: unknown) => {
            if (details.timeout !== undefined && (error as ApiFailure).reason === 'timeout') this.#lateAnswers++;
            // The circuit breaker must know about the failure before the next request starts.
            if (error instanceof ApiFailure) this.#reportFailure(error, node);
            throw error;
          });
        };
        const response = await (details.isUrgent ? send() : throttle.run(send));
        throttle.answered();
        this.#circuitBreaker.onAnswer(node);
        return response;
      } catch (error) {
        // The credentials have expired, and there are no new ones.
        if (hasNewCredentials && error instanceof KubefaultError)
          throw new ApiFailure('unauthenticated', error.message, { status: 401 });
        if (!(error instanceof ApiFailure)) throw error;
        // The credentials may have expired. New credentials are tried once.
        if (error.status === 401 && !hasNewCredentials) {
          hasNewCredentials = true;
          this.#endSession(session);
          continue;
        }
        if (error.reason === 'throttled') throttle.slower();
        const attemptsLeft = (error.reason === 'timeout' ? maxAttemptsAfterTimeout : maxAttempts) - attempt;
        // A kubelet that refuses the connection does so again. A later look tries once more.
        const isKubeletDown = details.timeout !== undefined && error.reason === 'server-error';
        const canHelp =
          error.isRetryable && !isKubeletDown && attemptsLeft > 0 && !this.#circuitBreaker.blockedBy(number, node);
        if (!canHelp) throw error;
        await this.#waitAfter(attempt, error, details.signal);
      }
    }
  }

  /**
   * Tells the circuit breaker who did not answer: the API server, or the kubelet of this Node. An error with an HTTP
   * status is an answer too.
   */
  #reportFailure({ reason, status, isRetryable, isKubeletTimeout }: ApiFailure, node: string | undefined): void {
    // If the whole run is out of time, requests fail with the reason `timeout` too. Such failures are not retryable.
    const isServerTimeout = reason === 'timeout' && isRetryable;
    const isTimeout = isKubeletTimeout ? node !== undefined : isServerTimeout;
    if (isTimeout) this.#circuitBreaker.onTimeout(node, this.#throttle.limit);
    else if (status !== undefined) this.#circuitBreaker.onAnswer(node);
  }

  /**
   * Waits before the next attempt: as long as the server says, or longer after each attempt.
   *
   * @throws ApiFailure if the run ends in the meantime
   */
  async #waitAfter(attempt: number, { retryAfter }: ApiFailure, signal = this.#options.signal): Promise<void> {
    const { wait = (time: number) => sleep(time, undefined, { signal }) } = this.#options;
    // The random part keeps many clients from returning at the same time.
    const milliseconds = retryAfter ?? Math.random() * Math.min(8_000, 500 * 2 ** attempt);
    await wait(Math.min(milliseconds, longestWait)).catch(() => {
      throw abortFailure(signal);
    });
  }

  /** Gets the credentials, and prepares connections with them. */
  async #openSession(): Promise<Session> {
    const { signal, timeout } = this.#options;
    const { headers, tls } = await unlessAborted(signal, this.#connection.authorize(signal));
    const onCertificate = (certificate: PeerCertificate): void => {
      this.#serverCertificate = certificate;
    };
    const open = (connections: number | null): Dispatcher =>
      dispatcherFor(this.#connection.proxy, tls, { timeout, connections }, onCertificate);
    // Lists and samples have their own connections. One more stays free for an urgent request.
    return { headers, dispatcher: open(2 * parallelRequests + 1), forWatches: open(null) };
  }

  /** Closes a session after its running requests. The next request opens a new session with new credentials. */
  #endSession(old: Promise<Session> | undefined): void {
    if (this.#session === old) this.#session = undefined;
    void old
      ?.then(({ dispatcher, forWatches }) => Promise.all([dispatcher.close(), forWatches.close()]))
      .catch(() => {});
  }

  /**
   * Sends a request once.
   *
   * @throws as `getJson`
   */
  async #send(path: string, opening: Promise<Session>, details: RequestDetails): Promise<Response> {
    const { isAnswer, body, method = body === undefined ? 'GET' : 'POST' } = details;
    const session = await opening.catch((error: unknown) => {
      if (this.#session === opening) this.#session = undefined;
      throw error;
    });
    const { server } = this.#connection;
    const { userAgent } = this.#options;
    const timeout = details.timeout ?? this.#options.timeout;
    const signal = details.signal ?? this.#options.signal;
    const patience = details.timeout === undefined ? undefined : idleTimeout(timeout);
    const timeoutSignal = patience?.signal ?? AbortSignal.timeout(timeout);
    try {
      const response = await request(`${server}${path}`, {
        dispatcher: session.dispatcher,
        headers: {
          ...session.headers,
          accept: details.accept ?? 'application/json, */*',
          'user-agent': userAgent,
          ...(body !== undefined && { 'content-type': 'application/json' }),
        },
        method,
        ...(body !== undefined && { body }),
        signal: AbortSignal.any([timeoutSignal, signal]),
      });
      const { statusCode: status, headers } = response;
      const content = await readBody(response.body, details.memory);
      if (status !== 200) {
        const text = content.toString('utf8');
        if (!isAnswer?.({ status, text })) throw statusFailure(status, text, headers['retry-after']);
      }
      return { status, content, type: String(headers['content-type']), at: timeIn(String(headers['date'])) };
    } catch (error) {
      if (error instanceof ApiFailure) throw error;
      if (signal.aborted) throw abortFailure(signal);
      if (timeoutSignal.aborted)
        throw new ApiFailure('timeout', `timed out after ${timeout / 1000} s`, {
          isRetryable: details.timeout === undefined,
          isKubeletTimeout: details.timeout !== undefined,
        });
      throw connectionFailure(error);
    } finally {
      patience?.clear();
    }
  }
}

/** A timeout that hardly counts the time in which this process is too busy to read an answer. */
function idleTimeout(milliseconds: number): { readonly signal: AbortSignal; readonly clear: () => void } {
  const [controller, tick] = [new AbortController(), 50];
  let left = milliseconds;
  const timer = setInterval(() => {
    left -= tick;
    if (left <= 0) controller.abort();
  }, tick);
  return { signal: controller.signal, clear: () => clearInterval(timer) };
}

/** Is a repeated request useless? The server understood the request and knows the user. */
const isFinal = ({ status }: { readonly status: number }): boolean =>
  status >= 200 && status < 500 && status !== 401 && status !== 429;

/**
 * Creates the object of undici that opens connections, directly or through a proxy.
 *
 * @throws ApiFailure for a proxy of another protocol
 */
function dispatcherFor(
  proxy: string | undefined,
  tls: Credentials['tls'],
  { timeout, connections }: { readonly timeout: number; readonly connections: number | null },
  onCertificate: (certificate: PeerCertificate) => void,
): Dispatcher {
  const limits = { headersTimeout: timeout, bodyTimeout: timeout, connections };
  const connect = { ...tls, timeout: Math.min(10_000, timeout) };
  if (proxy === undefined) {
    const open = buildConnector(connect);
    const openAndLook: buildConnector.connector = (options, callback) =>
      open(options, (...result) => {
        const [, socket] = result;
        const certificate = socket instanceof TLSSocket ? socket.getPeerCertificate() : undefined;
        // A resumed session can have no certificate.
        if (certificate?.valid_to) onCertificate(certificate);
        callback(...result);
      });
    return new Agent({ connect: openAndLook, ...limits });
  }
  const { protocol, username, password } = new URL(proxy);
  if (!/^(?:https?|socks5):$/.test(protocol))
    throw new ApiFailure('unreachable', `expected an http, https or socks5 proxy, found ${protocol}`);
  const token = `Basic ${Buffer.from(`${unescape(username)}:${unescape(password)}`).toString('base64')}`;
  return new ProxyAgent({
    uri: proxy,
    ...(username && { token }),
    requestTls: connect,
    // kubectl also verifies an https proxy in the same way as the server.
    ...(protocol === 'https:' && {
      proxyTls: { ...(tls.ca && { ca: tls.ca }), rejectUnauthorized: tls.rejectUnauthorized },
    }),
    // Proxies refuse tunnels to http servers.
    proxyTunnel: false,
    ...limits,
  });
}

/** Waits for `work`, but only until the run ends. A credential plugin can wait for its user forever. */
async function unlessAborted<T>(signal: AbortSignal, work: Promise<T>): Promise<T> {
  if (signal.aborted) throw abortFailure(signal);
  let onAbort = (): void => {};
  const aborted = new Promise<never>((_, reject) => {
    onAbort = () => reject(abortFailure(signal));
    signal.addEventListener('abort', onAbort);
  });
  try {
    return await Promise.race([work, aborted]);
  } finally {
    signal.removeEventListener('abort', onAbort);
  }
}

/** Returns the time in a Date header, which leaves out fractions of a second. */
function timeIn(header: string): Interval {
  const date = Date.parse(header);
  return Number.isNaN(date) ? anytime : { from: date, to: date + 1000 };
}

const parseText = (json: Buffer): unknown => JSON.parse(json.toString('utf8'));

/**
 * Parses the JSON in an answer.
 *
 * @throws ApiFailure if the answer is no JSON
 */
function jsonOf({ content, type }: Response, parse = parseText): unknown {
  try {
    return parse(content);
  } catch {
    const found = content.length === 0 ? 'nothing' : type.startsWith('application/json') ? 'broken JSON' : type;
    throw new ApiFailure('malformed', `expected JSON, found ${found}`, { status: 200 });
  }
}
