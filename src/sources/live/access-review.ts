import type { Access } from '../../access/permissions.ts';
import type { AccessAnswer } from '../../access/preflight.ts';
import { isPath } from '../../documents/permission.ts';
import type { Interval } from '../../evidence/interval.ts';
import type { AnyResource } from '../../resources/resource.ts';
import type { CustomKind } from '../../sdk/custom-resources/resources.ts';
import type { ApiClient, ClientOptions } from './api-client.ts';
import { ApiFailure } from './api-failure.ts';
import { discoverCustomKinds, isNotDiscovered } from './discovery.ts';
import type { KubeconfigOptions } from './kubeconfig.ts';
import { openClient } from './open-client.ts';

/** The user as the API server sees it. */
export interface Identity {
  readonly user: string;
  readonly groups: readonly string[];
}

/** Asks an API server about permissions without reading anything. */
export interface AccessReview {
  readonly server: string;
  readonly context: string;
  readonly version: string;
  /**
   * Milliseconds by which the server's clock is ahead of this machine. Negative if the clock is behind. Undefined if
   * the server sends no time.
   */
  readonly ahead: number | undefined;
  /** Returns the user, or the reason why the user is unknown. */
  whoAmI(): Promise<Identity | { readonly unknown: string }>;
  /** Asks whether the user may do something. A refused review has the outcome `unknown` and is not an error. */
  mayI(access: Omit<Access, 'of'>): Promise<AccessAnswer>;
  /** False if discovery shows that this custom resource is not installed. */
  mayBeInstalled(resource: AnyResource): Promise<boolean>;
  /** The custom kinds that are installed. */
  customKinds(): Promise<readonly CustomKind[]>;
  close(): Promise<void>;
}

export interface AccessReviewOptions extends KubeconfigOptions, ClientOptions {
  /** The clock of this machine by default. Tests pass another clock. */
  readonly now?: () => number;
}

/**
 * Connects to a cluster with the same credentials and limits as a run.
 *
 * @throws KubefaultError if there is no cluster to ask
 */
export async function openAccessReview(options: AccessReviewOptions): Promise<AccessReview> {
  const { now = Date.now } = options;
  const askedAt = now();
  const { client, server, context, version, at } = await openClient(options);
  return {
    server,
    context,
    version,
    ahead: clockDifference(at, { from: askedAt, to: now() }),
    whoAmI: () => whoAmI(client),
    mayI: access => mayI(client, access),
    mayBeInstalled: async resource => !resource.custom || !(await isNotDiscovered(client, resource).catch(() => false)),
    customKinds: () => discoverCustomKinds(client),
    close: () => client.close(),
  };
}

/**
 * Returns by how many milliseconds the server's clock is ahead of the clock of this machine. Negative: the server's
 * clock is behind. Undefined: the server sent no time.
 *
 * @param server when the server answered, by its own clock
 * @param here when the server answered, by the clock of this machine
 */
function clockDifference(server: Interval, here: Interval): number | undefined {
  if (!Number.isFinite(server.from)) return undefined;
  if (server.from > here.to) return server.from - here.to;
  // If the two intervals overlap, the clocks may be equal.
  return Math.min(0, server.to - here.from);
}

/**
 * Asks for the name and the groups of the user:
 * https://kubernetes.io/docs/reference/kubernetes-api/authentication-resources/self-subject-review-v1/
 */
async function whoAmI(client: ApiClient): Promise<Identity | { readonly unknown: string }> {
  try {
    const { json } = await client.review('SelfSubjectReview');
    const { username, groups } =
      (json as { status?: { userInfo?: { username?: unknown; groups?: unknown } } } | null)?.status?.userInfo ?? {};
    if (typeof username !== 'string') return { unknown: 'the response contains no user name' };
    return {
      user: username,
      groups: (Array.isArray(groups) ? groups : []).filter((group): group is string => typeof group === 'string'),
    };
  } catch (error) {
    if (error instanceof ApiFailure) return { unknown: error.message };
    throw error;
  }
}

/**
 * Asks for one permission:
 * https://kubernetes.io/docs/reference/kubernetes-api/authorization-resources/self-subject-access-review-v1/
 */
async function mayI(
  client: ApiClient,
  { verb, group, resource, namespace }: Omit<Access, 'of'>,
): Promise<AccessAnswer> {
  // `pods/log` is a resource and a subresource.
  const [name, subresource] = resource.split('/');
  const attributes = isPath(resource)
    ? { nonResourceAttributes: { path: resource, verb } }
    : {
        resourceAttributes: {
          verb,
          group,
          resource: name,
          ...(subresource !== undefined && { subresource }),
          ...(namespace !== undefined && { namespace }),
        },
      };
  try {
    const { json } = await client.review('SelfSubjectAccessReview', attributes);
    const { allowed, denied, reason, evaluationError } =
      (json as { status?: Readonly<Record<string, unknown>> } | null)?.status ?? {};
    const explanation = [reason, evaluationError].filter(text => typeof text === 'string' && text !== '').join('; ');
    const isContradiction = allowed === true && denied === true;
    if (typeof allowed !== 'boolean' || isContradiction)
      return { outcome: 'unknown', reason: 'the response neither allows nor denies the access' };
    if (allowed) return { outcome: 'allowed', reason: explanation };
    // The server asks several authorizers. If none allows the access, an authorizer with an error could still allow it.
    const isFinal = denied === true || !evaluationError;
    return { outcome: isFinal ? 'denied' : 'unknown', reason: explanation };
  } catch (error) {
    if (error instanceof ApiFailure) return { outcome: 'unknown', reason: `asking: ${error.message}` };
    throw error;
  }
}
