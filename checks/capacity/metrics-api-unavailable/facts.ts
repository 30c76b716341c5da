import {
  type APIService,
  type CertificateSigningRequest,
  Deployment,
  HorizontalPodAutoscaler,
  type Node,
  NodeMetrics,
  type Pod,
  Service,
} from 'kubefault/resources';
import {
  condition,
  defineResource,
  isReady,
  type KubeObject,
  matches,
  plural,
  type Reader,
  type Ref,
  selectedPods,
  servicesNamedBy,
  toRef,
} from 'kubefault/sdk';

/** Returns the Service that serves an aggregated API, with the Pods and Deployments behind the Service. */
export function behind(
  api: APIService,
  { get, list }: Pick<Reader<typeof Service | typeof Pod | typeof Deployment>, 'get' | 'list'>,
): readonly Ref[] {
  return servicesNamedBy(api).flatMap(ref => {
    const service = get(Service, ref);
    if (!service) return ref;
    const selector = service.spec?.selector ?? {};
    const deployments = list(Deployment, { namespace: ref.namespace }).filter(
      ({ spec }) =>
        Object.keys(selector).length > 0 && matches({ matchLabels: selector }, spec?.template?.metadata?.labels),
    );
    return [ref, ...[...deployments, ...selectedPods(service, { list })].map(toRef)];
  });
}

/** The samples in the stable version of the API, which exists from Kubernetes v1.37 on. The objects are the same. */
export const NodeMetricsV1 = defineResource<NodeMetrics>()({ ...NodeMetrics, id: 'metrics.k8s.io/v1/NodeMetrics' });

/** Ready Nodes for which the resource metrics API has no fresh sample. */
interface ProblemOfSamples {
  readonly message: 'incomplete' | 'stale';
  readonly data: { readonly nodes: string; readonly names: string };
  readonly nodes: readonly Node[];
  /**
   * When the first of these Nodes became Ready. Set only if all of them became Ready recently, because the first sample
   * of a Node takes about a minute.
   */
  readonly since?: string | undefined;
}

/** Finds the Ready Nodes without a fresh sample. `isOld` tests whether a time is older than `maxAge`. */
export function problemsOfSamples(
  nodes: readonly Node[],
  metrics: readonly NodeMetrics[],
  isOld: (time: string) => boolean,
): readonly ProblemOfSamples[] {
  const samples = new Map(metrics.map(sample => [sample.metadata.name, sample]));
  const ready = nodes.filter(isReady);
  const missing = ready.filter(({ metadata }) => !samples.has(metadata.name));
  const settled = missing.filter(node => isOld(readySince(node) ?? longAgo));
  const stale = ready.flatMap(node => {
    const sample = samples.get(node.metadata.name);
    return sample && isOld(sample.timestamp ?? longAgo) ? [{ node, time: sample.timestamp ?? 'no time' }] : [];
  });
  const incomplete = settled.length > 0 ? settled : missing;
  const [since] = settled.length > 0 ? [] : missing.flatMap(node => readySince(node) ?? []).toSorted();
  const problems: readonly ProblemOfSamples[] = [
    { message: 'incomplete', data: dataOf(incomplete, nameOf), nodes: incomplete, since },
    {
      message: 'stale',
      data: dataOf(stale, ({ node, time }) => `${nameOf(node)} (${time})`),
      nodes: stale.map(({ node }) => node),
    },
  ];
  return problems.filter(({ nodes }) => nodes.length > 0);
}

/** An unknown time counts as long ago. */
const longAgo = '1970-01-01T00:00:00Z';

const readySince = (node: Node): string | undefined => condition(node, 'Ready')?.lastTransitionTime;

const nameOf = ({ metadata }: Node): string => metadata.name;

const dataOf = <T>(nodes: readonly T[], name: (node: T) => string): ProblemOfSamples['data'] => ({
  nodes: plural(nodes.length, 'Ready Node'),
  names: `${nodes.slice(0, 5).map(name).join(', ')}${nodes.length > 5 ? ', ...' : ''}`,
});

/**
 * The pending requests of these Nodes for the serving certificates of their kubelets. Samples are fetched from these
 * kubelets.
 */
export function servingRequests(
  nodes: readonly Node[],
  requests: readonly CertificateSigningRequest[],
): readonly Ref[] {
  const users = new Set(nodes.map(({ metadata }) => `system:node:${metadata.name}`));
  const isOurs = ({ spec, status }: CertificateSigningRequest): boolean =>
    spec?.signerName === 'kubernetes.io/kubelet-serving' &&
    users.has(spec.username ?? '') &&
    !status?.conditions?.length;
  return requests.filter(isOurs).map(toRef);
}

export type VerticalPodAutoscaler = KubeObject<'VerticalPodAutoscaler', { readonly spec?: object }>;

/**
 * Every VerticalPodAutoscaler needs resource metrics.
 * https://kubernetes.io/docs/concepts/workloads/autoscaling/vertical-pod-autoscale/
 */
export const VerticalPodAutoscaler = defineResource<VerticalPodAutoscaler>()({
  id: 'autoscaling.k8s.io/v1/VerticalPodAutoscaler',
  plural: 'verticalpodautoscalers',
  namespaced: true,
  custom: true,
});

/** Autoscalers that need resource metrics. If a HorizontalPodAutoscaler names no metrics, it scales by CPU usage. */
export function usersOfMetrics({
  list,
}: Pick<Reader<typeof HorizontalPodAutoscaler | typeof VerticalPodAutoscaler>, 'list'>): readonly Ref[] {
  const horizontal = list(HorizontalPodAutoscaler).filter(({ spec }) => {
    const types = (spec?.metrics ?? []).map(({ type = 'Resource' }) => type);
    return types.length === 0 || types.includes('Resource') || types.includes('ContainerResource');
  });
  return [...horizontal, ...list(VerticalPodAutoscaler)].map(toRef);
}
