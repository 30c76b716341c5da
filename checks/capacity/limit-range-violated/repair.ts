import type { LimitRange } from 'kubefault/resources';
import {
  appliedSpecOf,
  type Container,
  changePods,
  describe,
  formatAmount,
  inOrder,
  parseQuantity,
  podSpecOf,
  type RefusedWorkload,
  type Repair,
  writeBack,
} from 'kubefault/sdk';
import { forbids } from './facts.ts';

type Limits = NonNullable<NonNullable<LimitRange['spec']>['limits']>[number];

/** Undoes a change of the LimitRange. Otherwise the LimitRange is the rule, and the workloads get the nearest allowed values. */
export function repairOf(limitRange: LimitRange, refused: readonly RefusedWorkload[]): Repair {
  const applied = appliedSpecOf(limitRange);
  // The API server uses the maximum as the default limit.
  const limits = applied?.limits?.map(limit => ({ ...limit, default: { ...limit.max, ...limit.default } }));
  if (applied && !refused.some(({ message }) => forbids({ ...limitRange, spec: { limits } }, message)))
    return { fix: writeBack(limitRange, applied), warning: 'Writes back the last applied limits.' };

  const rules = limitRange.spec?.limits?.find(({ type }) => type === 'Container') ?? {};
  const repairs = refused.slice(0, 5).flatMap(({ workload }) => {
    const [containers, initContainers] = (['containers', 'initContainers'] as const).map(field => {
      const changed = (podSpecOf(workload)?.[field] ?? []).flatMap(container => within(rules, container) ?? []);
      return changed.length > 0 ? changed : undefined;
    });
    return containers || initContainers ? changePods(workload, { containers, initContainers }) : [];
  });
  const [first, ...others] = repairs.flatMap(({ fix }) => fix ?? []);
  if (!first) return { look: describe(limitRange) };
  const costs = [
    ...new Set(repairs.map(({ warning }) => warning)),
    'A lower limit can throttle a container, or get it OOMKilled.',
  ];
  return {
    fix: inOrder(first, ...others),
    warning: costs.join(' '),
    advice: 'If the Pods need their values, widen the LimitRange instead.',
  };
}

/** The patch that brings a container within the rules. Undefined: the container keeps the rules. */
function within(rules: Limits, { name, resources }: Container): object | undefined {
  const changes: Record<string, Record<string, string>> = {};
  for (const resource of Object.keys({ ...rules.min, ...rules.max, ...rules.default, ...rules.maxLimitRequestRatio })) {
    const amount = (of: Readonly<Record<string, string>> | undefined): bigint | undefined =>
      parseQuantity(of?.[resource] ?? '');
    const [min = 0n, max, ratio] = [rules.min, rules.max, rules.maxLimitRequestRatio].map(amount);
    const allowed = (value: bigint): bigint => (max !== undefined && value > max ? max : greater(value, min));
    const limit = amount(resources?.limits) ?? amount(rules.default);
    const request = amount(resources?.requests) ?? amount(resources?.limits) ?? amount(rules.defaultRequest) ?? 0n;
    const newLimit = limit === undefined ? undefined : allowed(greater(limit, request));
    const step = resource === 'cpu' ? unit / 1000n : unit * 1024n ** 2n;
    const leastRequest = ratio && newLimit ? roundedUp((newLimit * unit) / ratio, step) : 0n;
    const newRequest = allowed(greater(request, leastRequest));
    for (const [field, from, to] of [
      ['limits', limit, newLimit],
      ['requests', request, newRequest],
    ] as const)
      if (to !== undefined && to !== from)
        changes[field] = { ...changes[field], [resource]: written(rules, resource, to) };
  }
  return Object.keys(changes).length > 0 ? { name, resources: changes } : undefined;
}

const unit = 1_000_000_000n;
const greater = (a: bigint, b: bigint): bigint => (a > b ? a : b);
const roundedUp = (amount: bigint, step: bigint): bigint => ((amount + step - 1n) / step) * step;

/** `formatAmount` rounds, and a rounded value can break the rule again. */
const written = ({ min, max }: Limits, resource: string, amount: bigint): string =>
  [min?.[resource], max?.[resource], formatAmount(resource, amount)].find(
    text => parseQuantity(text ?? '') === amount,
  ) ?? String(amount / unit);
