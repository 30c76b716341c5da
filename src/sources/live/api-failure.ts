import { reasonOf } from '../../errors.ts';
import { redact } from '../../redaction/redact.ts';
import type { GapReason } from '../../results/gap.ts';

/** Thrown if a request has no usable answer. */
export class ApiFailure extends Error {
  override readonly name = 'ApiFailure';
  readonly reason: GapReason;
  /** The HTTP status of the answer, if there was one. */
  readonly status: number | undefined;
  readonly isRetryable: boolean;
  /** Milliseconds until the next attempt, if the server asks for a pause. */
  readonly retryAfter: number | undefined;
  /** The API server passed the request on to a kubelet, which did not answer. Logs of containers come from kubelets. */
  readonly isKubeletTimeout: boolean;
  /** Tells the user what to do, in one sentence. Undefined: the reason says enough. */
  readonly remedy: string | undefined;

  constructor(
    reason: GapReason,
    message: string,
    details: {
      status?: number;
      isRetryable?: boolean;
      retryAfter?: number;
      isKubeletTimeout?: boolean;
      remedy?: string;
    } = {},
  ) {
    super(message);
    this.reason = reason;
    this.status = details.status;
    this.isRetryable = details.isRetryable ?? false;
    this.retryAfter = details.retryAfter;
    this.isKubeletTimeout = details.isKubeletTimeout ?? false;
    this.remedy = details.remedy;
  }
}

/** Returns the failure of requests after the user interrupted the run, or after the run was out of time. */
export function abortFailure({ reason }: AbortSignal): ApiFailure {
  // The message of a TimeoutError says which limit was reached.
  const { name, message } = (reason ?? {}) as Partial<Error>;
  return name === 'TimeoutError' && message
    ? new ApiFailure('timeout', message)
    : new ApiFailure('interrupted', 'the run was interrupted');
}

/** Returns the failure for an HTTP status that means an error. */
export function statusFailure(
  status: number,
  body: string,
  retryAfterHeader: string | string[] | undefined,
): ApiFailure {
  // The server names the user: `User "jane" cannot list ...`. In JSON, the quotes are escaped.
  const user = /User \\?"([^"\\]{1,200})/.exec(body)?.[1];
  const seconds = Number(retryAfterHeader);
  const wait = retryAfterHeader !== undefined && seconds >= 0 ? { retryAfter: seconds * 1000 } : {};
  switch (status) {
    case 401:
      return new ApiFailure('unauthenticated', 'the server does not accept the credentials (401)', { status });
    case 403:
      return new ApiFailure('forbidden', `refused (403)${user ? ` to ${user}` : ''}`, { status });
    case 404:
      return new ApiFailure('not-served', 'the server does not serve this resource (404)', { status });
    case 410:
      return new ApiFailure('expired', 'the list expired between two pages (410)', { status });
    case 429:
      return new ApiFailure('throttled', 'the server is overloaded (429)', { status, isRetryable: true, ...wait });
    default:
      return new ApiFailure('server-error', `the server answered ${status}`, {
        status,
        isRetryable: status >= 500,
        ...wait,
        // If the kubelet does not answer the API server, the body has an error of the Go library.
        isKubeletTimeout:
          status >= 500 && /i\/o timeout|no route to host|deadline exceeded|handshake timeout/.test(body),
      });
  }
}

export function connectionFailure(error: unknown): ApiFailure {
  const code = (error as { code?: string }).code ?? '';
  // If a name has several addresses, each address has an error of its own.
  const reason = redact(reasonOf(error instanceof AggregateError ? error.errors.at(-1) : error) || code);
  if (/TIMEOUT/.test(code)) return new ApiFailure('timeout', reason, { isRetryable: true });
  // The connection ended in the middle of an answer.
  if (/CONTENT_LENGTH|SOCKET|ECONNRESET|EPIPE/.test(code))
    return new ApiFailure('truncated', reason, { isRetryable: true });
  return new ApiFailure('unreachable', code && !reason.includes(code) ? `${code}: ${reason}` : reason, {
    // The server may be starting, or the name server may be busy.
    isRetryable: /ECONNREFUSED|EAI_AGAIN/.test(code) || /ECONNREFUSED/.test(reason),
  });
}
