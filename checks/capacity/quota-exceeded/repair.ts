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
  parseQuantity,
  patch,
  podCounts,
  podSpecOf,
  type RefusedWorkload,
  type Repair,
  toRef,
} from 'kubefault/sdk';
import { countedField, limitsIn } from './facts.ts';

const unit = 1_000_000_000n;
/** If the Pods need more than this many times the limit, the workload is probably wrong, not the quota. */
const mostGrowth = 4n;
/** A controller doubles its pause after each refusal, up to 1000 seconds. */
const retry = 'After many refusals, a controller can take 17 minutes to try again.';

const amountOf = (text: string | number | undefined): bigint => parseQuantity(String(text)) ?? 0n;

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

/** A rollout lacks one Pod, although all replicas exist. */
function missingPods({ workload }: RefusedWorkload): bigint {
  const { wanted, existing } = podCounts(workload);
  return BigInt(Math.max(1, wanted - existing));
}

/** A refusal has the amounts only for the limits that the next Pod exceeds. */
function perPod(limit: string, { message, workload }: RefusedWorkload): bigint {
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
  if (demanded.length === 0) return { look: describe(quota) };
  if (applied && demanded.every(limit => !Object.hasOwn(applied, limit))) {
    const hard = Object.fromEntries(demanded.map(limit => [limit, null]));
    return {
      fix: patch(quota, { spec: { hard } }),
      warning: `The quota no longer limits ${demanded.join(', ')}. ${retry}`,
    };
  }
  const withInputs = ({ name, resources }: Container): object => {
    const added: Record<string, object> = {};
    for (const [field, resource] of demanded.map(countedField).filter(found => found !== undefined))
      if (resources?.[field]?.[resource] === undefined)
        added[field] = { ...added[field], [resource]: input(`${resource}_${field.slice(0, -1)}`.toUpperCase()) };
    return { name, resources: added };
  };
  const { containers, initContainers } = podSpecOf(refusal.workload) ?? {};
  const spec = { containers: containers?.map(withInputs), initContainers: initContainers?.map(withInputs) };
  // If the template has all values, the refusal is about an injected container.
  return /_(?:LIMIT|REQUEST)/.test(JSON.stringify(spec))
    ? changePods(refusal.workload, spec)
    : { look: describe(quota) };
}
