/**
 * The admission plugins that see a new Pod. A running Pod has passed them once, under the rules of that day.
 * https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/
 */
import { LimitRange, Namespace, type Pod, PriorityClass, RuntimeClass, ServiceAccount } from '../../resources/index.ts';
import { toRef } from '../../resources/to-ref.ts';
import { ifSeen } from '../define-check.ts';
import type { Container } from '../pods.ts';
import { amountsOf, formatAmount, sum } from '../quantities.ts';
import { describe } from '../repairs.ts';
import { lastManaged } from '../time.ts';
import type { PodSpec } from '../workloads.ts';
import type { RehearsalReader } from './change.ts';
import { violationsOf } from './pod-security.ts';
import type { ReplacementPod } from './replacement.ts';
import { missing, type Setback } from './setback.ts';

/** The Pod as the API server stores it, or why the API server refuses the Pod. */
export interface Admitted {
  readonly pod: Pod;
  readonly refusal: Setback | undefined;
}

/** Quotas and webhooks are not asked here, because their answers depend on other Pods. */
export function admit(old: Pod, replacement: ReplacementPod, reader: RehearsalReader): Admitted {
  const { template } = replacement;
  const ranges = ifSeen(() => reader.list(LimitRange, { namespace: old.metadata.namespace })) ?? [];
  const withResources = withDefaultResources(old, replacement, ranges);
  const pod = ifSeen(() => withPriority(withResources, template, reader)) ?? withResources;
  const refusal =
    missingName(old, template, reader) ??
    ifSeen(() => podSecurityRefusal(old, replacement, reader)) ??
    ranges.map(range => limitRangeRefusal(pod, range)).find(Boolean);
  return { pod, refusal };
}

/** The API server creates these objects again if they are deleted. */
const restored = ['default', 'system-cluster-critical', 'system-node-critical'];

function missingName(old: Pod, template: PodSpec, { get }: RehearsalReader): Setback | undefined {
  const { serviceAccountName, priorityClassName, runtimeClassName } = template;
  const named = [
    [ServiceAccount, 'ServiceAccount', serviceAccountName, old.metadata.namespace],
    [PriorityClass, 'PriorityClass', priorityClassName, undefined],
    [RuntimeClass, 'RuntimeClass', runtimeClassName, undefined],
  ] as const;
  for (const [resource, kind, name, namespace] of named) {
    const isRestored = restored.includes(name ?? '') && (name === 'default') === (kind === 'ServiceAccount');
    if (name && !isRestored && ifSeen(() => get(resource, { namespace, name }) === undefined))
      return missing('is refused', { kind, namespace, name });
  }
  return undefined;
}

function withPriority(pod: Pod, { priorityClassName: name }: PodSpec, { get }: RehearsalReader): Pod {
  const found = name && !name.startsWith('system-') ? get(PriorityClass, { name }) : undefined;
  if (!found || found.value === pod.spec?.priority) return pod;
  return { ...pod, spec: { ...pod.spec, priority: found.value, preemptionPolicy: found.preemptionPolicy } };
}

/** https://kubernetes.io/docs/concepts/security/pod-security-admission/ */
function podSecurityRefusal(old: Pod, { pod }: ReplacementPod, { get }: RehearsalReader): Setback | undefined {
  const namespace = get(Namespace, { name: old.metadata.namespace ?? '' });
  const { labels = {} } = namespace?.metadata ?? {};
  const level = labels['pod-security.kubernetes.io/enforce'];
  if (!namespace || level === undefined || level === 'privileged') return undefined;
  // If the old Pod is younger than the label, the API server has an exemption for such Pods.
  const labelled = Date.parse(lastManaged(namespace.metadata, 'metadata') ?? '');
  if (pod === old && Date.parse(old.metadata.creationTimestamp ?? '') > labelled) return undefined;
  const violations = violationsOf(pod, level, labels['pod-security.kubernetes.io/enforce-version']);
  if (violations.length === 0) return undefined;
  return {
    reason: `is refused: it violates PodSecurity ${level} of its namespace (${violations.join(', ')})`,
    cause: toRef(namespace),
    repair: { advice: `Correct these fields in the Pod template, or lower the level that the namespace enforces.` },
  };
}

const containersOf = ({ initContainers = [], containers = [] }: PodSpec = {}): readonly Container[] => [
  ...initContainers,
  ...containers,
];

/** A missing request is the limit of the container. What is still missing then comes from a LimitRange. */
function withDefaultResources(old: Pod, { pod, template }: ReplacementPod, ranges: readonly LimitRange[]): Pod {
  const hasOldDefaults = old.metadata.annotations?.['kubernetes.io/limit-ranger'] !== undefined;
  if (pod === old && ranges.length === 0 && !hasOldDefaults) return pod;
  const items = ranges.flatMap(({ spec }) => spec?.limits ?? []).filter(({ type }) => type === 'Container');
  const defaults = (field: 'default' | 'defaultRequest'): Record<string, string> =>
    // The API calls the field `default`, and the types of the client call it `_default`.
    Object.assign({}, ...items.toReversed().map(item => (item as Record<string, unknown>)[field]));
  const complete = (container: Container): Container => {
    const written = hasOldDefaults && containersOf(template).find(({ name }) => name === container.name);
    const { requests, limits } = (written || container).resources ?? {};
    const resources = {
      requests: { ...defaults('defaultRequest'), ...limits, ...requests },
      limits: { ...defaults('default'), ...limits },
    };
    return { ...container, resources };
  };
  const { containers = [], initContainers = [] } = pod.spec ?? {};
  const spec = { ...pod.spec, containers: containers.map(complete), initContainers: initContainers.map(complete) };
  return { ...pod, spec, status: {} };
}

/** https://kubernetes.io/docs/concepts/policy/limit-range/ */
function limitRangeRefusal(pod: Pod, range: LimitRange): Setback | undefined {
  const total = (containers: readonly Container[], field: 'requests' | 'limits') =>
    sum(containers.map(({ resources }) => amountsOf(resources?.[field])));
  const ofContainers = containersOf(pod.spec).map(container => [`container ${container.name}`, [container]] as const);
  const subjects = { Container: ofContainers, Pod: [['the Pod', pod.spec?.containers ?? []] as const] };
  for (const { type, min, max, maxLimitRequestRatio } of range.spec?.limits ?? [])
    for (const [name, containers] of type === 'Container' || type === 'Pod' ? subjects[type] : []) {
      const [requests, limits] = [total(containers, 'requests'), total(containers, 'limits')];
      const [problem] = [
        ...[...amountsOf(min)]
          .filter(([resource, least]) => (requests.get(resource) ?? -1n) < least)
          .map(([resource, least]) => `needs a request of at least ${resource} ${formatAmount(resource, least)}`),
        ...[...amountsOf(max)]
          .filter(([resource, most]) => (limits.get(resource) ?? most + 1n) > most)
          .map(([resource, most]) => `needs a limit of at most ${resource} ${formatAmount(resource, most)}`),
        ...Object.entries(maxLimitRequestRatio ?? {})
          .filter(([resource, ratio]) => exceedsRatio(limits.get(resource), requests.get(resource), ratio))
          .map(([resource, ratio]) => `needs a ${resource} limit of at most ${ratio} times its request`),
        ...[...requests]
          .filter(([resource, amount]) => type === 'Container' && amount > (limits.get(resource) ?? amount))
          .map(([resource]) => `requests more ${resource} than the default limit`),
      ];
      if (problem)
        return {
          reason: `is refused by LimitRange ${range.metadata.name}: ${name} ${problem}`,
          cause: toRef(range),
          repair: {
            look: describe(range),
            advice: 'Bring the requests and limits within the LimitRange, or widen it.',
          },
        };
    }
  return undefined;
}

const exceedsRatio = (limit: bigint | undefined, request: bigint | undefined, ratio: string): boolean =>
  !limit || !request || limit * 1_000_000_000n > request * (amountsOf({ ratio }).get('ratio') ?? 0n);
