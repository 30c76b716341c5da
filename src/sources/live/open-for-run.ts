import { setMaxListeners } from 'node:events';
import { toDocumentAnswer } from '../../decoding/to-document-answer.ts';
import { ApiServerReadyz } from '../../documents/api-server-health.ts';
import type { Answer } from '../../documents/document.ts';
import { failure, KubefaultError } from '../../errors.ts';
import type { Interval } from '../../evidence/interval.ts';
import type { Source } from '../../evidence/source.ts';
import type { ApiClient } from './api-client.ts';
import { ApiFailure } from './api-failure.ts';
import { loadConnection } from './connection.ts';
import { type LiveOptions, LiveSource } from './live.ts';
import { isOutage, type OpenedClient, openClient } from './open-client.ts';
import type { Outage, OutageOptions } from './outage/outage-source.ts';

export type RunSourceOptions = LiveOptions & OutageOptions;

export interface RunSource {
  readonly source: Source;
  /** Why the API server cannot be used. The source then has no lists. */
  readonly outage?: KubefaultError;
}

/**
 * Opens a cluster for a run, and asks /readyz before any list. If the API server does not answer, or has lost etcd, the
 * source has what can be seen without the API.
 *
 * @throws KubefaultError if the kubeconfig, the credentials or the address are wrong
 */
export async function openForRun(options: RunSourceOptions): Promise<RunSource> {
  const connection = loadConnection(options);
  const without = async (outage: Omit<Outage, 'connection'>): Promise<RunSource> => {
    const { outageSource } = await import('./outage/outage-source.ts');
    return { source: await outageSource({ ...outage, connection }, options), outage: outage.error };
  };
  const etcdLost = new AbortController();
  const signal = AbortSignal.any([options.signal, etcdLost.signal]);
  // Each waiting request and each script listens to this signal.
  setMaxListeners(0, signal);
  let opened: OpenedClient;
  try {
    opened = await openClient({ ...options, signal }, connection);
  } catch (error) {
    if (error instanceof KubefaultError && isOutage(error) && !options.signal.aborted) return await without({ error });
    throw error;
  }
  const { client, server, context, version } = opened;
  const error = failure('ERR_NO_ETCD', { server, context });
  const live = watchingEtcd(new LiveSource(opened, { ...options, signal }), client, () =>
    etcdLost.abort(new DOMException('/readyz reports that etcd failed during the run; run again', 'TimeoutError')),
  );
  const readyz = await askReadyz(client);
  if (!readyz) return { source: live };
  if (!(await hasLostEtcd(client, readyz)) || options.signal.aborted) return { source: withReadyz(live, readyz) };
  await live.close();
  return await without({ error, answered: { target: live.target, version, readyz } });
}

type Readyz = Answer & { readonly at: Interval };

/** Milliseconds for /readyz and for a list of one object. The API server itself waits two seconds for etcd. */
const patience = 5_000;

/** Undefined: /readyz is refused, or gives no answer in time. */
async function askReadyz(client: ApiClient): Promise<Readyz | undefined> {
  const path = ApiServerReadyz.request?.({}) ?? '';
  const answer = await client.getWithin(patience, path, () => true).catch(ignoreFailure);
  return answer && (answer.status === 200 || ApiServerReadyz.answers?.(answer)) ? answer : undefined;
}

function ignoreFailure(error: unknown): undefined {
  if (error instanceof ApiFailure) return undefined;
  throw error;
}

/** Does /readyz fail because of etcd? `etcd-readiness` has a timeout of its own, and can fail while etcd works. */
const blamesEtcd = ({ text }: Answer): boolean => /^\[-\]etcd /m.test(text);

/**
 * Would lists only wait for their timeouts? etcd may be slow, or may just elect a leader. So a small list must fail too,
 * and /readyz must not recover in the meantime.
 */
async function hasLostEtcd(client: ApiClient, readyz: Answer): Promise<boolean> {
  if (!blamesEtcd(readyz)) return false;
  // Only a list with `resourceVersion` comes from the cache without a question to etcd.
  if (await client.getWithin(patience, '/api/v1/nodes?limit=1').catch(ignoreFailure)) return false;
  return blamesEtcd((await askReadyz(client)) ?? readyz);
}

/** While a request waits for long, asks /readyz again and again. Calls `onLost` if the API server has lost etcd. */
function watchingEtcd(live: Source, client: ApiClient, onLost: () => void): Source {
  let isAsking = false;
  async function ask(): Promise<void> {
    if (isAsking) return;
    isAsking = true;
    // The waiting requests report other errors, such as expired credentials.
    const isLost = await askReadyz(client)
      .then(readyz => readyz !== undefined && hasLostEtcd(client, readyz))
      .catch(() => false);
    isAsking = false;
    if (isLost) onLost();
  }
  let waiting = 0;
  let timer: NodeJS.Timeout | undefined;
  async function watched<T>(request: Promise<T>): Promise<T> {
    if (waiting++ === 0) timer = setInterval(() => void ask(), patience);
    try {
      return await request;
    } finally {
      if (--waiting === 0) clearInterval(timer);
    }
  }
  const { kind, target, cluster, notes, customKinds, watches } = live;
  return {
    kind,
    target,
    cluster,
    notes,
    customKinds,
    watches,
    collect: (resource, request) => watched(live.collect(resource, request)),
    read: request => watched(live.read(request)),
    close: () => live.close(),
  };
}

/** Gives checks the answer that /readyz gave at the start. A later look asks again. */
function withReadyz(live: Source, readyz: Readyz): Source {
  let isUsed = false;
  const { kind, target, cluster, notes, customKinds, watches } = live;
  return {
    kind,
    target,
    cluster,
    notes,
    customKinds,
    watches,
    collect: (resource, request) => live.collect(resource, request),
    async read(request) {
      if (isUsed || request.document.id !== ApiServerReadyz.id) return await live.read(request);
      isUsed = true;
      return toDocumentAnswer(request, readyz, readyz.at);
    },
    close: () => live.close(),
  };
}
