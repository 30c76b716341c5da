import { type Deployment, Node, PersistentVolumeClaim, type Pod } from 'kubefault/resources';
import {
  allowsNode,
  claimsOf,
  condition,
  excerpt,
  isBeingDeleted,
  isCordoned,
  isLive,
  type LabelSelector,
  matches,
  plural,
  type Reader,
  type Ref,
  toRef,
  untolerated,
  waitsForSpareRoom,
} from 'kubefault/sdk';

/**
 * Why a Deployment has no room for one more Pod: each Pod needs its own PersistentVolumeClaim or Node. Undefined:
 * nothing in the template prevents another Pod.
 */
export function noRoom(
  deployment: Deployment,
  { get, list }: Pick<Reader<typeof Node | typeof PersistentVolumeClaim>, 'get' | 'list'>,
): string | undefined {
  const { metadata, spec } = deployment;
  const template = spec?.template;
  const pod = { kind: 'Pod', apiVersion: 'v1', metadata: { name: metadata.name }, spec: template?.spec } as Pod;
  for (const { claim } of claimsOf(pod)) {
    const modes = get(PersistentVolumeClaim, { namespace: metadata.namespace, name: claim })?.spec?.accessModes;
    if (modes?.includes('ReadWriteOncePod')) return `PersistentVolumeClaim ${claim} is ReadWriteOncePod`;
  }
  const exclusive = exclusiveOnNode(deployment);
  if (!exclusive) return undefined;
  const nodes = list(Node).filter(
    node => !isBeingDeleted(node) && !isCordoned(node) && allowsNode(pod, node) && untolerated(pod, node).length === 0,
  );
  const replicas = spec?.replicas ?? 1;
  // If no Node is eligible, the update is not the problem.
  if (nodes.length === 0 || replicas < nodes.length) return undefined;
  return `${exclusive}: ${plural(replicas, 'Pod')} for ${plural(nodes.length, 'eligible Node')}`;
}

/** Why two Pods of a Deployment can never share a Node, even if their revisions differ. Undefined: they can. */
function exclusiveOnNode({ metadata: { namespace = '' }, spec }: Deployment): string | undefined {
  const template = spec?.template;
  const port = template?.spec?.containers
    ?.flatMap(({ ports }) => ports ?? [])
    .find(({ hostPort }) => hostPort)?.hostPort;
  if (port) return `each Pod needs hostPort ${port}`;
  const terms = template?.spec?.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  const repels = terms.some(
    ({ topologyKey, labelSelector, namespaces, namespaceSelector, matchLabelKeys, mismatchLabelKeys }) =>
      topologyKey === 'kubernetes.io/hostname' &&
      labelSelector &&
      matches(labelSelector as LabelSelector, template?.metadata?.labels) &&
      (namespaces?.length
        ? namespaces.includes(namespace)
        : !namespaceSelector || Object.keys(namespaceSelector).length === 0) &&
      // If matchLabelKeys has pod-template-hash, a Pod keeps away only from Pods of its own revision.
      !matchLabelKeys?.includes('pod-template-hash') &&
      !mismatchLabelKeys?.length,
  );
  return repels ? 'its podAntiAffinity allows one Pod per Node' : undefined;
}

const waitsSince = (pod: Pod): number => Date.parse(condition(pod, 'PodScheduled')?.lastTransitionTime ?? '');

/** The Pod that has been unschedulable for longest. Pods that are SchedulingGated or wait for spare room do not count. */
export function unschedulablePod(pods: readonly Pod[]):
  | {
      readonly pod: Pod;
      readonly reason: string;
      readonly at: { readonly since: string | undefined; readonly related: readonly Ref[] };
    }
  | undefined {
  const unschedulable = pods.filter(pod => {
    const { status, reason } = condition(pod, 'PodScheduled') ?? {};
    const isHeldBack = reason === 'SchedulingGated' || waitsForSpareRoom(pod);
    return isLive(pod) && !pod.spec?.nodeName && status === 'False' && !isHeldBack;
  });
  const [pod] = unschedulable.toSorted((a, b) => waitsSince(a) - waitsSince(b));
  if (!pod) return undefined;
  const { message, reason, lastTransitionTime: since } = condition(pod, 'PodScheduled') ?? {};
  const text = excerpt(message ?? reason ?? 'the scheduler reports no reason');
  return { pod, reason: text, at: { since, related: unschedulable.slice(0, 20).map(toRef) } };
}
