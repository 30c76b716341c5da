import { Malformed } from '../resources/malformed.ts';
import { defineDocument } from './document.ts';

export interface ApiServerHealth {
  readonly healthy: boolean;
  readonly status: number;
  /** The results of the single health checks. Empty if the server reports only the status. */
  readonly checks: readonly { readonly name: string; readonly ok: boolean; readonly detail: string }[];
}

/**
 * Declares the document for `/readyz` or `/livez`. The server answers with 200 or 500 and a line for each health check:
 * `[+]etcd ok`, `[-]etcd failed: reason withheld`. The role system:public-info-viewer lets everyone read these paths.
 * https://kubernetes.io/docs/reference/using-api/health-checks/
 */
const healthDocument = (path: 'readyz' | 'livez') =>
  ({
    id: path,
    capability: 'api',
    format: 'text',
    budget: 1,
    // There is only one such document, so it needs no name.
    name: () => '',
    request: () => `/${path}?verbose`,
    answers: ({ status, text }: { readonly status: number; readonly text: string }) =>
      status >= 500 && isOfApiServer(text),
    decode: ({ status, text }: { readonly status: number; readonly text: string }): ApiServerHealth => {
      const checks = [...text.matchAll(checkLine)].map(([, sign, name = '', detail = '']) => ({
        name,
        ok: sign === '+',
        detail,
      }));
      if (status === 200 && checks.length === 0 && text.trim() !== 'ok')
        throw new Malformed(`expected lines such as "[+]ping ok" from /${path}`);
      return { healthy: status === 200, status, checks };
    },
  }) as const;

const checkLine = /^\[([+-])\](\S+) ?(.*)$/gm;

/**
 * Does the text come from the API server itself? A load balancer that reaches no API server answers with a text of its
 * own.
 *
 * The API server prints a line for each health check. If these lines are withheld, the last line still identifies the
 * server. A request that the API server cannot serve is answered with a Status object.
 */
function isOfApiServer(text: string): boolean {
  if (text.search(checkLine) >= 0 || /^(readyz|livez|healthz) check failed$/m.test(text)) return true;
  try {
    return (JSON.parse(text) as { kind?: unknown } | null)?.kind === 'Status';
  } catch {
    return false;
  }
}

/** Is the API server ready to serve requests? The answer of `/readyz`. */
export const ApiServerReadyz = defineDocument<Record<never, never>, ApiServerHealth>()(healthDocument('readyz'));
/** Does the API server work, or does it have to be restarted? The answer of `/livez`. */
export const ApiServerLivez = defineDocument<Record<never, never>, ApiServerHealth>()(healthDocument('livez'));
