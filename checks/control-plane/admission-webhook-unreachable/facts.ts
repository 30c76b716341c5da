import {
  type MutatingWebhookConfiguration,
  Namespace,
  ReplicaSet,
  type ValidatingWebhookConfiguration,
} from 'kubefault/resources';
import {
  excerpt,
  formatRef,
  isBeingDeleted,
  type LabelSelector,
  matches,
  type Reader,
  type Ref,
  toRef,
} from 'kubefault/sdk';

/** One webhook of a validating or mutating configuration. */
type Webhook = NonNullable<(ValidatingWebhookConfiguration | MutatingWebhookConfiguration)['webhooks']>[number];

/** A line of evidence: `webhook x: CREATE of pods; failurePolicy Fail, timeout 10s, in all namespaces`. */
export function describeWebhook({ name, rules = [], ...webhook }: Webhook): string {
  const { failurePolicy = 'Fail', timeoutSeconds = 10, namespaceSelector = {} } = webhook;
  const matched = rules.map(
    ({ operations = [], resources = [] }) => `${operations.join(',')} of ${resources.join(',')}`,
  );
  const isLimited = Object.values(namespaceSelector).some(terms => Object.keys(terms ?? {}).length > 0);
  const where = isLimited ? 'the namespaces that its namespaceSelector matches' : 'all namespaces';
  return `webhook ${name}: ${matched.join('; ')}; failurePolicy ${failurePolicy}, timeout ${timeoutSeconds}s, in ${where}`;
}

/** Failed calls of one webhook, as the conditions of other objects report them. */
interface FailedCalls {
  readonly problem: string;
  readonly since: string | undefined;
  readonly related: readonly Ref[];
}

/** Matches the API server's text `failed calling webhook "NAME": failed to call webhook: Post "https://..."`. */
const failure = /failed calling webhook "([^"]+)": ?((?:(?!failed calling webhook).)*)/gs;

/**
 * A fact for `derive`: failed calls by the name of the webhook. A ReplicaSet reports them while it lacks Pods, and a
 * Namespace while its content cannot be deleted. Both withdraw the report after a call succeeds.
 */
export function failedCalls({
  list,
}: Pick<Reader<typeof ReplicaSet | typeof Namespace>, 'list'>): ReadonlyMap<string, FailedCalls> {
  const failing = [...list(ReplicaSet).filter(replicaSet => !isBeingDeleted(replicaSet)), ...list(Namespace)].flatMap(
    object =>
      (object.status?.conditions ?? [])
        .filter(({ status }) => status !== 'False')
        .flatMap(({ message = '', lastTransitionTime: since }) =>
          [...message.matchAll(failure)].map(([, webhook = '', why = '']) => ({
            webhook,
            why,
            since,
            on: toRef(object),
          })),
        ),
  );
  const calls = new Map<string, FailedCalls>();
  for (const { webhook, why, since, on } of failing) {
    const { problem = `${formatRef(on)} reports "failed calling webhook": ${excerpt(why, 120)}`, related = [] } =
      calls.get(webhook) ?? {};
    const first = [calls.get(webhook)?.since, since].flatMap(time => time ?? []).toSorted()[0];
    calls.set(webhook, { problem, since: first, related: [...related, on].slice(0, 10) });
  }
  return calls;
}

/**
 * Objects that the cluster itself must write. If a webhook blocks these writes, Pods get no Node and no status. Nodes
 * then send no heartbeats, and leaders lose their Leases.
 */
const vital = [
  { group: '', resource: 'pods', subresources: ['', 'status', 'binding'], scope: 'Namespaced' },
  { group: 'coordination.k8s.io', resource: 'leases', subresources: [''], scope: 'Namespaced' },
  { group: '', resource: 'nodes', subresources: ['', 'status'], scope: 'Cluster' },
] as const;

/**
 * Does a webhook match writes to Nodes, or to Pods or Leases in kube-system and elsewhere? A namespaceSelector does not
 * limit writes to Nodes. If a webhook selects objects by label or has matchConditions, the answer is no. Such a webhook
 * probably matches few objects.
 * https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#matching-requests-rules
 */
export function reachesSystem(webhook: Webhook, { list }: Pick<Reader<typeof Namespace>, 'list'>): boolean {
  const { matchConditions, namespaceSelector = {}, objectSelector = {}, rules = [] } = webhook;
  if (matchConditions?.length || !matches(objectSelector as LabelSelector, {})) return false;
  const matched = vital.filter(what => rules.some(rule => isMatched(what, rule)));
  if (matched.length === 0 || matched.some(({ scope }) => scope === 'Cluster')) return matched.length > 0;
  if (Object.values(namespaceSelector).every(terms => Object.keys(terms ?? {}).length === 0)) return true;
  const names = list(Namespace).filter(({ metadata }) => matches(namespaceSelector as LabelSelector, metadata.labels));
  return names.length > 1 && names.some(({ metadata }) => metadata.name === 'kube-system');
}

function isMatched(
  { group, resource, subresources, scope }: (typeof vital)[number],
  rule: NonNullable<Webhook['rules']>[number],
): boolean {
  const { operations = [], apiGroups = [], resources = [], scope: within = '*' } = rule;
  const has = (list: readonly string[], ...wanted: readonly string[]): boolean =>
    list.some(item => item === '*' || wanted.includes(item));
  const covers = (pattern: string): boolean => {
    const [name = '', sub = ''] = pattern.split('/');
    return has([name], resource) && has([sub], ...subresources);
  };
  const isWithin = within === '*' || within === scope;
  return isWithin && has(operations, 'CREATE', 'UPDATE') && has(apiGroups, group) && resources.some(covers);
}
