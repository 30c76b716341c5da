import type { ResourceQuota } from 'kubefault/resources';
import { parseQuantity, podCounts, podSpecOf, type Refusal, type RefusedWorkload } from 'kubefault/sdk';

/** Does the API server name this quota: `exceeded quota: NAME, requested: ...` or `failed quota: NAME: must specify ...`? */
export const namesQuota = (message: string, quota: string): boolean =>
  [...message.matchAll(/\b(?:exceeded|failed) quota: ([^,:\s]+)/g)].some(([, name]) => name === quota);

/**
 * Limits on the number of objects (`count/widgets.example.com`) that the quota controller has seen but does not count.
 * The cluster does not serve such a resource. All other limits are counted sooner or later.
 * https://kubernetes.io/docs/concepts/policy/resource-quotas/
 */
export const uncountedIn = ({ spec, status }: ResourceQuota): readonly string[] =>
  Object.entries(spec?.hard ?? {}).flatMap(([resource, hard]) => {
    const isNoted = resource.startsWith('count/') && status?.hard?.[resource] === hard;
    return isNoted && status?.used?.[resource] === undefined ? [resource] : [];
  });

/** The limits of the quota that a refusal names. */
export function limitsIn({ spec }: ResourceQuota, { message }: Refusal): readonly string[] {
  const [, reason = ''] = /(?:requested:|must specify) (.*)/.exec(message) ?? [];
  return Object.keys(spec?.hard ?? {}).filter(limit => reason.split(/[\s,;=]/).includes(limit));
}

/** The field of a container that a limit counts: `['requests', 'cpu']` for `cpu`. Undefined: the limit counts objects. */
export function countedField(limit: string): readonly ['requests' | 'limits', string] | undefined {
  if (/^(?:cpu|memory|ephemeral-storage|hugepages-.*)$/.test(limit)) return ['requests', limit];
  const [, field, resource] = /^(requests|limits)\.(.*)/.exec(limit) ?? [];
  return resource ? [field === 'limits' ? 'limits' : 'requests', resource] : undefined;
}

/** The fields whose change can cause a refusal. A full quota also refuses a good revision. */
export const fieldsIn = (quota: ResourceQuota, refusal: Refusal): readonly string[] =>
  limitsIn(quota, refusal).flatMap(limit => {
    const field = countedField(limit);
    return [`spec.hard.${limit}`, ...(field ? [`resources.${field.join('.')}`] : [])];
  });

/** One resource that a quota limits. */
interface Usage {
  readonly resource: string;
  readonly used: string;
  readonly hard: string;
  /**
   * The used share of the limit. 1 means that the limit is used up. If the limit is 0, the share is 0, because such a
   * limit forbids all use. Undefined if a value is not a quantity.
   */
  readonly ratio: number | undefined;
}

/**
 * The usage of each limit that the cluster counts. Undefined until the quota controller has counted all these limits.
 */
export function usageOf(quota: ResourceQuota): readonly Usage[] | undefined {
  const { spec, status } = quota;
  const uncounted = uncountedIn(quota);
  const usage: Usage[] = [];
  for (const [resource, hard] of Object.entries({ ...status?.hard, ...spec?.hard })) {
    const used = status?.used?.[resource];
    if (uncounted.includes(resource)) continue;
    if (used === undefined) return undefined;
    const [of, most] = [parseQuantity(used), parseQuantity(hard)];
    const ratio = of === undefined || most === undefined ? undefined : most === 0n ? 0 : Number(of) / Number(most);
    usage.push({ resource, used, hard, ratio });
  }
  return usage;
}

/** A rollout lacks one Pod, although all replicas exist. */
export function missingPods({ workload }: RefusedWorkload): bigint {
  const { wanted, existing } = podCounts(workload);
  return BigInt(Math.max(1, wanted - existing));
}

/** A refusal has the amounts only for the limits that the next Pod exceeds. */
export function perPod(limit: string, { message, workload }: RefusedWorkload): bigint {
  const requested = /requested: (\S+)/
    .exec(message)?.[1]
    ?.split(',')
    .find(pair => pair.startsWith(`${limit}=`));
  if (requested) return amountOf(requested.slice(limit.length + 1));
  const field = countedField(limit);
  if (!field) return ['pods', 'count/pods'].includes(limit) ? unit : 0n;
  const containers = podSpecOf(workload)?.containers ?? [];
  return containers.reduce((sum, { resources }) => sum + amountOf(resources?.[field[0]]?.[field[1]]), 0n);
}

/** Amounts are in billionths. */
export const unit = 1_000_000_000n;

export const amountOf = (text: string | number | undefined): bigint => parseQuantity(String(text)) ?? 0n;
