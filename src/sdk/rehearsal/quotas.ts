/** https://kubernetes.io/docs/concepts/policy/resource-quotas/ */
import type { Pod, ResourceQuota } from '../../resources/index.ts';
import { matches } from '../../resources/matches.ts';
import { toRef } from '../../resources/to-ref.ts';
import { podRequests } from '../capacity.ts';
import { type Container, lastingContainers } from '../pods.ts';
import { amountsOf, formatAmount, greatestAmounts, sum } from '../quantities.ts';
import { describe, patch } from '../repairs.ts';
import type { Setback } from './setback.ts';

/** The usage of quotas, while Pods are deleted and created. */
export class QuotaUsage {
  readonly #used = new Map<ResourceQuota, Map<string, bigint>>();
  readonly #quotasIn: (namespace: string | undefined) => readonly ResourceQuota[];

  constructor(quotasIn: (namespace: string | undefined) => readonly ResourceQuota[]) {
    this.#quotasIn = quotasIn;
  }

  /** Counts a Pod. With -1, the Pod no longer counts. */
  charge(pod: Pod, times: 1n | -1n): void {
    for (const quota of this.#quotasOf(pod)) {
      const used = this.#usedOf(quota);
      for (const [limit, amount] of used) used.set(limit, amount + times * usageOf(pod, limit));
    }
  }

  /** A full quota has room again once the old Pod is gone. A quota that is exceeded has not. */
  refusalOf(pod: Pod): Setback | undefined {
    for (const quota of this.#quotasOf(pod)) {
      const refused = `is refused by ResourceQuota ${quota.metadata.name}`;
      const hard = [...amountsOf(quota.spec?.hard)];
      const [unset] = hard.find(([limit]) => lacksValue(pod, limit)) ?? [];
      if (unset) {
        const repair = { look: describe(quota), advice: `Set ${unset} in the Pod template, or add a LimitRange.` };
        return { reason: `${refused}: a container does not set ${unset}`, cause: toRef(quota), repair };
      }
      const wanted = (limit: string): bigint => (this.#usedOf(quota).get(limit) ?? 0n) + usageOf(pod, limit);
      const exceeded = hard.filter(([limit, most]) => usageOf(pod, limit) > 0n && wanted(limit) > most);
      if (exceeded.length === 0) continue;
      const atFirst = amountsOf(quota.status?.used);
      const raised = exceeded.map(([limit]) => {
        const needed = greatestAmounts([atFirst, new Map([[limit, wanted(limit)]])]).get(limit) ?? 0n;
        return [limit, formatAmount(resourceOf(limit), needed)] as const;
      });
      const texts = exceeded.map(([limit, most]) => `${limit} ${formatAmount(resourceOf(limit), most)}`);
      return {
        reason: `${refused}: the namespace exceeds ${texts.join(', ')}`,
        cause: toRef(quota),
        repair: {
          fix: patch(quota, { spec: { hard: Object.fromEntries(raised) } }),
          warning: 'Raises the quota to what the Pods of the namespace need.',
        },
      };
    }
    return undefined;
  }

  #quotasOf(pod: Pod): readonly ResourceQuota[] {
    return this.#quotasIn(pod.metadata.namespace).filter(quota => isInScope(pod, quota));
  }

  #usedOf(quota: ResourceQuota): Map<string, bigint> {
    const used = this.#used.get(quota) ?? new Map(amountsOf(quota.status?.used));
    this.#used.set(quota, used);
    return used;
  }
}

const resourceOf = (limit: string): string => limit.replace(/^(requests\.|limits\.|count\/)/, '');

const containersOf = ({ spec }: Pod): readonly Container[] => [
  ...(spec?.initContainers ?? []),
  ...(spec?.containers ?? []),
];

function usageOf(pod: Pod, limit: string): bigint {
  if (!limit.startsWith('limits.')) return podRequests(pod).get(resourceOf(limit)) ?? 0n;
  const limitsOf = ({ resources }: Pick<Container, 'resources'>) => amountsOf(resources?.limits);
  const running = sum(lastingContainers(pod.spec).map(limitsOf));
  const all = greatestAmounts([running, ...containersOf(pod).map(limitsOf), limitsOf(pod.spec ?? {})]);
  return all.get(resourceOf(limit)) ?? 0n;
}

/** If a quota limits CPU or memory, each container has to set this request or limit. */
function lacksValue(pod: Pod, limit: string): boolean {
  const [resource, field] = [resourceOf(limit), limit.startsWith('limits.') ? 'limits' : 'requests'] as const;
  if (!['cpu', 'memory'].includes(resource) || pod.spec?.resources) return false;
  return containersOf(pod).some(({ resources }) => resources?.[field]?.[resource] === undefined);
}

function isInScope(pod: Pod, { spec }: ResourceQuota): boolean {
  const { scopes = [], scopeSelector } = spec ?? {};
  const selected = (scopeSelector?.matchExpressions ?? []).map(({ scopeName: key = '', operator = '', values }) => ({
    key,
    operator,
    values,
  }));
  const matchExpressions = [...scopes.map(key => ({ key, operator: 'Exists' })), ...selected];
  return matchExpressions.length === 0 || matches({ matchExpressions }, scopesOf(pod));
}

function scopesOf(pod: Pod): Readonly<Record<string, string>> {
  const { activeDeadlineSeconds, affinity, priorityClassName } = pod.spec ?? {};
  const isBestEffort = [pod.spec ?? {}, ...containersOf(pod)].every(({ resources }) =>
    [resources?.requests, resources?.limits].every(list => !list?.['cpu'] && !list?.['memory']),
  );
  const crossesNamespaces = /"namespace(s|Selector)":/.test(JSON.stringify(affinity ?? {}));
  return {
    [activeDeadlineSeconds === undefined ? 'NotTerminating' : 'Terminating']: '',
    [isBestEffort ? 'BestEffort' : 'NotBestEffort']: '',
    ...(priorityClassName && { PriorityClass: priorityClassName }),
    ...(crossesNamespaces && { CrossNamespacePodAffinity: '' }),
  };
}
