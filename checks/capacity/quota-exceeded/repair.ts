import type { ResourceQuota } from 'kubefault/resources';
import {
  appliedSpecOf,
  type Container,
  changePods,
  command,
  describe,
  formatAmount,
  formatRef,
  input,
  patch,
  podCounts,
  podSpecOf,
  type RefusedWorkload,
  type Repair,
  toRef,
} from 'kubefault/sdk';
import { amountOf, countedField, limitsIn, missingPods, perPod, unit } from './facts.ts';

/** If the Pods need more than this many times the limit, the workload is probably wrong, not the quota. */
const mostGrowth = 4n;
/** A controller doubles its pause after each refusal, up to 1000 seconds. */
const retry = 'After many refusals, a controller can take 17 minutes to try again.';

/** Raises each limit that is too low for the missing Pods. */
export function makeRoom(quota: ResourceQuota, refused: readonly RefusedWorkload[]): Repair {
  const limits = Object.entries(quota.spec?.hard ?? {}).flatMap(([limit, text]) => {
    const [hard, used] = [amountOf(text), amountOf(quota.status?.used?.[limit])];
    const asked = refused.reduce((sum, refusal) => sum + missingPods(refusal) * perPod(limit, refusal), 0n);
    if (asked === 0n || used + asked <= hard) return [];
    const applied = appliedSpecOf(quota)?.hard?.[limit];
    if (amountOf(applied) >= used + asked) return { limit, raised: String(applied) };
    const isPlausible = hard > 0n && [hard, used].some(amount => used + asked <= mostGrowth * amount);
    return { limit, raised: isPlausible ? withSurge(limit, used + asked) : undefined };
  });
  if (limits.length === 0) return { look: describe(quota), advice: `The quota has room now. ${retry}` };
  const scaledBack = limits.some(({ raised }) => raised === undefined) ? scaleBack(refused) : undefined;
  if (scaledBack) return scaledBack;
  const hard = Object.fromEntries(limits.map(({ limit, raised }) => [limit, raised ?? input('AMOUNT')]));
  return { fix: patch(quota, { spec: { hard } }), warning: `Lets the namespace use more. ${retry}` };
}

/** Adds a quarter, which is the default maxSurge of the next rollout. */
function withSurge(limit: string, amount: bigint): string {
  const isBytes = /memory|storage$|hugepages/.test(limit);
  const step = isBytes ? unit * 1024n ** 2n : limit.endsWith('cpu') ? unit / 1000n : unit;
  const steps = ((amount * 5n) / 4n + step - 1n) / step;
  return isBytes ? `${steps}Mi` : formatAmount('cpu', steps * step);
}

/** Lowers the replicas to the Pods that exist. */
function scaleBack([first, another]: readonly RefusedWorkload[]): Repair | undefined {
  if (!first || another || ['DaemonSet', 'Job'].includes(first.workload.kind)) return undefined;
  const { wanted, existing } = podCounts(first.workload);
  if (existing === 0 || wanted <= 2 * existing) return undefined;
  return {
    fix: command`kubectl scale ${first.workload} --replicas=${existing}`,
    warning: `${formatRef(toRef(first.workload))} keeps ${existing} of its ${wanted} desired Pods.`,
    advice: 'If all these Pods are needed, raise the quota instead.',
  };
}

/** Removes limits that were added after the last apply. Otherwise a person has to choose the requests and limits. */
export function meetDemands(quota: ResourceQuota, refusal: RefusedWorkload): Repair {
  const demanded = limitsIn(quota, refusal);
  const applied = appliedSpecOf(quota)?.hard;

  if (applied && demanded.length > 0 && demanded.every(limit => !Object.hasOwn(applied, limit))) {
    const hard = Object.fromEntries(demanded.map(limit => [limit, null]));
    return {
      fix: patch(quota, { spec: { hard } }),
      warning: `The quota no longer limits ${demanded.join(', ')}. ${retry}`,
    };
  }
  const lacking = ({ resources }: Container) =>
    demanded
      .map(countedField)
      .flatMap(found => (found && resources?.[found[0]]?.[found[1]] === undefined ? [found] : []));
  const withInputs = (container: Container): object => {
    const added: Record<string, object> = {};
    for (const [field, resource] of lacking(container))
      added[field] = { ...added[field], [resource]: input(`${resource}_${field.slice(0, -1)}`.toUpperCase()) };
    return { name: container.name, resources: added };
  };
  const { containers = [], initContainers } = podSpecOf(refusal.workload) ?? {};
  // If the template has all values, the refusal is about an injected container.
  if ([...containers, ...(initContainers ?? [])].flatMap(lacking).length === 0) return { look: describe(quota) };
  return changePods(refusal.workload, {
    containers: containers.map(withInputs),
    initContainers: initContainers?.map(withInputs),
  });
}
