import type { Ref } from 'kubefault/sdk';

/** The reason why the API server rejects a Pod, read from its message. */
interface Obstacle {
  /** The reason in plain words. The finding quotes the API server after this text. */
  readonly problem: string;
  /** Objects that the message names. */
  readonly names: readonly Ref[];
  /** The webhook that the message names. A webhook configuration can have several webhooks. */
  readonly webhook: string | undefined;
  /** Checks that cannot explain the refusal, because they are about other reasons. */
  readonly notCausedBy: readonly string[];
}

type Row = readonly [pattern: RegExp, problem: string, kind?: string | undefined, cause?: string];

/**
 * Messages of the admission plugins of the API server. The first matching row wins. If a message names an object, the
 * group `name` captures the name. `cause` is the check that may explain the refusal.
 * https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/
 */
const rows: readonly Row[] = [
  [
    /error looking up service account [^/\s]+\/(?<name>[^:\s]+)/,
    'its ServiceAccount is missing',
    'ServiceAccount',
    'access/service-account-missing',
  ],
  [/exceeded quota: (?<name>[^,\s]+)/, 'a ResourceQuota is exceeded', 'ResourceQuota', 'capacity/quota-exceeded'],
  [
    /failed quota: (?<name>[^:\s]+)/,
    'a ResourceQuota requires requests or limits',
    'ResourceQuota',
    'capacity/quota-exceeded',
  ],
  [/violates PodSecurity/, 'the Pod violates PodSecurity', undefined, 'access/pod-security-denied'],
  [/no PriorityClass with name (?<name>\S+)/, 'its PriorityClass is missing', 'PriorityClass'],
  [
    /failed calling webhook "(?<webhook>[^"]+)"/,
    'an admission webhook cannot be called',
    undefined,
    'control-plane/admission-webhook-unreachable',
  ],
  [/admission webhook "(?<webhook>[^"]+)" denied/, 'an admission webhook denies the Pod'],
  [/ValidatingAdmissionPolicy '(?<name>[^']+)'/, 'an admission policy denies the Pod', 'ValidatingAdmissionPolicy'],
  [
    /(?:maximum|minimum) \S+ usage per |\S+ max limit to request ratio per /,
    'the Pod violates a LimitRange',
    undefined,
    'capacity/limit-range-violated',
  ],
  [/RuntimeClass "(?<name>[^"]+)" not found/, 'its RuntimeClass is missing', 'RuntimeClass'],
  [/is being terminated/, 'its namespace is Terminating'],
  [/is invalid:/, 'the Pod is invalid'],
];

const causes = new Set(rows.flatMap(([, , , cause]) => cause ?? []));

const clusterScoped = new Set(['PriorityClass', 'RuntimeClass', 'ValidatingAdmissionPolicy']);

/** Reads from a message why the API server rejected a Pod, and which objects the message names. */
export function obstacleIn(message: string, namespace: string | undefined): Obstacle {
  for (const [pattern, problem, kind, cause] of rows) {
    const match = pattern.exec(message);
    if (!match) continue;
    const { name, webhook } = match.groups ?? {};
    const names = kind && name ? [clusterScoped.has(kind) ? { kind, name } : { kind, namespace, name }] : [];
    return { problem, names, webhook, notCausedBy: [...causes].filter(other => other !== cause) };
  }
  return { problem: 'the API server rejects the Pod', names: [], webhook: undefined, notCausedBy: [] };
}
