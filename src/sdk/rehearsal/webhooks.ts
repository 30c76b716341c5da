/** https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#failure-policy */
import {
  type LabelSelector,
  MutatingWebhookConfiguration,
  Namespace,
  ownerOf,
  type Pod,
  type Ref,
  Service,
  ValidatingWebhookConfiguration,
} from '../../resources/index.ts';
import { matches } from '../../resources/matches.ts';
import { toRef } from '../../resources/to-ref.ts';
import { ifSeen } from '../define-check.ts';
import { isReady } from '../pods.ts';
import { describe } from '../repairs.ts';
import type { RehearsalReader } from './change.ts';
import type { ClusterModel, PodInfo } from './model.ts';
import type { Setback } from './setback.ts';

type WebhookSpec = NonNullable<ValidatingWebhookConfiguration['webhooks']>[number];

export interface Webhook {
  readonly spec: WebhookSpec;
  readonly of: Ref;
  /** The Pods that answer. Undefined: the webhook runs elsewhere, or its Service selects no Pods. */
  readonly servers: readonly PodInfo[] | undefined;
}

export function webhooksOf(model: ClusterModel, { get, list }: RehearsalReader): readonly Webhook[] {
  const serversOf = ({ clientConfig }: WebhookSpec): readonly PodInfo[] | undefined => {
    const { namespace, name } = clientConfig?.service ?? {};
    if (name === undefined) return undefined;
    const service = get(Service, { namespace, name });
    if (!service) return [];
    const matchLabels = service.spec?.type === 'ExternalName' ? undefined : service.spec?.selector;
    const pods = model.namespaces.get(namespace) ?? [];
    return matchLabels && pods.filter(({ pod }) => matches({ matchLabels }, pod.metadata.labels));
  };
  return [MutatingWebhookConfiguration, ValidatingWebhookConfiguration]
    .flatMap(resource => ifSeen(() => list(resource)) ?? [])
    .flatMap(configuration =>
      (configuration.webhooks ?? []).map(spec => ({
        spec,
        of: toRef(configuration),
        servers: ifSeen(() => serversOf(spec)),
      })),
    );
}

export const failsClosed = ({ spec }: Webhook): boolean => spec.failurePolicy !== 'Ignore';

/** Does the API server call the webhook if this Pod is created? `matchConditions` may still exempt the Pod. */
export function sees({ spec }: Webhook, { metadata }: Pod, { get }: RehearsalReader): boolean {
  const has = (list: readonly string[] = [], ...wanted: readonly string[]): boolean =>
    list.some(item => item === '*' || wanted.includes(item));
  const isForPods = (spec.rules ?? []).some(
    ({ apiGroups, apiVersions, operations, resources, scope }) =>
      has(operations, 'CREATE') &&
      has(apiGroups, '') &&
      has(apiVersions, 'v1') &&
      has(resources, 'pods', 'pods/*', '*/*') &&
      scope !== 'Cluster',
  );
  if (!isForPods || !matches((spec.objectSelector ?? {}) as LabelSelector, metadata.labels)) return false;
  const name = metadata.namespace ?? '';
  const labels = { 'kubernetes.io/metadata.name': name, ...ifSeen(() => get(Namespace, { name }))?.metadata.labels };
  return matches((spec.namespaceSelector ?? {}) as LabelSelector, labels);
}

/** Undefined: the webhook answers now, or the API server goes on without its answer. */
export function webhookRefusal(webhook: Webhook): Setback | undefined {
  const { spec, of, servers } = webhook;
  if (!failsClosed(webhook) || !servers || servers.some(server => server.isReady)) return undefined;
  const before = servers.filter(({ pod }) => isReady(pod));
  // A ReplicaSet creates the new Pod at once, while the old Pod may still answer.
  const isRace = before.some(({ pod, home }) => ownerOf(pod)?.kind === 'ReplicaSet' && home.change === 'cordoned');
  const advice =
    before.length > 0
      ? 'Run the webhook on several Nodes with a PodDisruptionBudget, and exclude its own namespace with a namespaceSelector.'
      : 'Repair the webhook first. It has no Ready Pod now.';
  return {
    reason: `is refused: webhook ${spec.name} has failurePolicy Fail, and no Ready Pod`,
    cause: of,
    isChance: isRace || (spec.matchConditions ?? []).length > 0,
    repair: { look: describe(of), advice },
  };
}
